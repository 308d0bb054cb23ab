import { type ComputedCache, demandTimeUnitMs } from "#src/core/engine/caching/cache-config.ts";
import { totalRate } from "#src/core/engine/caching/cache-demand.ts";
import type { Eviction } from "#src/core/engine/caching/key-state.ts";
import { type Staleness, stalenessOf } from "#src/core/engine/caching/staleness.ts";
import { stampedeCalls } from "#src/core/engine/caching/stampede.ts";
import { warmUpTime } from "#src/core/engine/caching/warm-up.ts";
import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import { approximation, exact } from "#src/core/engine/model/accuracy.ts";
import type { Demand } from "#src/core/engine/model/demand.ts";
import { calledRoutine } from "#src/core/engine/model/model-queries.ts";
import type { CacheReport } from "#src/core/results/analysis-report.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { finiteOrNull, ratioOrZero, roundToDigits } from "#src/core/util/numbers.ts";
import type { CompiledDesign } from "../compile-design.ts";
import { writePathsOf } from "../entities/write-paths.ts";
import { payloadsOf } from "../resolve/batches.ts";
import type { ResolvedCache, ResolvedDesign, ResolvedNode } from "../resolve/resolved-design.ts";
import type { OperationRates } from "./operation-rates.ts";

/** A cache counts as warm at this fraction of its steady-state hit ratio. */
const warmFraction = 0.9;

/** Reports a cache's hit ratio, warm-up time, and staleness. Returns null if the node isn't a cache. */
export function cacheReport(
  compiled: CompiledDesign,
  demand: Demand,
  operations: OperationRates,
  node: ResolvedNode,
): CacheReport | null {
  const { cache, hitRatio } = node;
  if (cache === null || hitRatio === null) return null;
  const { content, computed } = cache;
  const rates = ratesAt(compiled, demand, operations, node, cache);
  const unitMs = computed === null ? null : timeUnitMsOf(computed, rates.reads);
  const staleness = computed === null || unitMs === null ? null : stalenessAt(computed, rates, unitMs);
  const expires = content.ttlMs !== null && !content.ttlRenewedByHits;
  const isUpdated = writePathsOf(compiled, null).isUpdated(node);
  const { refreshWindow, flushMs, recomputeMs } = content;
  return {
    hitRatio,
    hitRatioFrom: computed === null ? "settings" : "content",
    readsPerSecond: rates.reads,
    missPerSecond: rates.reads * (1 - hitRatio),
    characteristicTimeMs:
      computed === null || unitMs === null ? null : finiteOrNull(computed.cache.characteristicTime * unitMs),
    coldMissFactor: hitRatio < 1 ? 1 / (1 - hitRatio) : null,
    warmUpMs: computed === null || unitMs === null ? null : finiteOrNull(cacheMetricsOf(computed).warmUp * unitMs),
    hottestKeyShare: computed === null ? null : cacheMetricsOf(computed).hottestFraction,
    staleReadShare: isUpdated ? 0 : (staleness?.staleReadFraction ?? null),
    meanAgeMs: staleness === null || unitMs === null || !expires ? null : finiteOrNull(staleness.meanAge * unitMs),
    maxAgeMs: isUpdated ? 0 : expires ? content.ttlMs : null,
    refreshesPerSecond:
      computed === null || refreshWindow === 0 || computed.readsPerSecond === null
        ? null
        : rates.reads * hitRatio * computed.cache.refreshRatio,
    stampedeCalls:
      computed === null || recomputeMs === null
        ? null
        : content.coalescesMisses === true
          ? 1
          : stampedeCalls(rates.reads * cacheMetricsOf(computed).hottestFraction, recomputeMs),
    storeLagMs: flushMs,
    unstoredWrites: flushMs === null ? null : (rates.cacheWrites * flushMs) / 1000,
    exactness: computed === null ? configuredExactness : exactnessOf(cache, computed),
  };
}

interface Rates {
  /** Reads per second at the cache. */
  readonly reads: number;
  readonly cacheWrites: number;
  /** Writes per second to cached data that don't update the cached entry. */
  readonly stalingWrites: number;
}

