import { describe, expect, it } from "vitest";
import { totalRate, zipfDemand } from "./cache-demand.ts";
import type { Eviction, TimeToLive } from "./key-state.ts";
import { refreshAheadKeyState } from "./refresh-ahead.ts";
import { missDemand, solveSteadyCache } from "./steady-cache.ts";
import { warmUpTime } from "./warm-up.ts";
import { zipfPopularity } from "./zipf.ts";

const evictions: readonly Eviction[] = ["lru", "lfu", "fifo", "random"];

function rulesFor(
  capacityKeys: number,
  eviction: Eviction = "lru",
  expiry: TimeToLive | null = null,
  refreshWindow = 0,
) {
  return { capacityKeys, eviction, expiry, refreshWindow };
}

describe.each(evictions)("%s", (eviction) => {
  const demand = zipfDemand(1000, 0.9);
  const hitRatio = (capacity: number) => solveSteadyCache(demand, rulesFor(capacity, eviction)).hitRatio;

  it("has a hit ratio of 0 with no capacity, and 1 if all keys fit", () => {
    expect(hitRatio(0)).toBe(0);
    expect(hitRatio(1000)).toBeCloseTo(1, 12);
    expect(solveSteadyCache(demand, rulesFor(1000, eviction)).characteristicTime).toBe(Number.POSITIVE_INFINITY);
  });

  it("has a hit ratio of capacity / keys for uniform popularity", () => {
    expect(solveSteadyCache(zipfDemand(500, 0), rulesFor(200, eviction)).hitRatio).toBeCloseTo(0.4, 10);
  });

  it("has a hit ratio that grows with capacity and never exceeds that of LFU", () => {
    const capacities = [1, 2, 5, 10, 50, 100, 500, 900, 999];
    const ratios = capacities.map(hitRatio);
    expect(ratios).toEqual([...ratios].sort((first, second) => first - second));
    capacities.forEach((capacity, index) => {
      const best = solveSteadyCache(demand, rulesFor(capacity, "lfu")).hitRatio;
      expect(ratios[index]).toBeLessThanOrEqual(best * (1 + 1e-12));
    });
  });

  it("keeps the mean occupancy within the capacity for any TTL", () => {
    for (const renewedByHits of [false, true]) {
      for (const time of [10, 300, 1e6]) {
        const cache = solveSteadyCache(demand, rulesFor(100, eviction, { time, renewedByHits }));
        const occupied = cache.states.reduce(
          (sum, state, index) => sum + (demand[index]?.keys ?? 0) * state.occupancy,
          0,
        );
        expect(occupied).toBeLessThan(100 * (1 + 1e-9));
        if (cache.characteristicTime < Number.POSITIVE_INFINITY) expect(occupied).toBeCloseTo(100, 8);
      }
    }
  });

  // A sliding TTL removes cold keys, so a shorter one can raise the hit ratio under FIFO and random eviction.
  it("has a hit ratio that grows with the TTL and converges to the value without a TTL", () => {
    for (const renewedByHits of [false, true]) {
      const ratios = [1, 10, 50, 100, 200, 500, 1e4, 1e12].map(
        (time) => solveSteadyCache(demand, rulesFor(100, eviction, { time, renewedByHits })).hitRatio,
      );
      const mayFall = renewedByHits && (eviction === "fifo" || eviction === "random");
      for (const [index, ratio] of ratios.entries())
        if (!mayFall) expect(ratio).toBeGreaterThanOrEqual((ratios[index - 1] ?? 0) * (1 - 1e-12));
      expect(ratios.at(-1)).toBeCloseTo(hitRatio(100), 6);
    }
  });

  it("forwards a total request rate equal to its miss rate", () => {
    const cache = solveSteadyCache(demand, rulesFor(100, eviction));
    const missed = missDemand(demand, cache);
    expect(totalRate(missed)).toBeCloseTo(1 - cache.hitRatio, 12);
    for (const { rate, minInterarrival } of missed) expect(rate * minInterarrival).toBeLessThan(1);
  });
});

describe("TTL expiration", () => {
  const singleKey = [{ keys: 1, rate: 1, minInterarrival: 0 }];

  it("gives a 90% hit ratio if 9 requests arrive per fixed TTL", () => {
    for (const eviction of evictions) {
      const cache = solveSteadyCache(singleKey, rulesFor(1, eviction, { time: 9, renewedByHits: false }));
      expect(cache.hitRatio, eviction).toBeCloseTo(0.9, 12);
    }
  });

  it("gives a hit ratio of 1 − e^(−λD) for a sliding TTL D", () => {
    for (const eviction of evictions) {
      const cache = solveSteadyCache(singleKey, rulesFor(1, eviction, { time: 2, renewedByHits: true }));
      expect(cache.hitRatio, eviction).toBeCloseTo(-Math.expm1(-2), 12);
    }
  });

  it("uses the shorter of the sliding TTL and the characteristic time under LRU", () => {
    const demand = zipfDemand(1000, 0.9);
    const withoutTtl = solveSteadyCache(demand, rulesFor(100));
    const { characteristicTime: time, hitRatio } = withoutTtl;
    const longer = solveSteadyCache(demand, rulesFor(100, "lru", { time: 1.01 * time, renewedByHits: true }));
    expect(longer.hitRatio).toBeCloseTo(hitRatio, 12);
    const shorter = solveSteadyCache(demand, rulesFor(100, "lru", { time: time / 2, renewedByHits: true }));
    const expected = demand.reduce((sum, { keys, rate }) => sum - keys * rate * Math.expm1((-rate * time) / 2), 0);
    expect(shorter.hitRatio).toBeCloseTo(expected, 12);
  });
});

