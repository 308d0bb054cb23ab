import { postOrder } from "#src/core/util/graph.ts";
import { spend } from "#src/core/util/work-budget.ts";
import type { ComplexVector, Transform } from "../model/latency-distribution.ts";
import {
  evaluateAndCache,
  evaluateUncached,
  type TransformCacheEntry,
  type TransformEvaluator,
} from "./transform-cache.ts";

/** A latency that's 0 with probability `atom`. `smooth` is the Laplace transform of the remaining, random part. */
interface AtomAndSmooth {
  readonly atom: number;
  readonly smooth: Transform | null;
}

/** One case in a weighted choice among latencies, plus a constant delay of `delayMs`. */
interface WeightedTerm {
  readonly piece: AtomAndSmooth;
  readonly weight: number;
  readonly delayMs: number;
}

/** Cost of the exponential, sine, and cosine for one delay, charged to the solver's computation budget. */
const STEPS_PER_DELAY = 10;

/**
 * Maximum recursion depth of nested transforms. A transform at this depth becomes a checkpoint, which is evaluated and
 * cached before the transforms that call it.
 */
const MAX_NESTING = 64;

interface Nesting {
  /** Recursion depth down to the nearest precomputed transform (checkpoint). */
  readonly depth: number;
  /** The nearest nested transforms to evaluate in advance, so that long chains can't overflow the stack. */
  readonly checkpoints: readonly Transform[];
}

interface NestedTransform extends Transform {
  nesting?: Nesting;
  /** Set only on uncached transforms, whose result is valid until the next evaluation of any transform. */
  evaluate?: TransformEvaluator;
}

/** Reusable `Nesting` objects by depth, for the common case in which no nested transform needs precomputing. */
const plainNestings = Array.from({ length: MAX_NESTING + 1 }, (_, depth): Nesting => ({ depth, checkpoints: [] }));

function nestingOf(inner: readonly (NestedTransform | null)[]): Nesting {
  let depth = 0;
  let checkpoints: Set<Transform> | null = null;
  for (const transform of inner) {
    const nesting = transform?.nesting;
    if (transform === null || nesting === undefined) continue;
    // Uncached transforms don't count toward the recursion depth and can't be precomputed.
    const isUncached = transform.evaluate !== undefined;
    const isCheckpoint = !isUncached && nesting.depth >= MAX_NESTING;
    if (!isCheckpoint) depth = Math.max(depth, nesting.depth + (isUncached ? 0 : 1));
    if (!isCheckpoint && nesting.checkpoints.length === 0) continue;
    checkpoints ??= new Set();
    for (const below of isCheckpoint ? [transform] : nesting.checkpoints) checkpoints.add(below);
  }
  return (checkpoints === null ? plainNestings[depth] : undefined) ?? { depth, checkpoints: [...(checkpoints ?? [])] };
}

/** Lists the nested transforms to precompute (checkpoints), deepest first. */
function collectCheckpoints(nesting: Nesting): readonly Transform[] {
  return postOrder<NestedTransform>(nesting.checkpoints, (checkpoint) => checkpoint.nesting?.checkpoints ?? []);
}

let isEvaluatingCheckpoints = false;

function evaluateCheckpoints(nesting: Nesting, points: ComplexVector): void {
  isEvaluatingCheckpoints = true;
  try {
    for (const transform of collectCheckpoints(nesting)) transform(points);
  } finally {
    isEvaluatingCheckpoints = false;
  }
}

/** Number of results that each Laplace transform caches. Computing percentiles alternates between a few time ranges. */
const MAX_CACHED_VECTORS = 4;

/**
 * Caches a Laplace transform's results by `points` object. A result is valid until the next top-level evaluation, which
 * can evict it. `inner` lists the transforms that `evaluate` calls.
 */
export function memoizeTransform(evaluate: TransformEvaluator, inner: readonly (Transform | null)[] = []): Transform {
  return memoizeNested(nestingOf(inner), evaluate);
}

function memoizeNested(nesting: Nesting, baseEvaluator: TransformEvaluator): Transform {
  const evaluate = nesting.checkpoints.length > 0 ? withCheckpoints(nesting, baseEvaluator) : baseEvaluator;
  let newest: TransformCacheEntry | null = null;
  const transform: NestedTransform = (points) => {
    let count = 0;
    for (let entry = newest; entry !== null; entry = entry.older) {
      if (entry.points === points) return entry.values ?? evaluateAndCache(entry, evaluate, true);
      if (++count === MAX_CACHED_VECTORS) entry.older = null;
    }
    newest = { points, values: null, older: newest };
    return evaluateAndCache(newest, evaluate, false);
  };
  transform.nesting = nesting;
  return transform;
}

/** Wraps `evaluate` to precompute deeply nested transforms first, unless an outer transform is already doing so. */
function withCheckpoints(nesting: Nesting, evaluate: TransformEvaluator): TransformEvaluator {
  return (points, output) => {
    if (!isEvaluatingCheckpoints) evaluateCheckpoints(nesting, points);
    evaluate(points, output);
  };
}

export function isMemoized({ nesting, evaluate }: NestedTransform): boolean {
  return nesting !== undefined && evaluate === undefined;
}

export function toMemoized(transform: NestedTransform): Transform {
  const { nesting, evaluate } = transform;
  return nesting === undefined || evaluate === undefined ? transform : memoizeNested(nesting, evaluate);
}