function ratesAt(
  compiled: CompiledDesign,
  demand: Demand,
  operations: OperationRates,
  node: ResolvedNode,
  { content }: ResolvedCache,
): Rates {
  const { model, resolved, callsOfEdge } = compiled;
  const reads = operations.reads[node.index] ?? 0;
  const cacheWrites = operations.records[node.index] ?? 0;
  let originWrites = 0;
  for (const edge of edgesByCache(resolved).get(node.node.id) ?? []) {
    if (edge.source === node) continue;
    for (const call of callsOfEdge[edge.index] ?? []) {
      const routine = calledRoutine(model, call);
      if (routine?.operation === "write")
        originWrites += payloadsOf(routine) * (demand.calls[call]?.attemptsPerSecond ?? 0);
    }
  }
  // If the cache's callers write nothing, another component can still change its origin.
  const otherWrites = (): number =>
    maxOf(writePathsOf(compiled, null).originsOf(node), ({ index }) => operations.records[index] ?? 0, 0);
  const stalingWrites = content.writesPerSecond ?? (Math.max(cacheWrites, originWrites) || otherWrites());
  return { reads, cacheWrites, stalingWrites };
}

/** Groups edges by the ID of the cache that their condition refers to. */
const edgesByCache = memoize((resolved: ResolvedDesign) => Map.groupBy(resolved.edges, ({ of }) => of));

/**
 * Returns the milliseconds in one time unit of the cache model, which depends on the read rate. Uses the rate that the
 * hit ratio assumed, or else the current rate.
 */
function timeUnitMsOf(computed: ComputedCache, readsNow: number): number | null {
  const reads = computed.readsPerSecond ?? readsNow;
  return reads > 0 ? demandTimeUnitMs(computed.demand, reads) : null;
}

interface CacheMetrics {
  readonly warmUp: number;
  readonly hottestFraction: number;
  staleness: { readonly writeRate: number; readonly result: Staleness } | null;
}

/** Memoizes the load-independent metrics. */
const cacheMetricsOf = memoize((computed: ComputedCache): CacheMetrics => {
  const { demand, cache, content } = computed;
  const total = totalRate(demand);
  return {
    warmUp: warmUpTime(demand, content.capacityKeys, cache.hitRatio, warmFraction),
    hottestFraction: ratioOrZero(
      maxOf(demand, ({ rate }) => rate, 0),
      total,
    ),
    staleness: null,
  };
});

function stalenessAt(computed: ComputedCache, { reads, stalingWrites }: Rates, unitMs: number): Staleness {
  // Writes from the design's traffic scale with the reads. A write rate in the cache's settings stays constant.
  const explicitRate = computed.content.writesPerSecond;
  const perUnit =
    explicitRate === null
      ? reads > 0
        ? (stalingWrites / reads) * totalRate(computed.demand)
        : 0
      : (explicitRate * unitMs) / 1000;
  const writeRate = roundToDigits(perUnit, 12);
  const metrics = cacheMetricsOf(computed);
  if (metrics.staleness?.writeRate !== writeRate)
    metrics.staleness = {
      writeRate,
      result: stalenessOf(computed.popularity, computed.demand, computed.cache, writeRate),
    };
  return metrics.staleness.result;
}

const configuredExactness: Accuracy = exact("Configured hit ratio", "Definition");

const policies: Readonly<Record<Eviction, Pick<Accuracy, "model" | "source" | "typicalErrorPercent">>> = {
  lru: {
    model: "Che 2002 (LRU)",
    source: "Che, Tung, Wang 2002; Fricker, Robert, Roberts 2012",
    typicalErrorPercent: 1,
  },
  lfu: { model: "Most popular keys cached (LFU)", source: "Coffman and Denning 1973", typicalErrorPercent: 1 },
  fifo: { model: "Gelenbe 1973 (FIFO)", source: "Gelenbe 1973; Fricker, Robert, Roberts 2012", typicalErrorPercent: 1 },
  random: {
    model: "Gelenbe 1973 (RANDOM)",
    source: "Gelenbe 1973; Fricker, Robert, Roberts 2012",
    typicalErrorPercent: 1,
  },
};

function exactnessOf({ behind }: ResolvedCache, { content }: ComputedCache): Accuracy {
  const policy = policies[content.eviction];
  if (behind.length === 0) return { kind: "approximation", ...policy };
  return approximation(
    `${policy.model} behind another cache, with requests spaced by at least that cache's eviction time`,
    `${policy.source}; Martina, Garetto, Leonardi 2014`,
    5,
  );
}
