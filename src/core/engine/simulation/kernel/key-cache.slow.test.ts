import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { randomStream } from "#tests/support/engine/random-stream.ts";
import { keyCacheOf } from "#tests/support/engine/simulation-mechanisms.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { type CacheConfig, computeCache } from "../../caching/cache-config.ts";
import type { Eviction } from "../../caching/key-state.ts";
import { zipfPopularity } from "../../caching/zipf.ts";
import { meanInterval } from "../confidence-interval.ts";
import { KeyPopularity } from "./key-popularity.ts";

const BATCHES = 20;
const stream = (purpose: string, replication = 0) => randomStream({ seed: 41, replication, owner: "cache", purpose });

function cacheConfig(
  capacityKeys: number,
  keys: number,
  skew: number,
  overrides: Partial<CacheConfig> = {},
): CacheConfig {
  return {
    hitRatio: null,
    capacityKeys,
    keys,
    skew,
    eviction: "lru",
    ttlMs: null,
    ttlRenewedByHits: false,
    refreshWindow: 0,
    readsPerSecond: null,
    writesUpdateEntries: false,
    writesPerSecond: null,
    recomputeMs: null,
    flushMs: null,
    ...overrides,
  };
}

/** Returns the hit ratio per batch for Zipf keys and Poisson arrivals at 1 per ms. Misses are stored immediately. */
function hitRatios(config: CacheConfig, requests = 10_000, warmUp = 50_000): number[] {
  const cache = keyCacheOf(config, stream(`victims ${config.eviction}`));
  const popularity = new KeyPopularity(config.keys ?? 1, config.skew);
  const keys = stream("keys");
  const gaps = stream("gaps");
  let now = 0;
  const hitsOf = (count: number): number => {
    let hits = 0;
    for (let request = 0; request < count; request++) {
      now += gaps.exponential();
      const key = popularity.keyAt(keys.uniform());
      if (cache.find(key, now)) hits++;
      else cache.store(key, now);
    }
    return hits;
  };
  hitsOf(warmUp);
  return Array.from({ length: BATCHES }, () => hitsOf(requests) / requests);
}

/** @param tolerance Relative error allowed in the expected value itself. */
function expectRatio(batches: readonly number[], expected: number, tolerance = 0): void {
  const estimate = meanInterval(batches, 0.999);
  if (estimate.kind !== "interval") throw new Error(estimate.reason);
  expect(Math.abs(estimate.value - expected)).toBeLessThan(estimate.halfWidth + tolerance * expected);
  expect(estimate.halfWidth).toBeLessThan(0.05 * expected);
}

/**
 * Returns the exact hit ratio for FIFO and random eviction with capacity C. The probability that a set of C keys is
 * cached is proportional to the product of their request probabilities (W. F. King 1971; E. Gelenbe 1973). A key with
 * request probability p is therefore cached with probability p·e(C − 1, other keys)/e(C, all keys), where e(k, keys) is
 * the elementary symmetric polynomial of degree k.
 */
function productFormHitRatio(capacity: number, keys: number, skew: number): number {
  const popularity = zipfPopularity(keys, skew).map(({ probability }) => probability);
  const symmetricSums = (probabilities: readonly number[]): number[] => {
    const result = new Array<number>(capacity + 1).fill(0);
    result[0] = 1;
    for (const p of probabilities) {
      for (let size = capacity; size > 0; size--) result[size] = (result[size] ?? 0) + p * (result[size - 1] ?? 0);
    }
    return result;
  };
  const all = symmetricSums(popularity)[capacity] ?? 0;
  return popularity.reduce((total, p, index) => {
    const others = symmetricSums(popularity.filter((_, other) => other !== index))[capacity - 1] ?? 0;
    return total + (p * p * others) / all;
  }, 0);
}

function topKeysFraction(capacity: number, keys: number, skew: number): number {
  return zipfPopularity(keys, skew)
    .slice(0, capacity)
    .reduce((sum, { probability }) => sum + probability, 0);
}