/**
 * Laplace transform of a sum of independent latencies, excluding the case that all are 0: Π(aᵢ + φᵢ(s)) − Πaᵢ, where a
 * is `atom` and φ is `smooth`. Use it only as a term of one `mixtureTransform`. It's uncached because there can be
 * hundreds of these terms, and only their mixture is reused.
 */
export function uncachedProduct(factors: readonly AtomAndSmooth[]): Transform {
  const evaluate: TransformEvaluator = (points, output) => fillProduct(factors, points, output);
  const transform: NestedTransform = (points) => evaluateUncached(points, evaluate);
  transform.nesting = nestingOf(factors.map(({ smooth }) => smooth));
  transform.evaluate = evaluate;
  return transform;
}

function fillProduct(factors: readonly AtomAndSmooth[], points: ComplexVector, { re, im }: ComplexVector): void {
  const { length } = re;
  spend(length * (factors.length + 1));
  let atoms = 1;
  let constant = 1;
  for (const { atom, smooth } of factors) {
    atoms *= atom;
    if (smooth === null) constant *= atom;
  }
  fillWith(constant, re, im);
  for (const { atom, smooth } of factors) {
    if (smooth === null) continue;
    const { re: valueRe, im: valueIm } = smooth(points);
    for (let k = 0; k < length; k++) {
      const x = re[k] ?? 0;
      const y = im[k] ?? 0;
      const u = (valueRe[k] ?? 0) + atom;
      const v = valueIm[k] ?? 0;
      re[k] = x * u - y * v;
      im[k] = x * v + y * u;
    }
  }
  if (atoms !== 0) for (let k = 0; k < length; k++) re[k] = (re[k] ?? 0) - atoms;
}

/** For about 40 elements, a loop is faster than `Float64Array.fill`. */
function fillWith(real: number, re: Float64Array, im: Float64Array): void {
  for (let k = 0; k < re.length; k++) {
    re[k] = real;
    im[k] = 0;
  }
}

/**
 * Laplace transform of the sum of n independent, identically distributed latencies, excluding the case that all are 0:
 * (atom + smooth(s))ⁿ − atomⁿ.
 */
export function powerTransform(base: AtomAndSmooth, count: number): Transform {
  const { atom, smooth } = base;
  if (smooth === null) throw new RangeError("powerTransform: the distribution has no continuous component");
  const atomPower = atom ** count;
  return memoizeTransform(
    (points, output) => {
      const value = smooth(points);
      for (let k = 0; k < output.re.length; k++) {
        let x = (value.re[k] ?? 0) + atom;
        let y = value.im[k] ?? 0;
        let re = 1;
        let im = 0;
        for (let rest = count; rest > 0; rest = Math.floor(rest / 2)) {
          if (rest % 2 === 1) {
            const product = re * x - im * y;
            im = re * y + im * x;
            re = product;
          }
          const square = x * x - y * y;
          y = 2 * x * y;
          x = square;
        }
        output.re[k] = re - atomPower;
        output.im[k] = im;
      }
    },
    [smooth],
  );
}

/**
 * Laplace transform of a weighted choice among latencies: Σ weight·(atom + smooth(s))·e^(−s·delayMs). It excludes the
 * probability of zero latency, so a term's constant part (`atom`) counts only if the term is delayed.
 */
export function mixtureTransform(terms: readonly WeightedTerm[]): Transform {
  const inner = terms.map(({ piece }) => piece.smooth);
  const stepsPerPoint = terms.reduce((sum, { delayMs }) => sum + (delayMs === 0 ? 1 : STEPS_PER_DELAY), 0);
  return memoizeTransform((points, output) => {
    const { re, im } = output;
    spend(re.length * stepsPerPoint);
    fillWith(0, re, im);
    for (const { weight, piece, delayMs } of terms) {
      const { atom, smooth } = piece;
      const value = smooth === null ? null : smooth(points);
      if (delayMs === 0) {
        if (value === null) continue;
        for (let k = 0; k < re.length; k++) {
          re[k] = (re[k] ?? 0) + weight * (value.re[k] ?? 0);
          im[k] = (im[k] ?? 0) + weight * (value.im[k] ?? 0);
        }
        continue;
      }
      for (let k = 0; k < re.length; k++) {
        const magnitude = weight * Math.exp(-delayMs * (points.re[k] ?? 0));
        if (magnitude === 0) continue;
        const angle = -delayMs * (points.im[k] ?? 0);
        const cos = magnitude * Math.cos(angle);
        const sin = magnitude * Math.sin(angle);
        const x = atom + (value === null ? 0 : (value.re[k] ?? 0));
        const y = value === null ? 0 : (value.im[k] ?? 0);
        re[k] = (re[k] ?? 0) + x * cos - y * sin;
        im[k] = (im[k] ?? 0) + x * sin + y * cos;
      }
    }
  }, inner);
}

/** Caches every result of a slow transform that outlives a solver run. `memoizeTransform` keeps only the latest few. */
export function retainResults(transform: Transform): Transform {
  const results = new WeakMap<ComplexVector, ComplexVector>();
  return memoizeTransform((points, output) => {
    const { re, im } = results.get(points) ?? transform(points);
    output.re.set(re);
    output.im.set(im);
    if (!results.has(points)) results.set(points, { re: re.slice(), im: im.slice() });
  });
}
