import { nodeNames } from "#src/core/design/names.ts";
import type { CacheReport } from "#src/core/results/analysis-report.ts";
import {
  formatCount,
  formatDurationMs,
  formatMultiple,
  formatNumber,
  formatPercent,
  formatRate,
  formatRateOf,
} from "#src/core/util/format.ts";
import { findReportedNode } from "./element-lookup.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import { approximate, buildExplanation, exact, type MetricDefinition, trafficEquations } from "./metric-definition.ts";

const capacitySettings = ["hitRatio", "memoryBytes", "objectBytes", "memoryLayout", "keys", "skew", "eviction"];
const ttlSettings = ["ttlMs", "ttlRenewedByHits", "readsPerSecond"];
const writeSettings = ["strategy", "writesPerSecond"];
const writeBehindSettings = ["flushMs", "coalescedWrites"];
const configuredValue = exact("Configured value", "Definition");
const unbounded = "unbounded";

export const cacheMetrics = {
  hitRatio: {
    title: "hit ratio",
    unit: "share",
    read: ({ hitRatio }) => hitRatio,
    formula: ({ hitRatioFrom }) =>
      hitRatioFrom === "settings"
        ? "Configured value"
        : "h = Σ λᵢ hᵢ / Σ λᵢ over all keys, where Σ (fraction of time cached) = capacity in objects",
    substituted: describeHitRatio,
    settings: [...capacitySettings, ...ttlSettings],
  },
  readsPerSecond: {
    title: "read rate",
    unit: "rate",
    read: ({ readsPerSecond }) => readsPerSecond,
    formula: "λ = Σ over read journeys of rate × mean visits per request",
    substituted: ({ readsPerSecond }) => `${formatRateOf(readsPerSecond, "reads")}, excluding writes`,
    settings: [],
    exactness: trafficEquations,
  },
  weighedReadsPerSecond: {
    title: "reference read rate for the TTL",
    unit: "rate",
    read: ({ weighedReadsPerSecond }) => weighedReadsPerSecond,
    formula: "The configured read rate, or the rate at peak load. The hit ratio at this rate applies at every load.",
    substituted: ({ weighedReadsPerSecond, readsPerSecond }) =>
      `${formatRate(weighedReadsPerSecond)} (current rate: ${formatRate(readsPerSecond)})`,
    settings: ttlSettings,
    exactness: configuredValue,
  },
  missPerSecond: {
    title: "miss rate",
    unit: "rate",
    read: ({ missPerSecond }) => missPerSecond,
    formula: "misses = reads · (1 − h)",
    substituted: ({ missPerSecond, readsPerSecond, hitRatio }) =>
      `${formatRate(missPerSecond)} = ${formatRate(readsPerSecond)} × (1 − ${formatPercent(hitRatio)})`,
  },
  characteristicTimeMs: {
    title: "time to eviction",
    unit: "time",
    read: ({ characteristicTimeMs }) => characteristicTimeMs,
    formula: "T such that Σ (fraction of time cached) = capacity in objects",
    substituted: ({ characteristicTimeMs, readsPerSecond }) =>
      characteristicTimeMs === null
        ? "The cache never evicts for lack of memory, or the eviction time isn't known."
        : `at ${formatRateOf(readsPerSecond, "reads")}`,
    settings: [...capacitySettings, ...ttlSettings],
  },
  coldMissFactor: {
    title: "origin load with a cold cache",
    unit: "multiple",
    read: ({ coldMissFactor }) => coldMissFactor,
    formula: "1 / (1 − h), because an empty cache misses every read",
    substituted: ({ coldMissFactor, hitRatio, readsPerSecond, missPerSecond }) =>
      coldMissFactor === null
        ? "The steady-state miss rate is 0, so the multiple is infinite."
        : `${formatMultiple(coldMissFactor)} = 1 / (1 − ${formatPercent(hitRatio)}): ${formatRate(readsPerSecond)} instead of ${formatRate(missPerSecond)}`,
    exactness: exact("An empty cache misses every read", "Definition"),
  },
  warmUpMs: {
    title: "warm-up time",
    unit: "time",
    read: ({ warmUpMs }) => warmUpMs,
    formula: "t such that Σ pᵢ (1 − e^(−λᵢt)) = 90% of h, or the time to fill the cache",
    substituted: ({ readsPerSecond, hitRatio }) =>
      `at ${formatRateOf(readsPerSecond, "reads")}, to reach 90% of the ${formatPercent(hitRatio)} hit ratio`,
    exactness: exact("Independent requests until the cache is full", "Che, Tung, Wang 2002"),
  },
  hottestKeyShare: {
    title: "reads of the hottest key",
    unit: "share",
    read: ({ hottestKeyShare }) => hottestKeyShare,
    formula: "p₁ = 1 / Σ i^−skew, as a fraction of this cache's reads",
    substituted: ({ behind: upstreamCaches, hottestKeyShare, readsPerSecond }) =>
      `${formatPercent(hottestKeyShare)} of ${upstreamCaches.length === 0 ? formatRate(readsPerSecond) : "the upstream caches' misses"}`,
    settings: ["keys", "skew"],
    exactness: exact("Zipf's law", "Zipf 1949"),
  },
  staleReadShare: {
    title: "stale reads",
    unit: "share",
    read: ({ staleReadShare }) => staleReadShare,
    formula: "Σ λᵢ hᵢ · P(written since cached) / Σ λᵢ, where P = 1 − e^(−ωa) at age a",
    substituted: ({ maxAgeMs, meanAgeMs }) =>
      maxAgeMs === 0
        ? "Every write updates or invalidates the entry, so no read is stale."
        : `${meanAgeMs === null ? "The age of a hit is unbounded" : `The mean age of a hit is ${formatDurationMs(meanAgeMs)}`}`,
    settings: [...writeSettings, ...ttlSettings],
    exactness: approximate("Age of a renewal process and Poisson writes", "Cox 1962", 1),
  },
  meanAgeMs: {
    title: "mean entry age",
    unit: "time",
    read: ({ meanAgeMs }) => meanAgeMs,
    formula:
      "∫ a · P(still cached at age a) da / mean lifetime, over all hits. This is half the TTL if entries only expire.",
    substituted: ({ maxAgeMs }) => `Max age: ${maxAgeMs === null ? unbounded : formatDurationMs(maxAgeMs)}`,
    settings: ttlSettings,
    exactness: approximate("Age of a renewal process", "Cox 1962", 1),
  },
  maxAgeMs: {
    title: "max entry age",
    unit: "time",
    read: ({ maxAgeMs }) => maxAgeMs,
    nullText: unbounded,
    formula:
      "The TTL. It's 0 if every write updates or invalidates the entry, and unbounded if hits renew the TTL or entries never expire.",
    substituted: ({ maxAgeMs }) =>
      maxAgeMs === null ? "A frequently read entry stays cached indefinitely." : formatDurationMs(maxAgeMs),
    settings: [...writeSettings, ...ttlSettings],
    exactness: exact("Time to live", "Definition"),
  },
  refreshesPerSecond: {
    title: "refresh-ahead rate",
    unit: "rate",
    read: ({ refreshesPerSecond }) => refreshesPerSecond,
    formula: "Σ over keys of (1 − e^(−λw)) / (D − w + 1/λ), where w is the refresh window at the end of the TTL D",
    substituted: ({ missPerSecond }) => `in addition to ${formatRateOf(missPerSecond, "misses")}`,
    settings: ["strategy", "refreshWindow", "refreshedHits", ...ttlSettings],
    exactness: approximate("Refresh-ahead by renewal reward", "Cox 1962", 1),
  },
  stampedeCalls: {
    title: "stampede calls for the hottest key",
    unit: "number",
    read: ({ stampedeCalls }) => stampedeCalls,
    formula:
      "1 + λ₁ · T, where T is the fetch time, during which every read of the key misses. It's 1 if misses are coalesced.",
    substituted: ({ stampedeCalls, hottestKeyShare, readsPerSecond }) =>
      `${formatNumber(stampedeCalls)} with λ₁ = ${formatPercent(hottestKeyShare)} of ${formatRate(readsPerSecond)}`,
    settings: ["recomputeMs", "coalesceMisses", "keys", "skew"],
    exactness: exact("Poisson arrivals during a fetch", "Vattani, Chierichetti, Lowenstein 2015"),
  },
  storeLagMs: {
    title: "max write-behind lag",
    unit: "time",
    read: ({ storeLagMs }) => storeLagMs,
    formula: "Max time for an acknowledged write to reach the database",
    substituted: ({ storeLagMs }) => `${formatDurationMs(storeLagMs)}, as configured`,
    settings: writeBehindSettings,
    exactness: configuredValue,
  },
  unstoredWrites: {
    title: "acknowledged writes lost in a crash",
    unit: "count",
    read: ({ unstoredWrites }) => unstoredWrites,
    formula: "write rate × max write-behind lag",
    substituted: ({ unstoredWrites, storeLagMs }) =>
      `${formatCount(unstoredWrites)} within ${formatDurationMs(storeLagMs)}`,
    settings: writeBehindSettings,
    exactness: exact("Little's law", "Little 1961"),
  },
} as const satisfies Readonly<Record<string, MetricDefinition<CacheReport>>>;

