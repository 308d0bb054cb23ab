import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type CacheConfig, computeCache } from "./cache-config.ts";
import { equivalentCacheConfig } from "./equivalent-cache-config.ts";

const baseConfig: CacheConfig = {
  hitRatio: 0.8,
  capacityKeys: 1000,
  keys: null,
  skew: 0.8,
  eviction: "lru",
  ttlMs: 5000,
  ttlRenewedByHits: false,
  refreshWindow: 0.2,
  readsPerSecond: 10,
  writesUpdateEntries: true,
  writesPerSecond: null,
  recomputeMs: null,
  flushMs: null,
};

const hitRatioOf = (config: CacheConfig): number => computeCache(config, null, null).cache.hitRatio;

describe("equivalentCacheConfig", () => {
  it("reproduces the configured hit ratio to within one key", async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom("lru", "fifo", "random", "lfu"),
        fc.double({ min: 0.2, max: 0.98, noNaN: true }),
        fc.constantFrom(50, 1000),
        fc.double({ min: 0, max: 0.9, noNaN: true }),
        (eviction, hitRatio, capacityKeys, skew) => {
          const config = equivalentCacheConfig({ ...baseConfig, eviction, hitRatio, capacityKeys, skew });
          if (config === null) throw new Error("Expected an equivalent cache config");
          expect(config).toMatchObject({
            hitRatio: null,
            capacityKeys,
            skew,
            eviction,
            ttlMs: null,
            refreshWindow: 0,
          });
          // One more key drops the hit ratio below the target. With very many keys, the drop is below the rounding
          // error.
          expect(hitRatioOf(config)).toBeGreaterThanOrEqual(hitRatio);
          expect(hitRatioOf({ ...config, keys: config.keys + 1 })).toBeLessThan(hitRatio + 1e-12);
          expect(hitRatioOf({ ...config, keys: Math.ceil(config.keys * 1.001) })).toBeLessThan(hitRatio);
        },
      ),
      { seed: 5, numRuns: 8 },
    );
  });

  it("derives 10,000 keys from a 43.666% hit ratio, capacity 1,000, and skew 0.8", () => {
    const hitRatio = hitRatioOf({ ...baseConfig, hitRatio: null, keys: 10_000, ttlMs: null });
    expect(hitRatio).toBeCloseTo(0.43666, 5);
    expect(equivalentCacheConfig({ ...baseConfig, hitRatio })?.keys).toBe(10_000);
  });

  it("returns a key count equal to the capacity at a 100% hit ratio, and null if no read can hit", () => {
    expect(equivalentCacheConfig({ ...baseConfig, hitRatio: 1 })?.keys).toBe(1000);
    expect(equivalentCacheConfig({ ...baseConfig, hitRatio: 0 })).toBeNull();
    expect(equivalentCacheConfig({ ...baseConfig, capacityKeys: 0 })).toBeNull();
  });

  it("reduces the capacity if the hot keys alone exceed the hit ratio", () => {
    const config = equivalentCacheConfig({ ...baseConfig, skew: 1.5, hitRatio: 0.5 });
    if (config === null) throw new Error("Expected an equivalent cache config");
    expect(config.capacityKeys).toBeLessThan(1000);
    const error = Math.abs(hitRatioOf(config) - 0.5);
    expect(error).toBeLessThanOrEqual(Math.abs(hitRatioOf({ ...config, capacityKeys: config.capacityKeys - 1 }) - 0.5));
    expect(error).toBeLessThanOrEqual(Math.abs(hitRatioOf({ ...config, capacityKeys: config.capacityKeys + 1 }) - 0.5));
    expect(error).toBeLessThan(0.05);
  });
});