describe("hit ratios without a TTL", () => {
  it.each([
    [20, 1, 2, 0.231491],
    [20, 0.8, 5, 0.392975],
    [100, 0.6, 10, 0.172165],
    [100, 0.8, 1, 0.03296],
    [100, 1, 10, 0.397802],
    [100, 1.2, 10, 0.546635],
    [200, 0.8, 20, 0.305465],
  ])("match the exact LRU values for %i keys, skew %f, capacity %i", (keys, skew, capacity, exact) => {
    expectRatio(hitRatios(cacheConfig(capacity, keys, skew), capacity === 1 ? 40_000 : 10_000), exact);
  });

  it.each([
    [20, 1, 2],
    [100, 0.8, 10],
    [60, 1.2, 30],
  ])(
    "match the same product form under FIFO and random eviction for %i keys, skew %f, capacity %i",
    (keys, skew, capacity) => {
      const exact = productFormHitRatio(capacity, keys, skew);
      for (const eviction of ["fifo", "random"] as const) {
        expectRatio(hitRatios(cacheConfig(capacity, keys, skew, { eviction }), 20_000), exact);
      }
    },
  );

  it.each([
    [20, 1, 2],
    [100, 0.8, 10],
    [100, 1.2, 10],
  ])(
    "converge from below to the top keys' traffic fraction under LFU for %i keys, skew %f, capacity %i",
    (keys, skew, capacity) => {
      const batches = hitRatios(cacheConfig(capacity, keys, skew, { eviction: "lfu" }), 10_000, 200_000);
      expectRatio(batches, topKeysFraction(capacity, keys, skew), 0.001);
      const early = hitRatios(cacheConfig(capacity, keys, skew, { eviction: "lfu" }), 100, 0);
      expect((early[0] ?? 1) + (early[1] ?? 1)).toBeLessThan(2 * topKeysFraction(capacity, keys, skew));
    },
  );
});

describe("hit ratios with a TTL", () => {
  // All keys fit in the cache, so nothing is evicted and each key behaves independently.
  const keys = zipfPopularity(50, 0.8).map(({ probability }) => probability);

  it("are λT/(1 + λT) per key for a fixed TTL", () => {
    const expected = keys.reduce((sum, p) => sum + (p * p * 40) / (1 + p * 40), 0);
    for (const eviction of ["lru", "lfu", "fifo", "random"] as const)
      expectRatio(hitRatios(cacheConfig(50, 50, 0.8, { ttlMs: 40, eviction })), expected);
  });

  it("are 1 − e^(−λT) per key for a sliding TTL", () => {
    const expected = keys.reduce((sum, p) => sum + p * -Math.expm1(-p * 40), 0);
    for (const eviction of ["lru", "random"] as const)
      expectRatio(hitRatios(cacheConfig(50, 50, 0.8, { ttlMs: 40, ttlRenewedByHits: true, eviction })), expected);
  });

  it.each(["lru", "lfu", "fifo", "random"] as const)("match the analytic model for a small %s cache", (eviction) => {
    for (const ttlRenewedByHits of [false, true]) {
      const config = cacheConfig(100, 1000, 0.9, { eviction, ttlMs: 300, ttlRenewedByHits });
      const { cache } = computeCache(config, null, 1000);
      // The analytic hit ratios (Che and residence-time approximations) are accurate to 1.5%. LFU needs a wider
      // tolerance, because it replaces expired keys with less popular ones.
      const tolerance = eviction === "lfu" ? 0.05 : 0.015;
      expectRatio(hitRatios(config, 10_000, 200_000), cache.hitRatio, tolerance);
    }
  });
});

/** Reference cache that scans a list of entries in eviction order. */
class NaiveCache {
  private entries: { key: number; storedMs: number; endMs: number }[] = [];
  private readonly counts = new Map<number, number>();
  private readonly config: CacheConfig;

  constructor(config: CacheConfig) {
    this.config = config;
  }

  get keys(): number[] {
    return this.entries.map(({ key }) => key).sort((a, b) => a - b);
  }

  find(key: number, now: number): boolean {
    this.expire(now);
    this.counts.set(key, this.countOf(key) + 1);
    const item = this.entries.find((other) => other.key === key);
    if (item === undefined) return false;
    this.touch(item);
    if (item.endMs <= now) return false;
    if (this.config.ttlRenewedByHits) item.endMs = now + this.ttlMs;
    return true;
  }

