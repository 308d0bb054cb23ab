import { type DemandClass, totalRate, zipfDemand } from "#src/core/engine/caching/cache-demand.ts";
import type { Eviction } from "#src/core/engine/caching/key-state.ts";
import { shardLoadFractions } from "#src/core/engine/caching/shard-load-fractions.ts";
import { stalenessOf } from "#src/core/engine/caching/staleness.ts";
import {
  type CacheRules,
  missDemand,
  type SteadyCache,
  solveSteadyCache,
} from "#src/core/engine/caching/steady-cache.ts";
import { type SimulatedRules, simulateCaches, zipfProbabilities } from "../cache-simulation.ts";
import { seededRandom } from "../seeded-random.ts";
import table from "../tables/zipf-caches.json" with { type: "json" };
import type { AccuracyRow } from "./row.ts";
import { type Comparison, summarizeErrors } from "./summarize-errors.ts";

const requests = 120_000;
const seed = 20_021;
const assignmentCount = 300;

function rulesOf(simulated: SimulatedRules): CacheRules {
  return {
    capacityKeys: simulated.capacity,
    eviction: simulated.eviction,
    expiry: simulated.expiry ?? null,
    refreshWindow: simulated.refreshWindow ?? 0,
  };
}

interface Level {
  readonly demand: readonly DemandClass[];
  readonly cache: SteadyCache;
}

function solveLevels(keys: number, skew: number, levels: readonly SimulatedRules[]): readonly Level[] {
  const solved: Level[] = [];
  let demand = zipfDemand(keys, skew);
  for (const rules of levels) {
    const cache = solveSteadyCache(demand, rulesOf(rules));
    solved.push({ demand, cache });
    demand = missDemand(demand, cache);
  }
  return solved;
}

function hitRatioOf(keys: number, skew: number, rules: SimulatedRules): number {
  return solveSteadyCache(zipfDemand(keys, skew), rulesOf(rules)).hitRatio;
}

function tableCases(
  eviction: Eviction,
  referenceOf: (row: (typeof table.rows)[number]) => number | null,
): readonly Comparison[] {
  return table.rows.flatMap((row) => {
    const { keys, skew, capacity } = row;
    const truth = referenceOf(row);
    if (truth === null) return [];
    const name = `${keys} keys, skew ${skew}, capacity ${capacity}`;
    return [{ name, model: hitRatioOf(keys, skew, { capacity, eviction }), truth }];
  });
}

const ttls = [30, 100, 200, 1000];

/** Cases with short to long TTLs, for a cache that fits 100 of 1,000 keys with skew 0.9. */
function ttlCases(): readonly { readonly name: string; readonly rules: SimulatedRules }[] {
  return (["lru", "fifo", "random", "lfu"] as const).flatMap((eviction) =>
    [false, true].flatMap((renewedByHits) =>
      ttls.map((time) => ({
        name: `${eviction}, ${renewedByHits ? "sliding" : "fixed"} TTL of ${time} requests`,
        rules: { capacity: 100, eviction, expiry: { time, renewedByHits } },
      })),
    ),
  );
}

function twoLevelCases(): readonly (readonly [first: SimulatedRules, second: SimulatedRules])[] {
  const sizes = [
    [20, 10],
    [10, 100],
    [50, 100],
    [100, 100],
    [20, 300],
  ] as const;
  const firsts = ["lru", "fifo", "lfu"] as const;
  const seconds = ["lru", "fifo", "random"] as const;
  return firsts.flatMap((first) =>
    seconds.flatMap((second) =>
      sizes.map(
        ([near, far]) =>
          [
            { capacity: near, eviction: first },
            { capacity: far, eviction: second },
          ] as const,
      ),
    ),
  );
}

/** Compares the busiest shard's predicted load fraction with its mean over random key assignments. */
function busiestShardCases(): readonly Comparison[] {
  const random = seededRandom(seed);
  return [3, 8, 16, 64].flatMap((shards) =>
    [0, 0.5, 0.8, 1, 1.2].map((skew) => {
      const popularity = zipfProbabilities(1000, skew);
      let largest = 0;
      for (let round = 0; round < assignmentCount; round++) {
        const fractions = new Float64Array(shards);
        for (const p of popularity) {
          const shard = Math.floor(random() * shards);
          fractions[shard] = (fractions[shard] ?? 0) + p;
        }
        largest += Math.max(...fractions) / assignmentCount;
      }
      const [model = 0] = shardLoadFractions(shards, { keyCount: 1000, skew }, null);
      return { name: `${shards} shards, 1,000 keys, skew ${skew}`, model, truth: largest };
    }),
  );
}

