import type { DistributionPiece, LatencyDistribution } from "../model/latency-distribution.ts";
import { hashWith, SolverCache } from "./solver-cache.ts";

/** Minimum cache capacity, counted in `DistributionPiece` objects. A solver run that creates more keeps all of them. */
const MIN_CACHED_PIECES = 4096;
/** Maximum nesting of unevaluated distributions. Deeper chains would overflow the stack. */
const MAX_LAZY_DEPTH = 32;

type DistributionFactory = (
  operands: readonly LatencyDistribution[],
  parameters: readonly number[],
) => LatencyDistribution;

const none: readonly never[] = [];
const cache = new SolverCache<LazyDistribution>(MIN_CACHED_PIECES);
const ids = new WeakMap<LatencyDistribution, number>();
let lastId = 0;

function idOf(distribution: LatencyDistribution): number {
  if (distribution instanceof LazyDistribution) return distribution.id;
  const id = ids.get(distribution) ?? ++lastId;
  ids.set(distribution, id);
  return id;
}

/** Marks the start of a solver run. Its distributions stay cached until it ends, regardless of the design's size. */
export function beginDistributionRound(): void {
  cache.recent.beginRound();
}

/** Returns a distribution that's computed on first access, because the solver's iterations never read most of them. */
export function lazyDistribution(make: () => LatencyDistribution): LatencyDistribution {
  return new LazyDistribution("", none, none, make);
}

/** Returns a cached distribution by its family (such as gamma) and parameters. See `composeDistribution`. */
export function cachedDistribution(
  family: string,
  parameters: readonly number[],
  make: () => LatencyDistribution,
): LatencyDistribution {
  return composeDistribution(family, none, make, parameters);
}

/**
 * Returns a lazily computed distribution derived from others, such as their sum. A recent call with the same arguments
 * returns the same object, so solver runs reuse its computed values.
 *
 * @param operator a name that, with `operands` and `parameters`, uniquely identifies the result
 */
export function composeDistribution(
  operator: string,
  operands: readonly LatencyDistribution[],
  make: DistributionFactory,
  parameters: readonly number[] = none,
): LatencyDistribution {
  let hash = parameters.reduce(hashWith, operands.reduce(hashWithDistribution, operator.charCodeAt(0)));
  let distribution = cache.get(hash);
  while (distribution !== undefined && !distribution.matches(operator, operands, parameters))
    distribution = cache.get(++hash);
  distribution ??= new LazyDistribution(operator, operands, parameters, make);
  cache.set(hash, distribution);
  return distribution;
}

export interface Composition {
  readonly operator: string;
  readonly operands: readonly LatencyDistribution[];
  readonly parameters: readonly number[];
}

/**
 * Returns the operator and inputs that `composeDistribution` built a distribution from, or null if it didn't build it.
 */
export function compositionOf(distribution: LatencyDistribution): Composition | null {
  return distribution instanceof LazyDistribution ? distribution : null;
}

function hashWithDistribution(hash: number, distribution: LatencyDistribution): number {
  return hashWith(hash, idOf(distribution));
}

function maxLazyDepth(max: number, distribution: LatencyDistribution): number {
  return distribution instanceof LazyDistribution ? Math.max(max, distribution.lazyDepth) : max;
}

function arraysEqual(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false;
  for (let index = 0; index < a.length; index++) if (a[index] !== b[index]) return false;
  return true;
}

class LazyDistribution implements LatencyDistribution {
  readonly id = ++lastId;
  /** Nesting depth of unevaluated distributions, including this one. 0 once evaluated. */
  lazyDepth: number;
  readonly operator: string;
  readonly operands: readonly LatencyDistribution[];
  readonly parameters: readonly number[];
  private make: DistributionFactory | null;
  private resolved: LatencyDistribution | null = null;

  constructor(
    operator: string,
    operands: readonly LatencyDistribution[],
    parameters: readonly number[],
    make: DistributionFactory,
  ) {
    this.lazyDepth = 1 + operands.reduce(maxLazyDepth, 0);
    this.operator = operator;
    // Copy the array to save memory, because an array that has grown has 16 spare slots.
    this.operands = operands.length === 0 ? none : operands.slice();
    this.parameters = parameters;
    this.make = make;
    if (this.lazyDepth >= MAX_LAZY_DEPTH) this.resolve();
  }

  get meanMs(): number {
    return (this.resolved ?? this.resolve()).meanMs;
  }

  get varianceMs2(): number {
    return (this.resolved ?? this.resolve()).varianceMs2;
  }

  get pieces(): readonly DistributionPiece[] {
    return (this.resolved ?? this.resolve()).pieces;
  }

  matches(operator: string, operands: readonly LatencyDistribution[], parameters: readonly number[]): boolean {
    return (
      operator === this.operator && arraysEqual(operands, this.operands) && arraysEqual(parameters, this.parameters)
    );
  }

  private resolve(): LatencyDistribution {
    if (this.make === null) throw new Error("Distribution was evaluated twice");
    const distribution = this.make(this.operands, this.parameters);
    const resolved =
      distribution instanceof LazyDistribution ? (distribution.resolved ?? distribution.resolve()) : distribution;
    this.resolved = resolved;
    this.make = null;
    this.lazyDepth = 0;
    cache.grow(resolved.pieces.length - 1);
    return resolved;
  }
}
