import { describe, expect, it } from "vitest";
import {
  delayOf,
  latenciesOf,
  type PartialPlan,
  recordAfter,
  replicationOf,
  requestsAt,
  sequenceOf,
} from "#tests/support/engine/simulation-plans.ts";
import type { CacheConfig } from "../../caching/cache-config.ts";
import type { Program } from "../../model/analysis-model.ts";
import type { CacheBehavior, TimedEffect } from "../plan.ts";

const content: CacheConfig = {
  hitRatio: null,
  capacityKeys: 10,
  keys: 1,
  skew: 0,
  eviction: "lru",
  ttlMs: null,
  ttlRenewedByHits: false,
  refreshWindow: 0,
  readsPerSecond: null,
  writesUpdateEntries: false,
  writesPerSecond: null,
  recomputeMs: null,
  flushMs: null,
};

const coldCache: CacheBehavior = {
  content,
  startsWarm: false,
  coalesces: false,
  refreshAfterFraction: null,
  writes: "invalidate",
};

interface CacheAsideOptions {
  readonly cache?: Partial<CacheBehavior> | null;
  readonly content?: Partial<CacheConfig>;
  readonly hitRatio?: number;
  readonly store?: Program;
  readonly timeline?: readonly TimedEffect[];
  readonly writesAt?: readonly number[];
}

/**
 * Builds a cache-aside plan. Reads call the cache (1 ms) and, on a miss, the database (10 ms). The second journey sends
 * writes to the cache node.
 */
function cacheAside(timesMs: readonly number[], options: CacheAsideOptions = {}): PartialPlan {
  const { cache = {}, hitRatio = 0.5, store = delayOf(10), timeline = [], writesAt = [] } = options;
  return {
    nodes: [
      {},
      { cache: cache === null ? null : { ...coldCache, ...cache, content: { ...content, ...options.content } } },
      {},
    ],
    edges: [
      { source: 0, target: 1 },
      { source: 0, target: 2 },
    ],
    routines: [
      {
        node: 0,
        program: {
          op: "lookup",
          hitRatio,
          callOnHit: 0,
          callOnMiss: 0,
          hit: sequenceOf(),
          miss: { op: "call", call: 1 },
        },
      },
      { node: 1, program: delayOf(1) },
      { node: 2, program: store },
      { node: 1, journey: 1, program: delayOf(1) },
    ],
    calls: [
      { edge: 0, routine: 1 },
      { edge: 1, routine: 2 },
    ],
    journeys: [requestsAt(...timesMs), { ...requestsAt(...writesAt), routine: 3, operation: "write" }],
    timeline,
  };
}

const outcomes = (plan: PartialPlan, timeMs: number) =>
  recordAfter({ ...plan, tracedRequests: 100 }, timeMs)
    .traces.filter(({ journey }) => journey === 0)
    .map(({ arrivedMs, endedMs, outcome }) => (outcome === "completed" ? (endedMs ?? 0) - arrivedMs : outcome));

