import * as v from "valibot";
import {
  type ContentSettings,
  contentOf,
  contentSettings,
  hitRatioOf,
  readThroughEdges,
} from "#src/core/component-api/cached-content.ts";
import { formatHitRate, formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { managedCacheCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { cacheRules } from "#src/core/component-api/rules/cache/cache-rules.ts";
import { servingOf, servingSettings } from "#src/core/component-api/serving-settings.ts";
import { restartReliability, serveOrFetch } from "#src/core/component-api/visit-programs.ts";
import { byDefinition, estimate, published, quantity } from "#src/core/design/setting-builders.ts";

const settings = v.intersect([
  servingSettings({
    concurrency: 4,
    capacityPerSecond: 40_000,
    latencyMs: 0.3,
    mtbfHours: 4380,
    mttrMinutes: 5,
    sources: {
      capacity: estimate("10,000 lookups/s per core on four cores, for a proxy that hashes each query."),
      latency: estimate("0.3 ms to parse the query and look up its result."),
      failure: estimate(
        "Two crashes per instance per year (4,380 h MTBF), and 5 minutes to restart with a cold cache.",
      ),
    },
  }),
  contentSettings({
    hitRatio: 0.5,
    memoryBytes: 1_000_000_000,
    objectBytes: 5000,
    sources: {
      hitRatio: estimate("50%, because whole queries repeat less often than single objects."),
      memory: estimate("1 GB for cached results."),
    },
  }),
  v.object({
    invalidatedPerWrite: quantity({
      title: "Invalidations per write",
      unit: "count",
      default: 0,
      minimum: 0,
      maximum: 1e9,
      help: "Mean number of cached results that one write invalidates. If read and write rates are set, this lowers the hit ratio. With 0, results expire only by TTL.",
      source: byDefinition,
      group: "Cached content",
    }),
  }),
]);

export default defineKind({
  id: "query-cache",
  title: "Query cache",
  category: "cache",
  role: "cache",
  summary: "Caches query results and invalidates them on writes.",
  keywords: [
    "database cache",
    "result cache",
    "proxysql",
    "mysql query cache",
    "hibernate",
    "second-level cache",
    "heimdall",
    "snowflake result cache",
  ],
  settings,
  cost: managedCacheCost,
  serving: servingOf,
  visit: (context) => serveOrFetch(context, context.hitRatio ?? effectiveHitRatio(context.settings)),
  hitRatio: effectiveHitRatio,
  content: (settings) =>
    // If writes invalidate results, use a fixed, reduced hit ratio instead of computing it from key popularity.
    contentOf(survivalRatio(settings) === 1 ? settings : { ...settings, hitRatio: effectiveHitRatio(settings) }, {
      writesUpdateEntries: true,
    }),
  edges: readThroughEdges,
  reliability: restartReliability,
  rules: cacheRules,
  caption: (settings) =>
    joinClauses(
      formatUnits(settings.instances, "node"),
      settings.hitRatio !== null && formatHitRate(effectiveHitRatio(settings)),
    ),
  // biome-ignore format: a table
  presets: [
    preset("proxysql-query-cache", "ProxySQL query cache", { ttlMs: 5000 },
      estimate("A TTL of 5 s, with default performance.")),
    preset("mysql-query-cache", "MySQL query cache, before 8.0",
      { concurrency: 1, capacityPerSecond: 10_000, readsPerSecond: 1000, writesPerSecond: 50, invalidatedPerWrite: 10 },
      estimate("A global lock limits throughput to 10,000 queries/s. Each write invalidates 10 results.")),
    preset("hibernate-second-level-cache", "Hibernate second-level cache",
      { concurrency: 8, capacityPerSecond: 800_000, latencyMs: 0.01, hitRatio: 0.6 },
      estimate("0.01 ms in-process latency and a 60% hit ratio for reads by key.")),
    preset("dynamodb-accelerator", "DynamoDB Accelerator (DAX)",
      { instances: 3, hitRatio: 0.9, latencyMs: 0.5, capacityPerSecond: 60_000 },
      estimate("Three nodes with a 90% hit ratio and 0.5 ms latency.")),
    preset("snowflake-result-cache", "Snowflake result cache", { hitRatio: 0.3, latencyMs: 50, ttlMs: 86_400_000 },
      published("Snowflake caches results for one day. The 30% hit ratio and 50 ms latency are estimates.", "secondary", "2026")),
    preset("managed-query-cache", "Managed query cache",
      { latencyMs: 0.5, concurrency: 16, capacityPerSecond: 180_000, hitRatio: 0.9, promisedAvailability: 0.999 },
      estimate("Estimates, not one vendor's numbers: 0.5 ms per request, scales to 180,000 req/s, and a 99.9% SLA.")),
  ],
});

type InvalidationSettings = ContentSettings & { readonly invalidatedPerWrite: number };

/**
 * Returns r / (r + w·d), the probability that a cached result is read again before a write invalidates it. Assumes
 * Poisson reads (r) and writes (w), with d invalidations per write.
 */
function survivalRatio({ readsPerSecond, writesPerSecond, invalidatedPerWrite }: InvalidationSettings): number {
  const invalidationsPerSecond = (writesPerSecond ?? 0) * invalidatedPerWrite;
  return readsPerSecond === null || invalidationsPerSecond === 0
    ? 1
    : readsPerSecond / (readsPerSecond + invalidationsPerSecond);
}

/** Returns the hit ratio after invalidation by writes. */
function effectiveHitRatio(settings: InvalidationSettings): number {
  return hitRatioOf(settings) * survivalRatio(settings);
}
