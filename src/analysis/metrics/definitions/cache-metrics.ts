import { approximation, exact } from "#src/core/engine/model/accuracy.ts";
import type { CacheReport } from "#src/core/results/analysis-report.ts";
import { byDefinition, type MetricDefinition, metricsOf } from "./metric-definition.ts";

export const cacheMetrics = metricsOf<CacheReport>()({
  hitRatio: {
    title: "hit ratio",
    unit: "share",
    formula: ({ hitRatioFrom }) =>
      hitRatioFrom === "settings"
        ? "Configured value"
        : "The mean over all reads of the probability that the key is cached, given the keys' popularity, the memory, and the TTL. Behind another cache, only that cache's misses count.",
  },
  missPerSecond: {
    title: "miss rate",
    unit: "rate",
    formula: "read rate × (1 − hit ratio)",
  },
  coldMissFactor: {
    title: "origin load with a cold cache",
    unit: "multiple",
    formula: "1 / (1 − hit ratio), because an empty cache misses every read",
    exactness: exact("An empty cache misses every read", "Definition"),
  },
  warmUpMs: {
    title: "warm-up time",
    unit: "time",
    formula: "The time until an empty cache is full or reaches 90% of its hit ratio",
    exactness: exact("Independent requests until the cache is full", "Che, Tung, Wang 2002"),
  },
  characteristicTimeMs: {
    title: "time to eviction",
    unit: "time",
    formula: "The time that an unread entry stays cached, such that the cached entries fill the memory",
  },
  hottestKeyShare: {
    title: "reads of the hottest key",
    unit: "share",
    formula: "1 / the sum over keys of 1 / rank^skew, as a fraction of this cache's reads",
    exactness: exact("Zipf's law", "Zipf 1949"),
  },
  staleReadShare: {
    title: "stale reads",
    unit: "share",
    formula: "The fraction of reads that hit an entry whose key was written after it was cached",
    exactness: approximation("Age of a renewal process and Poisson writes", "Cox 1962", 1),
  },
  meanAgeMs: {
    title: "mean entry age",
    unit: "time",
    formula: "The mean time since an entry was cached, over all hits. This is half the TTL if entries only expire.",
    exactness: approximation("Age of a renewal process", "Cox 1962", 1),
  },
  maxAgeMs: {
    title: "max entry age",
    unit: "time",
    nullText: "unbounded",
    formula:
      "The TTL. It's 0 if every write updates or invalidates the entry, and unbounded if hits renew the TTL or entries never expire.",
    exactness: exact("Time to live", "Definition"),
  },
  refreshesPerSecond: {
    title: "refresh-ahead rate",
    unit: "rate",
    formula:
      "The rate at which entries are read during the refresh window at the end of their TTL, at most once per entry",
    exactness: approximation("Refresh-ahead by renewal reward", "Cox 1962", 1),
  },
  stampedeCalls: {
    title: "stampede calls for the hottest key",
    unit: "number",
    formula:
      "1 + the hottest key's read rate × fetch time, because every read misses during a fetch. It's 1 if misses are coalesced.",
    exactness: exact("Poisson arrivals during a fetch", "Vattani, Chierichetti, Lowenstein 2015"),
  },
  storeLagMs: {
    title: "max write-behind lag",
    unit: "time",
    formula: "Max time for an acknowledged write to reach the database",
    exactness: byDefinition,
  },
  unstoredWrites: {
    title: "acknowledged writes lost in a crash",
    unit: "count",
    formula: "write rate × max write-behind lag",
    exactness: exact("Little's law", "Little 1961"),
  },
});

type CacheMetricName = keyof typeof cacheMetrics;

/** Returns the metrics that a cache's settings define, in display order. */
export function availableCacheMetrics(
  cache: CacheReport,
): readonly (readonly [CacheMetricName, MetricDefinition<CacheReport>])[] {
  return (Object.keys(cacheMetrics) as CacheMetricName[])
    .map((name) => [name, cacheMetrics[name]] as const)
    .filter(([name, metric]) => name === "maxAgeMs" || metric.read(cache) !== null);
}