describe("refresh-ahead", () => {
  it("acts as a fixed TTL with an empty window, and as a sliding TTL if the window spans the TTL", () => {
    expect(refreshAheadKeyState(0.3, Number.POSITIVE_INFINITY, 10, 0).hitRatio).toBeCloseTo(3 / 4, 12);
    const always = refreshAheadKeyState(0.3, Number.POSITIVE_INFINITY, 10, 10);
    expect(always.hitRatio).toBeCloseTo(-Math.expm1(-3), 12);
    expect(always.refreshRatio).toBeCloseTo(always.hitRatio, 12);
  });

  it("fetches once every D − w + 1/λ", () => {
    const { hitRatio, refreshRatio } = refreshAheadKeyState(0.3, Number.POSITIVE_INFINITY, 10, 2);
    const fetches = 1 / 0.3 / (8 + 1 / 0.3);
    expect(refreshRatio).toBeCloseTo(fetches * -Math.expm1(-0.6), 12);
    expect(1 - hitRatio).toBeCloseTo(fetches * Math.exp(-0.6), 12);
  });
});

describe("second-level cache", () => {
  it("never hits if it's smaller than the first level, because it evicts each key before the next miss", () => {
    const demand = zipfDemand(10_000, 0.8);
    const secondLevelDemand = missDemand(demand, solveSteadyCache(demand, rulesFor(200, "lru")));
    expect(solveSteadyCache(secondLevelDemand, rulesFor(100, "lru")).hitRatio).toBe(0);
    expect(solveSteadyCache(secondLevelDemand, rulesFor(100, "fifo")).hitRatio).toBe(0);
  });

  it("always hits if all keys fit, and acts as a single cache if the first level has no capacity", () => {
    const demand = zipfDemand(1000, 0.8);
    const secondLevelDemand = missDemand(demand, solveSteadyCache(demand, rulesFor(100)));
    for (const eviction of evictions)
      expect(solveSteadyCache(secondLevelDemand, rulesFor(1000, eviction)).hitRatio).toBeCloseTo(1, 12);
    const unfilteredDemand = missDemand(demand, solveSteadyCache(demand, rulesFor(0)));
    expect(solveSteadyCache(unfilteredDemand, rulesFor(50)).hitRatio).toBeCloseTo(
      solveSteadyCache(demand, rulesFor(50)).hitRatio,
      12,
    );
  });
});

describe("large key spaces", () => {
  it("keeps LRU below the LFU hit ratio H(1e9) / H(1e12) for 1e12 keys and capacity 1e9", () => {
    const demand = zipfDemand(1e12, 1);
    const lru = solveSteadyCache(demand, rulesFor(1e9)).hitRatio;
    const best = solveSteadyCache(demand, rulesFor(1e9, "lfu")).hitRatio;
    expect(best).toBeCloseTo(21.3005 / 28.2082, 4);
    expect(lru).toBeGreaterThan(0.6);
    expect(lru).toBeLessThan(best);
  });

  it.each([
    [50, 1.3],
    [123_456, 0.7],
    [10_000_000, 1],
  ])("preserves the total probability and key count for %d keys with skew %d", (keys, skew) => {
    const popularity = zipfPopularity(keys, skew);
    expect(popularity.reduce((sum, group) => sum + group.keys * group.probability, 0)).toBeCloseTo(1, 12);
    expect(popularity.reduce((sum, group) => sum + group.keys, 0)).toBe(keys);
  });

  it("keeps the top key's probability within 1e-6 of 1 / H(100,000) at skew 1", () => {
    let harmonic = 0;
    for (let rank = 1; rank <= 100_000; rank++) harmonic += 1 / rank;
    const first = zipfPopularity(100_000, 1)[0]?.probability ?? 0;
    expect(Math.abs(first * harmonic - 1)).toBeLessThan(1e-6);
  });
});

describe("warmUpTime", () => {
  it("equals the wait for the first request if there is only one key", () => {
    const singleKey = [{ keys: 1, rate: 2, minInterarrival: 0 }];
    expect(warmUpTime(singleKey, 1, 1, 0.9)).toBeCloseTo(Math.log(10) / 2, 10);
  });

  it("reaches the steady-state LRU hit ratio at the characteristic time", () => {
    const demand = zipfDemand(1000, 0.8);
    const { hitRatio, characteristicTime } = solveSteadyCache(demand, rulesFor(100));
    expect(warmUpTime(demand, 100, hitRatio, 1)).toBeCloseTo(characteristicTime, 6);
    expect(warmUpTime(demand, 100, hitRatio, 0.5)).toBeLessThan(characteristicTime / 2);
  });
});
