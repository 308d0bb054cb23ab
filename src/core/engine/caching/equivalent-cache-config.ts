import { lastInteger } from "#src/core/util/numbers.ts";
import { type CacheConfig, computeCache } from "./cache-config.ts";

/** Largest key count to try, because the simulator uses 32-bit key IDs. */
const maxKeys = 1e9;

/**
 * Finds a Zipf key count that reproduces a user-set hit ratio h at the cache's capacity and skew.
 *
 * Uses the characteristic-time approximation (Che, Tung, and Wang 2002; see `solveSteadyCache` for other policies). The
 * hit ratio decreases with the key count, so bisection finds the nearest integer count. If the hit ratio still exceeds
 * h at 10⁹ keys, the capacity is reduced to the integer that comes closest to h. TTLs are ignored because h already
 * includes their effect. Takes about 50 cache solves of a few milliseconds each.
 * @param content a configuration with a user-set hit ratio
 * @returns a configuration whose computed hit ratio is h, or null if h or the capacity is 0
 */
export function equivalentCacheConfig(content: CacheConfig): (CacheConfig & { readonly keys: number }) | null {
  const { hitRatio, capacityKeys } = content;
  if (hitRatio === null || hitRatio === 0 || capacityKeys < 1) return null;
  const withKeys = (keys: number, capacity = Math.min(capacityKeys, keys)) => ({
    ...content,
    hitRatio: null,
    keys,
    capacityKeys: capacity,
    ttlMs: null,
    refreshWindow: 0,
    readsPerSecond: null,
  });
  const computeHitRatio = (candidate: CacheConfig): number => computeCache(candidate, null, null).cache.hitRatio;
  const capacity = Math.min(capacityKeys, maxKeys);
  if (hitRatio >= 1) return withKeys(capacity);
  if (computeHitRatio(withKeys(maxKeys)) <= hitRatio) {
    return withKeys(lastInteger(capacity, maxKeys, (keys) => computeHitRatio(withKeys(keys)) >= hitRatio));
  }
  const below = lastInteger(1, capacity, (objects) => computeHitRatio(withKeys(maxKeys, objects)) <= hitRatio);
  const [nearest = withKeys(maxKeys, below)] = [below, below + 1]
    .map((objects) => withKeys(maxKeys, Math.min(objects, capacity)))
    .sort(
      (first, second) => Math.abs(computeHitRatio(first) - hitRatio) - Math.abs(computeHitRatio(second) - hitRatio),
    );
  return nearest;
}