/** Compares the cache models with exact values and seeded per-key simulations. */
export function measureCacheAccuracy(): readonly AccuracyRow[] {
  const exact = tableCases("lru", ({ exact }) => exact);
  const isLarge = ({ name }: Comparison): boolean => Number(/capacity (\d+)/.exec(name)?.[1]) >= 10;
  const expired = ttlCases().map(({ name, rules }) => {
    const [truth] = simulateCaches(zipfProbabilities(1000, 0.9), [rules], { requests, seed, writeRate: 0.5 });
    const demand = zipfDemand(1000, 0.9);
    const cache = solveSteadyCache(demand, rulesOf(rules));
    return { name, rules, truth, cache, stale: stalenessOf(demand, demand, cache, 0.5) };
  });
  const refreshed = [1000, 100].flatMap((capacity) =>
    [0.05, 0.2, 0.5].flatMap((refreshWindow) =>
      [100, 300].map((time) => {
        const rules = { capacity, eviction: "lru", expiry: { time, renewedByHits: false }, refreshWindow } as const;
        const [truth] = simulateCaches(zipfProbabilities(1000, 0.9), [rules], { requests, seed });
        const cache = solveSteadyCache(zipfDemand(1000, 0.9), rulesOf(rules));
        return {
          name: `capacity ${capacity}, refresh in the last ${100 * refreshWindow}% of a TTL of ${time} requests`,
          cache,
          truth,
        };
      }),
    ),
  );
  const chained = twoLevelCases().map(([first, second]) => {
    const truth = simulateCaches(zipfProbabilities(1000, 1), [first, second], { requests, seed });
    const [, secondLevel] = solveLevels(1000, 1, [first, second]);
    const name = `${first.eviction} (${first.capacity} keys) in front of ${second.eviction} (${second.capacity} keys)`;
    const missRatio = 1 - (secondLevel?.cache.hitRatio ?? 0);
    return {
      name,
      model: missRatio * totalRate(secondLevel?.demand ?? []),
      truth: (1 - (truth[0]?.hitRatio ?? 0)) * (1 - (truth[1]?.hitRatio ?? 0)),
    };
  });
  const simulation = `seeded per-key simulation, ${requests.toLocaleString("en")} requests per case`;
  return [
    {
      model: "Che 2002 (LRU)",
      exactness: "approximation",
      against: "exact hit ratio (King 1971), capacity of 10 or more objects",
      figure: "hit ratio",
      ...summarizeErrors(exact.filter(isLarge)),
      tolerancePercent: 0.5,
      breaksWhere: "capacity below 10 objects, or bursty requests",
    },
    {
      model: "Che 2002 (LRU)",
      exactness: "approximation",
      against: "exact hit ratio (King 1971), capacity of 1 to 5 objects",
      figure: "hit ratio",
      ...summarizeErrors(exact.filter((row) => !isLarge(row))),
      tolerancePercent: 3.1,
      breaksWhere: "capacity of 1 or 2 objects",
    },
    {
      model: "Gelenbe 1973 (FIFO and RANDOM)",
      exactness: "approximation",
      against: simulation,
      figure: "hit ratio",
      ...summarizeErrors(
        (["fifo", "random"] as const).flatMap((eviction) =>
          [10, 50, 200].map((capacity) => {
            const [truth] = simulateCaches(zipfProbabilities(1000, 0.9), [{ capacity, eviction }], { requests, seed });
            const name = `${eviction}, 1,000 keys, skew 0.9, capacity ${capacity}`;
            return { name, model: hitRatioOf(1000, 0.9, { capacity, eviction }), truth: truth?.hitRatio ?? 0 };
          }),
        ),
      ),
      tolerancePercent: 4,
      breaksWhere: "capacity below 10 objects",
    },
    {
      model: "Most popular keys cached (LFU)",
      exactness: "exact",
      against: "six-digit table of the total probability of the most popular keys",
      figure: "hit ratio",
      ...summarizeErrors(tableCases("lfu", ({ lfu }) => lfu)),
      tolerancePercent: 5e-4,
      breaksWhere: "",
    },
    {
      model: "Cache with both a size limit and a TTL",
      exactness: "approximation",
      against: simulation,
      figure: "hit ratio",
      ...summarizeErrors(
        expired.map(({ name, truth, cache }) => ({ name, model: cache.hitRatio, truth: truth?.hitRatio ?? 0 })),
      ),
      tolerancePercent: 2,
      breaksWhere: "key popularity that changes within one TTL",
    },
    {
      model: "Cache entry age as a renewal process, with Poisson writes",
      exactness: "approximation",
      against: simulation,
      figure: "stale read rate",
      ...summarizeErrors(
        expired.map(({ name, truth, stale }) => ({
          name,
          model: stale.staleReadFraction,
          truth: truth?.staleFraction ?? 0,
        })),
      ),
      tolerancePercent: 4,
      breaksWhere: "reads and writes that target different keys",
    },
    {
      model: "Refresh-ahead as a renewal-reward process",
      exactness: "approximation",
      against: simulation,
      figure: "hit ratio",
      ...summarizeErrors(
        refreshed.map(({ name, truth, cache }) => ({ name, model: cache.hitRatio, truth: truth?.hitRatio ?? 0 })),
      ),
      tolerancePercent: 2,
      breaksWhere: "entries that are evicted long before their TTL",
    },
    {
      model: "Refresh-ahead as a renewal-reward process",
      exactness: "approximation",
      against: simulation,
      figure: "refreshes per hit",
      ...summarizeErrors(
        refreshed.map(({ name, truth, cache }) => ({
          name,
          model: cache.refreshRatio,
          truth: truth?.refreshesPerHit ?? 0,
        })),
      ),
      tolerancePercent: 5,
      breaksWhere: "entries that are evicted long before their TTL",
    },
    {
      model: "Two-level cache (Che 2002; Martina, Garetto, and Leonardi 2014)",
      exactness: "approximation",
      against: simulation,
      figure: "combined miss ratio",
      ...summarizeErrors(chained),
      tolerancePercent: 3,
      breaksWhere: "random eviction in the first cache, or different keys in the two caches",
    },
    {
      model: "Busiest shard from the hottest key or a balls-into-bins model",
      exactness: "approximation",
      against: `${assignmentCount} seeded random assignments of keys to shards`,
      figure: "load fraction of the busiest shard",
      ...summarizeErrors(busiestShardCases()),
      tolerancePercent: 7,
      breaksWhere: "several keys nearly as hot as the hottest one, or few keys per shard",
    },
  ];
}