export type CacheMetricName = keyof typeof cacheMetrics;

/** Returns null if the component isn't a cache or its settings don't define the metric. */
export function explainCache(context: ExplanationContext, id: string, name: CacheMetricName): Explanation | null {
  const component = findReportedNode(context, id);
  const cache = component?.report.cache;
  if (component === null || cache === undefined) return null;
  return buildExplanation<CacheReport>(context, cacheMetrics[name], {
    ...component,
    row: cache,
    values: [
      { symbol: "h", meaning: "hit ratio", value: formatPercent(cache.hitRatio) },
      { symbol: "λ", meaning: "read rate", value: formatRate(cache.readsPerSecond) },
    ],
    settings: capacitySettings,
    exactness: cache.exactness,
  });
}

function describeHitRatio(cache: CacheReport, context: ExplanationContext): string {
  const { hitRatio, readsPerSecond, weighedReadsPerSecond, independentOf } = cache;
  if (cache.hitRatioFrom === "settings") return `${formatPercent(hitRatio)} of ${formatRate(readsPerSecond)}`;
  const formatNames = (ids: readonly string[]): string => nodeNames(context.design, ids).join(" and ");
  const clauses = [
    cache.behind.length > 0 ? `of the misses at ${formatNames(cache.behind)}` : "of all requests for its keys",
    ...(weighedReadsPerSecond === null
      ? []
      : [`with the TTL evaluated at ${formatRate(weighedReadsPerSecond)} for every load`]),
    ...(independentOf.length === 0
      ? []
      : [`assumed independent of ${formatNames(independentOf)}, whose keys differ or aren't set`]),
  ];
  return `${formatPercent(hitRatio)} ${clauses.join(", ")}`;
}

/** The metrics that a cache summary or table shows, in display order. */
const displayedMetrics: readonly CacheMetricName[] = [
  "hitRatio",
  "missPerSecond",
  "coldMissFactor",
  "warmUpMs",
  "characteristicTimeMs",
  "hottestKeyShare",
  "staleReadShare",
  "meanAgeMs",
  "maxAgeMs",
  "refreshesPerSecond",
  "stampedeCalls",
  "storeLagMs",
  "unstoredWrites",
];

/** Returns the metrics that a cache's settings define. */
export function availableCacheMetrics(
  cache: CacheReport,
): readonly (readonly [CacheMetricName, MetricDefinition<CacheReport>])[] {
  return displayedMetrics
    .map((name) => [name, cacheMetrics[name]] as const)
    .filter(([name, metric]) => name === "maxAgeMs" || metric.read(cache) !== null);
}
