import * as v from "valibot";
import { formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { databaseCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { machineOrServiceSettings } from "#src/core/component-api/machine-settings.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { cacheDownRule } from "#src/core/component-api/rules/cache/cache-down.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import { parallelReliability, serveOrFetch } from "#src/core/component-api/visit-programs.ts";
import { choice, defined, estimate, quantity, ratioRange } from "#src/core/design/setting-builders.ts";
import { formatPercent } from "#src/core/util/format.ts";

const settings = v.intersect([
  machineOrServiceSettings("as-concurrency", ["managed", "machines"], {
    concurrency: 8,
    capacityPerSecond: 32_000,
    latencyMs: 0.5,
    mtbfHours: 4380,
    mttrMinutes: 60,
    sources: {
      capacity: estimate("Same as simple reads on an 8-vCPU relational database: 4,000 reads/s per vCPU."),
      latency: estimate("0.5 ms for a simple in-memory read."),
      failure: estimate("Two crashes per year (4,380 h MTBF), and 60 minutes to rebuild the view."),
    },
  }),
  v.object({
    coveredRatio: quantity({
      title: "Read coverage",
      ...ratioRange,
      default: 0.9,
      help: "Percentage of reads that the view can serve. The rest go to the database.",
      source: estimate("90%, because views are built for the most frequent queries."),
      group: "View",
    }),
    maintenance: choice({
      title: "Refresh mode",
      default: "on-write",
      choices: [
        { value: "on-write", title: "On every write" },
        { value: "on-schedule", title: "On a schedule" },
      ],
      help: "Refreshing on every write keeps results current but makes writes more expensive. With a schedule, results can be stale for up to one interval.",
      group: "View",
    }),
    maintenanceWork: quantity({
      title: "Write cost",
      unit: "factor",
      default: 3,
      minimum: 0.001,
      maximum: 10_000,
      help: "Service time of a view update, as a multiple of a read. Applies only if the view refreshes on every write.",
      source: estimate("An update costs three reads: find, modify, and write the row."),
      group: "View",
      advanced: true,
    }),
    refreshIntervalMs: quantity({
      title: "Refresh interval",
      unit: "ms",
      default: 300_000,
      minimum: 1,
      maximum: 1e12,
      help: "Maximum staleness of results. Applies only to scheduled refreshes.",
      source: estimate("Five minutes is typical for dashboards."),
      group: "View",
    }),
  }),
]);

export default defineKind({
  id: "materialised-view",
  title: "Materialized view",
  category: "cache",
  role: "cache",
  summary: "Stores a precomputed query result to speed up reads.",
  keywords: [
    "materialized view",
    "summary table",
    "read model",
    "projection",
    "cqrs",
    "precomputed",
    "rollup",
    "ksqldb table",
    // Former preset names stay searchable.
    "postgresql materialised view",
    "amazon redshift materialised view",
  ],
  settings,
  cost: databaseCost,
  serving: servingOf,
  /** Serves the reads that the view can answer. Other reads and all writes go to the database. */
  visit: (context) => {
    const { coveredRatio, maintenance, maintenanceWork } = context.settings;
    const covered = context.hitRatio ?? coveredRatio;
    if (context.operation === "read" || maintenance === "on-schedule") return serveOrFetch(context, covered);
    const after = context.hasOutgoingCalls ? context.callsForOutcome(covered) : context.nothing();
    return context.serve(after, 1, maintenanceWork);
  },
  hitRatio: ({ coveredRatio }) => coveredRatio,
  content: ({ coveredRatio, maintenance, refreshIntervalMs }) => ({
    hitRatio: coveredRatio,
    // A view stores whole query results, so it has no per-key capacity.
    capacityKeys: 0,
    keys: null,
    skew: 0,
    eviction: "lru",
    ttlMs: maintenance === "on-schedule" ? refreshIntervalMs : null,
    ttlRenewedByHits: false,
    refreshWindow: 0,
    readsPerSecond: null,
    writesUpdateEntries: maintenance === "on-write",
    writesPerSecond: null,
    recomputeMs: null,
    flushMs: null,
  }),
  edges: () => ({ cacheAside: false, writes: "through" }),
  reliability: (settings) => parallelReliability(settings, "Estimate: two crashes per year, and one hour to rebuild."),
  rules: [cacheDownRule],
  caption: ({ instances, coveredRatio, maintenance }) =>
    joinClauses(
      instances > 1 && formatUnits(instances, "node"),
      `covers ${formatPercent(coveredRatio)} of reads`,
      maintenance === "on-schedule" && "scheduled refresh",
    ),
  // biome-ignore format: a table
  presets: [
    preset("postgresql-materialized-view", "PostgreSQL materialized view, every 5 minutes",
      { maintenance: "on-schedule" },
      estimate("Your own job refreshes the view every 5 minutes. PostgreSQL has no automatic refresh.")),
    preset("sql-server-indexed-view", "SQL Server indexed view", { maintenance: "on-write" },
      defined("The view is updated on every write.")),
    preset("oracle-fast-refresh-on-commit", "Oracle fast refresh on commit",
      { maintenance: "on-write", maintenanceWork: 5 },
      estimate("Each commit applies the change log, which costs as much as five reads.")),
    preset("cqrs-read-model", "CQRS read model", { coveredRatio: 1 }, defined("The read model serves every read.")),
    preset("amazon-redshift-materialized-view", "Amazon Redshift materialized view, hourly",
      { maintenance: "on-schedule", refreshIntervalMs: 3_600_000, concurrency: 5, capacityPerSecond: 50,
        latencyMs: 100 }, estimate("Five concurrent queries of 100 ms each, with an hourly refresh.")),
  ],
});
