import { formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { machineCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { keySpreadOf } from "#src/core/component-api/hashed-keys.ts";
import { detectionMsOf, rejoinMsOf } from "#src/core/component-api/health-checks.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import type { VisitContext } from "#src/core/component-api/visit-context.ts";
import { dispatchOf, restartReliability, withProbability } from "#src/core/component-api/visit-programs.ts";
import { defined, estimate } from "#src/core/design/setting-builders.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import { type ShardRouterSettings, settings } from "./settings.ts";

export default defineKind({
  id: "shard-router",
  title: "Shard router",
  category: "data",
  role: "router",
  tags: ["stateless"],
  balancesTargets: true,
  summary: "Routes each request to the shard that owns its key.",
  keywords: [
    "sharding",
    "partitioning",
    "range partitioning",
    "geo-sharding",
    "geographic",
    "directory",
    "lookup service",
    // Former preset names stay searchable.
    "by ranges of the key",
    "by the place of the user",
    "by a directory",
  ],
  settings,
  cost: machineCost,
  serving: servingOf,
  visit,
  keyPlacement: (settings) => settings.keyPlacement,
  scatteredReads: (settings) => ({ shareOfReads: scatterGatherRatio(settings), shardsAsked: null }),
  routing: ({ policy }) => dispatchOf(policy),
  hashedKeys: (settings) =>
    settings.policy === "hash" && settings.partitioning === "hash" ? keySpreadOf(settings, null) : null,
  detectionMs: detectionMsOf,
  returnMs: rejoinMsOf,
  reliability: restartReliability,
  caption: ({ instances, policy }) => joinClauses(formatUnits(instances, "instance"), policy),
  fixedSizeProducts: ["managed-database-proxy"],
  // biome-ignore format: a table
  presets: [
    preset("vitess-gateway", "Vitess gateway, 4 cores",
      { keyPlacement: "slots", instances: 2, concurrency: 4, capacityPerSecond: 40_000, latencyMs: 1 },
      estimate("10,000 queries/s per core, because the gateway parses every query.")),
    preset("mongodb-mongos", "MongoDB mongos, 4 cores",
      { keyPlacement: "slots", instances: 2, concurrency: 4, capacityPerSecond: 30_000, latencyMs: 0.5 },
      estimate("7,500 queries/s per core.")),
    preset("citus-coordinator", "Citus coordinator, 8 cores",
      { keyPlacement: "slots", concurrency: 8, capacityPerSecond: 20_000, latencyMs: 1, scatterRatio: 0.1 },
      estimate("2,500 queries/s per core. 10% of queries fan out to all workers.")),
    preset("proxysql", "ProxySQL, 4 cores", { instances: 2, concurrency: 4, capacityPerSecond: 60_000, latencyMs: 0.3 },
      estimate("15,000 queries/s per core with pattern-based routing rules.")),
    preset("twemproxy", "Twemproxy", { concurrency: 1, capacityPerSecond: 50_000, latencyMs: 0.2 },
      estimate("50,000 req/s on one thread.")),
    preset("range-partitioning", "Range partitioning", { partitioning: "range", rangeReadRatio: 0.2 },
      estimate("20% of reads are range queries.")),
    preset("geographic-partitioning", "Geographic partitioning", { partitioning: "geographic" },
      defined("Each region stores the data of its users.")),
    preset("directory-partitioning", "Directory partitioning", { partitioning: "directory" },
      defined("A lookup table maps each key to a shard.")),
    preset("managed-database-proxy", "Managed database proxy",
      { latencyMs: 1, concurrency: 100, capacityPerSecond: 100_000, promisedAvailability: 0.9999 },
      estimate("Estimates, not one vendor's numbers: 1 ms per request, an unknown quota, and a 99.99% SLA.")),
  ],
});

/** Routes each request to the shard that owns its key. Scatter-gather reads query all shards in parallel. */
export function visit(context: VisitContext<ShardRouterSettings>): Program {
  const { policy, partitioning, directoryMs } = context.settings;
  const directoryLookup = partitioning === "directory" && directoryMs > 0 ? [context.pause(directoryMs, 0)] : [];
  const serve = (routing: Program): Program =>
    context.serve(directoryLookup.length === 0 ? routing : context.sequence(...directoryLookup, routing));
  const scatterFraction = context.operation === "write" ? 0 : scatterGatherRatio(context.settings);
  if (scatterFraction === 0) return serve(context.routeToOne(policy));
  if (scatterFraction === 1) return serve(context.callAll());
  return serve(withProbability(scatterFraction, context.callAll(), context.routeToOne(policy)));
}

/**
 * Returns the fraction of reads that query all shards: reads with no shard key, plus range reads under hash
 * partitioning.
 */
function scatterGatherRatio({ scatterRatio, rangeReadRatio, partitioning }: ShardRouterSettings): number {
  return scatterRatio + (partitioning === "hash" ? (1 - scatterRatio) * rangeReadRatio : 0);
}