  store(key: number, now: number): void {
    this.expire(now);
    const item = this.entries.find((other) => other.key === key);
    if (item !== undefined) {
      this.touch(item);
      item.storedMs = now;
      item.endMs = now + this.ttlMs;
      return;
    }
    if (this.entries.length >= this.config.capacityKeys) {
      const minCount = Math.min(...this.entries.map((other) => this.countOf(other.key)));
      const victim =
        this.config.eviction === "lfu"
          ? this.entries.find((other) => this.countOf(other.key) === minCount)
          : this.entries[0];
      if (victim === undefined || (this.config.eviction === "lfu" && this.countOf(key) < minCount)) return;
      this.remove(victim.key);
    }
    this.entries.push({ key, storedMs: now, endMs: now + this.ttlMs });
  }

  remove(key: number): void {
    this.entries = this.entries.filter((other) => other.key !== key);
  }

  flush(): void {
    this.entries = [];
    this.counts.clear();
  }

  ageOf(key: number, now: number): number {
    this.expire(now);
    const item = this.entries.find((other) => other.key === key);
    return item === undefined || item.endMs <= now ? Number.NaN : now - item.storedMs;
  }

  private get ttlMs(): number {
    return this.config.ttlMs ?? Number.POSITIVE_INFINITY;
  }

  private countOf(key: number): number {
    return this.counts.get(key) ?? 0;
  }

  private expire(now: number): void {
    if (this.config.eviction !== "lfu") this.entries = this.entries.filter(({ endMs }) => endMs > now);
  }

  private touch(item: { key: number; storedMs: number; endMs: number }): void {
    if (this.config.eviction === "fifo") return;
    this.entries = [...this.entries.filter((other) => other !== item), item];
  }
}

describe("KeyCache", () => {
  const steps = fc.array(
    fc.record({
      what: fc.constantFrom("get", "get", "get", "get", "store", "remove", "age", "flush"),
      key: fc.integer({ min: 0, max: 12 }),
      gapMs: fc.integer({ min: 0, max: 8 }),
    }),
    { maxLength: 250 },
  );

  it.each(["lru", "lfu", "fifo"] as const)(
    "matches a naive list implementation under %s",
    async (eviction: Eviction) => {
      await fc.assert(
        fc.property(
          steps,
          fc.integer({ min: 0, max: 9 }),
          fc.constantFrom(null, 5, 30),
          fc.boolean(),
          // Cover keys that share a counter in the frequency table, and keys above 32 bits.
          fc.constantFrom(1, 2 ** 40 + 1),
          (operations, capacity, ttlMs, ttlRenewedByHits, factor) => {
            const config = cacheConfig(capacity, 13, 1, { eviction, ttlMs, ttlRenewedByHits });
            const cache = keyCacheOf(config, stream("victims"));
            const naive = new NaiveCache(config);
            let now = 0;
            for (const { what, key: rank, gapMs } of operations) {
              const key = rank * factor;
              now += gapMs;
              if (what === "get") {
                const hit = cache.find(key, now);
                expect(hit).toBe(naive.find(key, now));
                if (hit) continue;
                cache.store(key, now);
                naive.store(key, now);
              } else if (what === "store") {
                cache.store(key, now);
                naive.store(key, now);
              } else if (what === "remove") {
                cache.remove(key);
                naive.remove(key);
              } else if (what === "age") expect(cache.ageOf(key, now)).toEqual(naive.ageOf(key, now));
              else if (rank === 0) {
                cache.flush();
                naive.flush();
              }
              expect(cache.size).toBe(naive.keys.length);
            }
            for (let rank = 0; rank <= 12; rank++)
              expect(cache.ageOf(rank * factor, now)).toEqual(naive.ageOf(rank * factor, now));
          },
        ),
        { seed: 6, numRuns: bySize({ small: 75, full: 300 }) },
      );
    },
  );

  it("evicts existing keys uniformly under random eviction, and never the new key", () => {
    const counts = new Array<number>(5).fill(0);
    const victims = stream("victims");
    for (let run = 0; run < 20_000; run++) {
      const cache = keyCacheOf(cacheConfig(5, 10, 1, { eviction: "random" }), victims);
      for (let key = 0; key < 6; key++) cache.store(key, key);
      expect(cache.size).toBe(5);
      for (let key = 0; key < 5; key++) if (!cache.find(key, 9)) counts[key] = (counts[key] ?? 0) + 1;
    }
    // With 4 degrees of freedom, the chi-squared statistic exceeds 18.5 with probability 0.1%.
    expect(counts.reduce((sum, count) => sum + (count - 4000) ** 2 / 4000, 0)).toBeLessThan(18.5);
  });

  it("grows to 300,000 keys and shrinks back to empty", () => {
    const cache = keyCacheOf(cacheConfig(300_000, 1e6, 1, { ttlMs: 1000 }), stream("victims"));
    for (let key = 0; key < 400_000; key++) cache.store(key * 7, key / 400_000);
    expect(cache.size).toBe(300_000);
    expect(cache.find(7 * 99_999, 2)).toBe(false);
    expect(cache.find(7 * 100_000, 2)).toBe(true);
    for (let key = 100_000; key < 400_000; key += 2) cache.remove(key * 7);
    expect(cache.size).toBe(150_000);
    expect(cache.find(7 * 100_001, 3)).toBe(true);
    expect(cache.find(7 * 100_002, 3)).toBe(false);
    cache.find(0, 5000);
    expect(cache.size).toBe(0);
  });
});

