import { spend } from "#src/core/util/work-budget.ts";
import type { ComplexVector } from "../model/latency-distribution.ts";

export type TransformEvaluator = (points: ComplexVector, values: ComplexVector) => void;

/** A cached transform evaluation. `values` is null after eviction. */
export interface TransformCacheEntry {
  readonly points: ComplexVector;
  values: ComplexVector | null;
  /** The previous entry for the same transform, at other points. */
  older: TransformCacheEntry | null;
}

/** Cache capacity in doubles, above which the older half is evicted. Starts at 1 MB and grows up to 64 MB. */
const MIN_CAPACITY = 125_000;
const MAX_CAPACITY = 8e6;
/** The cache grows if more than this fraction of its contents was evicted and then recomputed. */
const MAX_MISS_RATIO = 1 / 8;

/** Work budget (`spend` steps) charged per point for evaluating and storing a simple Laplace transform. */
const STEPS_PER_POINT = 4;

let capacity = MIN_CAPACITY;
/** Number of evicted doubles that were recomputed since the last `evictOrGrow` call. */
let recomputedSize = 0;
/** Cached entries, oldest first. */
let entries: TransformCacheEntry[] = [];
let cachedSize = 0;
const vectorPool = new Map<number, ComplexVector[]>();
/** Reusable buffers for uncached Laplace transform evaluations, one per nesting depth. */
const scratchVectors: ComplexVector[] = [];
let depth = 0;

/**
 * Evaluates a Laplace transform and caches the result. Nested evaluations never evict, because a shared subexpression
 * would then be recomputed at every use.
 */
export function evaluateAndCache(
  entry: TransformCacheEntry,
  evaluate: TransformEvaluator,
  wasEvicted: boolean,
): ComplexVector {
  const { length } = entry.points.re;
  spend(STEPS_PER_POINT * length);
  if (depth === 0 && cachedSize > capacity) evictOrGrow();
  const values = freeVectors(length).pop() ?? complexVector(length);
  evaluateInto(entry.points, values, evaluate);
  entry.values = values;
  entries.push(entry);
  cachedSize += 2 * length;
  if (wasEvicted) recomputedSize += 2 * length;
  return values;
}

/** Evaluates a transform into a scratch vector that's valid until the next evaluation of any transform. */
export function evaluateUncached(points: ComplexVector, evaluate: TransformEvaluator): ComplexVector {
  const { length } = points.re;
  let values = scratchVectors[depth];
  if (values?.re.length !== length) {
    if (values !== undefined) freeVectors(values.re.length).push(values);
    values = freeVectors(length).pop() ?? complexVector(length);
    scratchVectors[depth] = values;
  }
  evaluateInto(points, values, evaluate);
  return values;
}

function evaluateInto(points: ComplexVector, values: ComplexVector, evaluate: TransformEvaluator): void {
  depth += 1;
  try {
    evaluate(points, values);
  } finally {
    depth -= 1;
  }
}

function freeVectors(length: number): ComplexVector[] {
  const vectors = vectorPool.get(length) ?? [];
  if (vectors.length === 0) vectorPool.set(length, vectors);
  return vectors;
}

function evictOrGrow(): void {
  if (recomputedSize > MAX_MISS_RATIO * cachedSize && capacity < MAX_CAPACITY)
    capacity = Math.min(MAX_CAPACITY, 2 * cachedSize);
  else evictOlderHalf();
  recomputedSize = 0;
}

function evictOlderHalf(): void {
  const half = Math.ceil(entries.length / 2);
  for (const entry of entries.slice(0, half)) {
    const { length } = entry.points.re;
    if (entry.values !== null) freeVectors(length).push(entry.values);
    entry.values = null;
    cachedSize -= 2 * length;
  }
  entries = entries.slice(half);
}

/** Allocates the real and imaginary parts in one buffer, because GC cost grows with the number of buffers. */
function complexVector(length: number): ComplexVector {
  const both = new Float64Array(2 * length);
  return { re: both.subarray(0, length), im: both.subarray(length) };
}