describe("simulated cache", () => {
  it("stores the value that a miss fetches", () => {
    const plan = cacheAside([0, 20, 40]);
    expect(latenciesOf(plan, 100)).toEqual([11, 1, 1]);
    expect(recordAfter(plan, 100).nodes[1]).toMatchObject({ hits: 2, misses: 1, coalesced: 0 });
  });

  it("fetches once per concurrent miss, or once in total with request coalescing", () => {
    const times = [0, 1, 2, 3, 4, 20];
    expect(latenciesOf(cacheAside(times), 100)).toEqual([11, 11, 11, 11, 11, 1]);
    const coalescing = cacheAside(times, { cache: { coalesces: true } });
    expect(latenciesOf(coalescing, 100)).toEqual([11, 10, 9, 8, 7, 1]);
    const record = recordAfter(coalescing, 100);
    expect(record.nodes[1]).toMatchObject({ hits: 1, misses: 5, coalesced: 4 });
    expect(record.nodes[2]?.arrivals).toBe(1);
  });

  it("retries the fetch for the next coalesced request if a fetch fails", () => {
    const errors: TimedEffect = { type: "errors", node: 2, ratio: 1, startMs: 0, endMs: 5 };
    const store = sequenceOf(delayOf(10));
    // The database rejects requests until 5 ms, so earlier fetches fail immediately.
    const plan = cacheAside([0, 1, 6, 7], { cache: { coalesces: true }, store, timeline: [errors] });
    expect(outcomes(plan, 100)).toEqual(["error", "error", 11, 10]);
    const interrupted = cacheAside([0, 1, 2], {
      cache: { coalesces: true },
      timeline: [{ type: "down", node: 2, instances: null, startMs: 5, endMs: 6 }],
    });
    // The first fetch loses its connection at 5 ms. The second and third find the database down.
    expect(outcomes(interrupted, 100)).toEqual(["connection-lost", "down", "down"]);
  });

  it("applies the invalidate, write-around, and write-through policies", () => {
    expect(outcomes(cacheAside([0, 20, 40], { writesAt: [30] }), 100)).toEqual([11, 1, 11]);
    expect(outcomes(cacheAside([0, 20, 40], { writesAt: [30], cache: { writes: "around" } }), 100)).toEqual([11, 1, 1]);
    expect(outcomes(cacheAside([20], { writesAt: [10], cache: { writes: "through" } }), 100)).toEqual([1]);
  });

  it("expires entries after the TTL, and refreshes old ones in the background", () => {
    expect(outcomes(cacheAside([0, 50, 120], { content: { ttlMs: 100 } }), 200)).toEqual([11, 1, 11]);
    const refreshing = cacheAside([0, 50, 90, 150], { content: { ttlMs: 100 }, cache: { refreshAfterFraction: 0.6 } });
    const refresh: Program = {
      op: "choice",
      refreshed: 1,
      options: [
        { probability: 0, step: { op: "send", call: 1 } },
        { probability: 1, step: sequenceOf() },
      ],
    };
    const routines = refreshing.routines.map((routine, index) =>
      index === 1 ? { ...routine, program: sequenceOf(delayOf(1), refresh) } : routine,
    );
    const plan = { ...refreshing, routines };
    // The entry is stored at 11 ms. Only the read at 90 ms finds it past 60% of its TTL and triggers a refresh.
    expect(outcomes(plan, 300)).toEqual([11, 1, 1, 1]);
    expect(recordAfter(plan, 300).nodes[2]?.arrivals).toBe(2);
  });

  it("reaches the LRU hit ratio if it tracks individual keys", () => {
    // The cache fits 2 of 4 equally popular keys, so half of the requests hit.
    const { journeys, ...plan } = cacheAside([], { content: { capacityKeys: 2, keys: 4 }, store: delayOf(0) });
    const record = recordAfter({ ...plan, journeys: [{ ratePerSecond: 1000 }, ...journeys.slice(1)] }, 20_000);
    const { hits = 0, misses = 1 } = record.nodes[1] ?? {};
    expect(Math.abs(hits / (hits + misses) - 0.5)).toBeLessThan(0.02);
  });

  it("starts full if warm, is empty after a cold start or an outage, and is bypassed while unreachable", () => {
    const warm = { startsWarm: true };
    expect(outcomes(cacheAside([0], { cache: warm }), 50)).toEqual([1]);
    const cold: TimedEffect = { type: "cold", node: 1, startMs: 10, endMs: null };
    expect(outcomes(cacheAside([0, 20, 40], { cache: warm, timeline: [cold] }), 100)).toEqual([1, 11, 1]);
    const outage: TimedEffect = { type: "down", node: 1, instances: null, startMs: 10, endMs: 35 };
    expect(outcomes(cacheAside([0, 20, 40, 60], { cache: warm, timeline: [outage] }), 100)).toEqual([1, 10, 11, 1]);
    const partition: TimedEffect = { type: "partition", edges: [0], startMs: 10, endMs: 30 };
    expect(outcomes(cacheAside([0, 20, 40], { cache: warm, timeline: [partition] }), 100)).toEqual([1, 10, 1]);
  });

  it("samples hits from the hit ratio if it doesn't track keys", () => {
    const times = Array.from({ length: 4000 }, (_, index) => index);
    const record = recordAfter(cacheAside(times, { cache: null, hitRatio: 0.8 }), 5000);
    const { hits = 0, misses = 0 } = record.nodes[1] ?? {};
    expect(hits + misses).toBe(4000);
    expect(Math.abs(hits / 4000 - 0.8)).toBeLessThan(0.03);
    expect(record.nodes[2]?.arrivals).toBe(misses);
  });

  it("reports its hit ratio per interval", () => {
    const run = replicationOf({ ...cacheAside([0, 100, 200, 1100, 1200]), intervalMs: 1000 });
    run.advance(2500);
    expect([...(run.record().series.hitRatios[1] ?? [])]).toEqual([2 / 3, 1]);
  });
});