describe("a prewarmed cache", () => {
  it.each(["lru", "lfu", "fifo", "random"] as const)("contains the most popular keys under %s", (eviction) => {
    const cache = keyCacheOf(cacheConfig(100, 1000, 1, { eviction }), stream("victims"));
    cache.prewarm(50);
    expect(cache.size).toBe(100);
    expect([0, 57, 99, 100].map((key) => cache.find(key, 60))).toEqual([true, true, true, false]);
    expect(cache.ageOf(3, 60)).toBe(10);
    const small = keyCacheOf(cacheConfig(100, 8, 1, { eviction }), stream("victims"));
    small.prewarm(0);
    expect(small.size).toBe(8);
  });

  it("evicts the least popular key first under LRU, and no key under LFU", () => {
    const lru = keyCacheOf(cacheConfig(10, 100, 1), stream("victims"));
    lru.prewarm(0);
    lru.store(50, 1);
    expect([9, 8].map((key) => lru.find(key, 2))).toEqual([false, true]);
    const config = cacheConfig(10, 100, 1, { eviction: "lfu" });
    const lfu = keyCacheOf(config, stream("victims"));
    lfu.prewarm(0);
    for (let request = 0; request < 1000; request++) {
      lfu.find(50, request);
      lfu.store(50, request);
    }
    expect(lfu.find(9, 1000)).toBe(true);
    // A flush resets the frequency counts.
    lfu.flush();
    lfu.find(50, 1001);
    lfu.store(50, 1001);
    expect(lfu.find(50, 1002)).toBe(true);
  });

  it.each(["lru", "lfu", "fifo", "random"] as const)(
    "has evenly spread entry ages, so entries expire gradually (%s)",
    (eviction) => {
      const cache = keyCacheOf(cacheConfig(1000, 5000, 1, { eviction, ttlMs: 200 }), stream("victims"));
      cache.prewarm(1000);
      let ages = 0;
      let popularAges = 0;
      for (let key = 0; key < 1000; key++) {
        ages += cache.ageOf(key, 1000);
        if (key < 500) popularAges += cache.ageOf(key, 1000);
      }
      expect(ages / 1000).toBeCloseTo(100, 6);
      expect(Math.abs(popularAges / 500 - 100)).toBeLessThan(4 * 57.8 * Math.sqrt(1 / 500));
      const fresh = (now: number) =>
        Array.from({ length: 1000 }, (_, key) => cache.ageOf(key, now)).filter((age) => age < 200).length;
      expect([1050, 1150, 1200].map(fresh)).toEqual([750, 250, 0]);
    },
  );
});
