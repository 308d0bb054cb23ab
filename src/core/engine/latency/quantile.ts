import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { endOfSmooth } from "./distribution-pieces.ts";
import { QuantileSearch } from "./quantile-search.ts";

/** The smallest time t with P(T ≤ t) ≥ p, in milliseconds, for 0 ≤ p < 1. */
export function quantile(distribution: LatencyDistribution, p: number): number {
  return quantiles(distribution, [p])[0] ?? 0;
}

/**
 * Returns the quantile for each p in `ps` (0 ≤ p < 1), in the same order. Results are monotone in p and share
 * evaluations. Throws a RangeError if a p is out of range.
 */
export function quantiles(distribution: LatencyDistribution, ps: readonly number[]): readonly number[] {
  const entries = cache.get(distribution) ?? [];
  const cached = entries.find(
    (entry) => entry.ps.length === ps.length && entry.ps.every((p, index) => p === ps[index]),
  );
  if (cached !== undefined) return cached.results;
  const results = searchQuantiles(distribution, ps);
  cache.set(distribution, entries.slice(1 - MAX_CACHED_QUERIES).concat({ ps, results }));
  return results;
}

/** Caches results per distribution, because many components request the same quantiles of an unchanged one. */
const cache = new WeakMap<LatencyDistribution, readonly Readonly<Record<"ps" | "results", readonly number[]>>[]>();
const MAX_CACHED_QUERIES = 8;

function searchQuantiles(distribution: LatencyDistribution, ps: readonly number[]): readonly number[] {
  const order = ps.map((p, index) => ({ p, place: index })).sort((a, b) => a.p - b.p);
  const results = new Array<number>(ps.length).fill(0);
  const search = new QuantileSearch(distribution);
  // Cap the results, because numerical inversion can overshoot the maximum of a bounded distribution.
  const longestMs = Math.max(...distribution.pieces.map((piece) => piece.shiftMs + endOfSmooth(piece)));
  let previous = 0;
  for (const { p, place: index } of order) {
    if (!(p >= 0 && p < 1)) throw new RangeError(`quantiles: ${p} is outside [0, 1)`);
    previous = Math.max(previous, Math.min(longestMs, search.at(1 - p)));
    results[index] = previous;
  }
  return results;
}
