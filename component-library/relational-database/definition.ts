import { formatTopology } from "#src/core/component-api/captions.ts";
import { databaseCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { deriveSqlWriteWork, rowWork, sqlProducts } from "#src/core/component-api/deployment/database-products.ts";
import { product } from "#src/core/component-api/deployment/product.ts";
import { partitionedBy, splitsRanges } from "#src/core/component-api/partitioning.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { standbyReliability, storeFailover, toReplica } from "#src/core/component-api/replication.ts";
import { databaseRules } from "#src/core/component-api/rules/database/database-rules.ts";
import { fails, minutesAboveLoad } from "#src/core/component-api/rules/failure-impact.ts";
import type { FailureRule } from "#src/core/component-api/rules/failure-rule.ts";
import { nodeFix } from "#src/core/component-api/rules/rule-helpers.ts";
import { servingOfShards } from "#src/core/component-api/sharding.ts";
import { storageSpecOf } from "#src/core/component-api/storage-settings.ts";
import type { VisitContext } from "#src/core/component-api/visit-context.ts";
import { commonSlas, serveWithSlowFraction } from "#src/core/component-api/visit-programs.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import { formatMultiple, formatPercent, formatRateOf } from "#src/core/util/format.ts";
import { d1, sizeLimitRule } from "./d1.ts";
import { findMissingIndexes, specializedIndexCost, unindexedReadFraction } from "./index-types.ts";
import { type RelationalDatabaseSettings, settings } from "./settings.ts";
import { deriveSpanner, spannerOf } from "./spanner.ts";

const missingIndexRule: FailureRule<RelationalDatabaseSettings> = {
  id: "database.unfit-index",
  category: "configuration",
  harm: "degradation",
  metric: "utilization",
  reads: "today",
  title: "Missing index type",
  firesWhen:
    "The database gets range, non-leading column, full-text, or spatial queries but has no index of the required type.",
  source: "PostgreSQL documentation, Index Types.",
  check({ node: { id, name, metrics, readsPerSecond }, settings }) {
    const missingIndexes = findMissingIndexes(settings);
    const shareOfReads = unindexedReadFraction(settings);
    const scansPerSecond = readsPerSecond * shareOfReads;
    if (scansPerSecond === 0) return null;
    const utilization = (scansPerSecond * settings.scanWork) / (settings.capacityPerSecond * settings.instances);
    const indexNames = missingIndexes.map(({ index }) => index).join(" and ");
    return {
      title: `${name} has no index for ${missingIndexes.map(({ queryType }) => queryType).join(" and ")} queries`,
      budgetImpact: fails(minutesAboveLoad(1 / metrics.demandUtilization)),
      evidence: { shareOfReads, scansPerSecond, utilization },
      impact: `${formatRateOf(scansPerSecond, "reads")} scan a whole table, and each costs ${formatMultiple(settings.scanWork)} an indexed read. These scans require ${formatPercent(utilization)} of the capacity of ${name}.`,
      detection: "Query plans show full table scans on indexed tables.",
      response: "Throttle these queries, or send them to a replica.",
      prevention: `Add ${indexNames}. Each index makes writes more expensive.`,
      fix: nodeFix(
        `Add ${indexNames} to ${name}`,
        id,
        Object.fromEntries(missingIndexes.map(({ setting, value }) => [setting, value])),
      ),
    };
  },
};

const distributedSql = {
  productId: "cockroachdb",
  instances: 3,
  multiPrimary: true,
  fencing: "fenced",
  promisedAvailability: 0.9999,
} as const;
const likeCockroach = estimate(
  "Estimates, not one vendor's numbers: the speed and price of three CockroachDB nodes, and a 99.99% SLA.",
);

export default defineKind({
  id: "relational-database",
  title: "Relational database",
  category: "data",
  role: "store",
  tags: ["b-tree", "primary", "transactions", "sessions"],
  summary: "A relational database primary that serves reads, accepts all writes, and replicates them.",
  keywords: ["database", "sql", "primary", "db", "db2", "multi-primary", "multi-az", "innodb"],
  settings,
  derive: (input) => (input["managedService"] === "spanner" ? deriveSpanner(input) : deriveSqlWriteWork(input)),
  work: rowWork,
  managedService: spannerOf,
  cost: databaseCost,
  serving: servingOfShards,
  visit,
  fixedInstances: "One primary handles all writes. Scale up first, then add replicas for reads and shards for writes.",
  failover: (settings, replicas) => {
    const times = storeFailover(settings, replicas);
    if (times === null || settings.manualPromotionMinutes === 0) return times;
    const manual = { ...times, manualMs: times.promotionMs + settings.manualPromotionMinutes * 60_000 };
    return settings.standbys > 0 ? manual : toReplica(manual);
  },
  data: (settings) => storageSpecOf(settings, primariesPerWrite(settings)),
  partitioning: (settings) => partitionedBy(settings, primariesPerWrite(settings)),
  reliability: (settings) =>
    standbyReliability(
      settings,
      "Estimate: two crashes per year, and one hour to restore without a standby.",
      commonSlas,
    ),
  rules: [...databaseRules, missingIndexRule, sizeLimitRule],
  caption: formatTopology,
  // biome-ignore format: a table
  products: [
    ...sqlProducts,
    d1,
    product("sqlite", "SQLite", { concurrency: 1, capacityPerSecond: 10_000, latencyMs: 0.1, writeWork: 5 },
      estimate("10,000 in-process reads/s. A single writer locks the file."), { isEmbedded: true }),
  ],
  fixedSizeProducts: ["cloudflare-d1"],
  // biome-ignore format: a table
  presets: [
    preset("postgresql-4-vcpu", "PostgreSQL, 4 vCPU",
      { productId: "postgresql", workload: "typical", cpusPerInstance: 4 }),
    preset("postgresql-8-vcpu", "PostgreSQL, 8 vCPU", { productId: "postgresql", workload: "typical" }),
    preset("postgresql-16-vcpu", "PostgreSQL, 16 vCPU",
      { productId: "postgresql", workload: "typical", cpusPerInstance: 16 }),
    preset("postgresql-8-vcpu-simple-reads", "PostgreSQL, 8 vCPU, simple reads",
      { productId: "postgresql", workload: "light" }),
    preset("mysql", "MySQL, 8 vCPU", { productId: "mysql" }),
    preset("amazon-rds-two-zones", "Amazon RDS, two zones",
      { productId: "postgresql", hosting: "rds", zones: 2, standbys: 1, replication: "synchronous-standby" },
      published("Amazon RDS Multi-AZ has a synchronous standby, and fails over in 60 to 120 s.", "vendor", "2024-01")),
    preset("mariadb", "MariaDB, 8 vCPU", { productId: "mariadb" }),
    preset("mariadb-galera-cluster-of-3", "MariaDB Galera cluster of 3",
      { productId: "mariadb", instances: 3, multiPrimary: true, fencing: "fenced", conflictRatio: 0.01, commitWaitMs: 1 },
      estimate("1% of writes conflict, and agreement within one zone adds 1 ms.")),
    preset("oracle-database", "Oracle Database, 16 cores", { productId: "oracle", cpusPerInstance: 16 }),
    preset("oracle-database-with-data-guard", "Oracle Database with Data Guard",
      { productId: "oracle", cpusPerInstance: 16, standbys: 1, commitWaitMs: 1 },
      estimate("1 ms to ship the log to the standby.")),
    preset("sql-server", "SQL Server, Always On, 8 cores",
      { productId: "sql-server", standbys: 1, commitWaitMs: 1, failureDetectionMs: 10_000, promotionMs: 10_000 },
      estimate("10 s to detect a failure and 10 s to promote the standby.")),
    preset("amazon-aurora", "Amazon Aurora, 8 vCPU",
      { productId: "postgresql", hosting: "aurora", zones: 2, standbys: 1, replication: "shared-storage" },
      published("Amazon Aurora fails over in under 60 s, often under 30 s.", "vendor", "2023-06")),
    preset("amazon-rds-one-zone", "Amazon RDS, one zone", { productId: "postgresql", hosting: "rds", zones: 1 }),
    preset("google-cloud-sql", "Google Cloud SQL, two zones",
      { productId: "postgresql", hosting: "cloud-sql", zones: 2, standbys: 1, commitWaitMs: 1 },
      estimate("A standby in a second zone adds 1 ms to each commit.")),
    preset("azure-sql-database", "Azure SQL Database, 8 vCPU",
      { productId: "sql-server", hosting: "azure-sql", zones: 2, standbys: 1, commitWaitMs: 1 },
      estimate("A standby in a second zone adds 1 ms to each commit.")),
    preset("google-cloud-spanner", "Google Cloud Spanner, 3 nodes",
      { managedService: "spanner", instances: 3, dispatch: "hash", isolation: "serializable", commitWaitMs: 10,
        promisedAvailability: 0.9999 },
      published("Cloud Spanner serves 22,500 reads/s or 3,500 writes/s per node in one region. The 4.4 ms read and 10 ms commit are estimates.", "vendor", "2026-12")),
    preset("cockroachdb", "CockroachDB, 3 nodes of 8 vCPU",
      { productId: "cockroachdb", instances: 3, multiPrimary: true, fencing: "fenced", conflictRatio: 0.01 },
      estimate("With the default replication factor of 3, all three nodes apply every write. 1% of writes conflict.")),
    preset("managed-distributed-sql", "Managed distributed SQL", distributedSql, likeCockroach),
    preset("serverless-distributed-sql", "Serverless distributed SQL", { ...distributedSql, billingMode: "serverless" }, likeCockroach),
    preset("sqlite", "SQLite, embedded", { productId: "sqlite" },
      estimate("10,000 in-process reads/s. A single writer locks the file.")),
    preset("postgresql-8-vcpu-indexed-reads-and-writes", "PostgreSQL, 8 vCPU, indexed reads and writes",
      { productId: "postgresql" }),
    preset("cloudflare-d1", "Cloudflare D1", { productId: d1.id, promisedAvailability: 0.999 }),
    preset("serverless-sql-database", "Serverless SQL database",
      { concurrency: 8, capacityPerSecond: 32_000, latencyMs: 1, writeWork: 5.7, promisedAvailability: 0.9995 },
      estimate("Estimates, not one vendor's numbers: 1 ms per indexed read, the price of 8 vCPUs, and a 99.95% SLA.")),
    preset("managed-sql-database", "Managed SQL database",
      { productId: "postgresql", standbys: 1, replication: "synchronous-standby", promisedAvailability: 0.9995 },
      estimate("Estimates, not one vendor's numbers: 8 vCPUs with a standby in a second zone, 32,000 indexed reads/s or 5,600 writes/s, and a 99.95% SLA.")),
  ],
});

function primariesPerWrite(settings: RelationalDatabaseSettings): number {
  return splitsRanges(settings) ? 3 : settings.multiPrimary ? settings.instances : 1;
}

/** Serves a read on one instance. A write runs on every primary that stores it and is then replicated. */
export function visit(context: VisitContext<RelationalDatabaseSettings>): Program {
  const { settings } = context;
  if (context.operation === "read") return serveRead(context);
  const downstreamSteps = [context.callsInOrder(), context.replicate(settings.replication === "synchronous")];
  const after =
    settings.commitWaitMs === 0
      ? context.sequence(...downstreamSteps)
      : context.sequence(context.pause(settings.commitWaitMs, 0), ...downstreamSteps);
  return context.serve(after, primariesPerWrite(settings), computeWriteCost(settings));
}

/** Reads with no usable index cost a full table scan. */
function serveRead(context: VisitContext<RelationalDatabaseSettings>): Program {
  const { scanRatio, scanWork } = context.settings;
  const scanFraction = Math.min(1, scanRatio + unindexedReadFraction(context.settings));
  return serveWithSlowFraction(context, scanFraction, scanWork, context.callsInOrder);
}

/** Returns the relative cost of a write, including index updates and 1 / (1 − c) attempts at conflict rate c. */
function computeWriteCost(settings: RelationalDatabaseSettings): number {
  const { writeWork, indexes, indexWork, isolation, conflictRatio } = settings;
  const rollsBack = isolation === "repeatable-read" || isolation === "serializable";
  const attempts = rollsBack ? 1 / (1 - conflictRatio) : 1;
  return (writeWork + (indexes + specializedIndexCost(settings)) * indexWork) * attempts;
}
