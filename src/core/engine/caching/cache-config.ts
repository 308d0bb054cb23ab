import { type DemandClass, zipfDemand } from "./cache-demand.ts";
import type { Eviction } from "./key-state.ts";
import { type SteadyCache, solveSteadyCache } from "./steady-cache.ts";

/** A cache's capacity, key distribution, and eviction settings, as defined by its component type. */
export interface CacheConfig {
  /** User-set hit ratio, or null to compute it. */
  readonly hitRatio: number | null;
  readonly capacityKeys: number;
  /** Number of distinct keys requested, or null if unknown. Required to compute the hit ratio. */
  readonly keys: number | null;
  /** Zipf exponent of key popularity. */
  readonly skew: number;
  readonly eviction: Eviction;
  /** Null if entries never expire. */
  readonly ttlMs: number | null;
  readonly ttlRenewedByHits: boolean;
  /** A hit within this final fraction of the TTL triggers a refresh. 0 disables refresh-ahead. */
  readonly refreshWindow: number;
  /** User-set total read rate, or null to derive it from the design. */
  readonly readsPerSecond: number | null;
  /** Whether every write in the design updates or invalidates the cached entry. */
  readonly writesUpdateEntries: boolean;
  /** User-set write rate across all keys, or null to derive it from the design. */
  readonly writesPerSecond: number | null;
  /** Latency of one fetch from the origin, or null if not set. */
  readonly recomputeMs: number | null;
  /** Maximum time until an acknowledged write reaches the origin, or null if not set. */
  readonly flushMs: number | null;
  /** Whether concurrent misses on a key share one fetch. Defaults to false. Affects only transient behavior. */
  readonly coalescesMisses?: boolean;
}

/** A cache with a computed hit ratio. Times are in units of the mean time between requests at the outermost cache. */
export interface ComputedCache {
  readonly content: CacheConfig;
  /** Request rates before any upstream cache filters them, for the same groups of keys as `demand`. */
  readonly popularity: readonly DemandClass[];
  /** Requests that reach this cache: all requests, or the misses of upstream caches. */
  readonly demand: readonly DemandClass[];
  readonly cache: SteadyCache;
  /** Read rate used to model the TTL. Null if the rate was unknown or not needed. */
  readonly readsPerSecond: number | null;
}

/**
 * Computes a cache's steady state from its configuration.
 * @param demand the misses of an upstream cache, or null to use this cache's Zipf distribution
 * @param readsPerSecond read rate at this cache, or null to ignore the TTL
 */
export function computeCache(
  content: CacheConfig,
  demand: readonly DemandClass[] | null,
  readsPerSecond: number | null,
): ComputedCache {
  if (content.keys === null) throw new Error("Computing the hit ratio requires a key count.");
  const popularity = zipfDemand(content.keys, content.skew);
  const effectiveDemand = demand ?? popularity;
  const unitMs = readsPerSecond === null ? null : demandTimeUnitMs(effectiveDemand, readsPerSecond);
  const expiry =
    content.ttlMs === null || unitMs === null
      ? null
      : { time: content.ttlMs / unitMs, renewedByHits: content.ttlRenewedByHits };
  const cache = solveSteadyCache(effectiveDemand, {
    capacityKeys: content.capacityKeys,
    eviction: content.eviction,
    expiry,
    refreshWindow: content.refreshWindow,
  });
  return {
    content,
    popularity,
    demand: effectiveDemand,
    cache,
    readsPerSecond: content.ttlMs === null ? null : readsPerSecond,
  };
}

/**
 * The rates in `demand` use an arbitrary time unit. Returns its length in ms at the given read rate, or Infinity if
 * that rate is 0.
 */
export function demandTimeUnitMs(demand: readonly DemandClass[], readsPerSecond: number): number {
  let total = 0;
  for (const { keys, rate } of demand) total += keys * rate;
  return (1000 * total) / readsPerSecond;
}
