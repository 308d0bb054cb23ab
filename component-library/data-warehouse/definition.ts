import { formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import {
  bulkStoreCost,
  type ComponentCost,
  type MonthlyUsage,
  storageOf,
  useOf,
} from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { product } from "#src/core/component-api/deployment/product.ts";
import type { ServingSettings } from "#src/core/component-api/kind.ts";
import { manualRecovery, preset } from "#src/core/component-api/preset.ts";
import { serviceTimeMs, servingOf } from "#src/core/component-api/serving-settings.ts";
import { storageSpecOf } from "#src/core/component-api/storage-settings.ts";
import type { VisitContext } from "#src/core/component-api/visit-context.ts";
import { afterWrite, commonSlas, parallelReliability } from "#src/core/component-api/visit-programs.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import { formatBytes } from "#src/core/util/format.ts";
import { type DataWarehouseSettings, scanMs, settings } from "./settings.ts";

const bytesPerTerabyte = 1e12;

function cost({ scannedBytes }: DataWarehouseSettings, { reads, storedBytes }: MonthlyUsage): ComponentCost {
  return {
    uses: [
      useOf("warehouse-scan", scannedBytes === null ? null : (reads * scannedBytes) / bytesPerTerabyte),
      storageOf("object-storage", storedBytes),
    ],
    explanation: "Queries are billed by bytes scanned, and storage by size.",
  };
}

/** Adds the per-node scan time to the service time and latency. */
function addScanTime(config: DataWarehouseSettings): ServingSettings {
  const serving = servingOf(config);
  const ms = scanMs(config);
  if (ms === 0) return serving;
  const capacityPerSecond = (serving.concurrency / (serviceTimeMs(serving) + ms)) * 1000;
  return { ...serving, capacityPerSecond, latencyMs: serving.latencyMs + ms };
}

export default defineKind({
  id: "data-warehouse",
  title: "Data warehouse",
  category: "data",
  role: "store",
  tags: ["analytics", "high-memory"],
  summary: "Runs analytical queries by scanning columnar data on many nodes in parallel.",
  keywords: ["olap", "analytics", "lakehouse", "column store", "business intelligence"],
  settings,
  cost: bulkStoreCost(cost),
  serving: addScanTime,
  visit,
  data: (config) => storageSpecOf(config, 1, null),
  reliability: (config) =>
    parallelReliability(
      config,
      "Estimate: the 99.9% SLA of a managed warehouse, modeled as one-hour outages.",
      commonSlas,
    ),
  caption: ({ instances, scannedBytes }) =>
    joinClauses(formatUnits(instances, "node"), scannedBytes !== null && `${formatBytes(scannedBytes)}/query`),
  // A write is already a bulk load. Estimate: 10,000 rows double its work, or 5 µs per row for a 50 ms insert.
  work: { recordShare: 0.0001 },
  // biome-ignore format: a table
  products: [
    product("duckdb", "DuckDB", { billing: "machines", concurrency: 16, capacityPerSecond: 320, latencyMs: 50, writeWork: 1 },
      estimate("50 ms for a selective query or one batch insert."), { isEmbedded: true }),
  ],
  // biome-ignore format: a table
  presets: [
    preset("amazon-redshift", "Amazon Redshift, 4 nodes, 10 GB per query",
      { instances: 4, scannedBytes: 10_000_000_000, promisedAvailability: 0.999 },
      published("Amazon Redshift has a 99.9% SLA (public SLA list). Four nodes scan 10 GB per query at the default scan rate.", "secondary", "2023-01")),
    preset("bigquery", "BigQuery, on demand",
      { concurrency: 200, capacityPerSecond: 50, latencyMs: 4000, promisedAvailability: 0.9999 },
      published("BigQuery's query concurrency depends on free slots (202 queries in Google's example), and up to 1,000 more can queue. 4 s per query is an estimate.", "vendor", "2026-12")),
    preset("snowflake", "Snowflake, medium warehouse, 10 GB per query",
      { instances: 4, concurrency: 8, capacityPerSecond: 16, scannedBytes: 10_000_000_000,
        promisedAvailability: 0.999 },
      published("Snowflake's SLA is a query error rate below 1% for 99.9% of the time. The default MAX_CONCURRENCY_LEVEL is 8. 0.5 s per query is an estimate.", "vendor", "2022-06")),
    preset("clickhouse", "ClickHouse, 3 nodes, 1 GB per query",
      { productId: "clickhouse", billing: "machines",
        instances: 3, concurrency: 16, capacityPerSecond: 800, latencyMs: 20, scannedBytes: 1_000_000_000,
        scanBytesPerSecond: 4_000_000_000, mtbfHours: 4380, commonCauseShare: 0.1 },
      estimate("4 GB/s per node, with all cores scanning columns in parallel.")),
    preset("databricks-sql", "Databricks SQL, 8 nodes, 20 GB per query",
      { instances: 8, concurrency: 10, capacityPerSecond: 20, scannedBytes: 20_000_000_000,
        promisedAvailability: 0.9995 },
      published("Azure Databricks has a 99.95% SLA (public SLA list). Estimates: 10 concurrent queries per cluster, and 0.5 s per query plus the scan.", "secondary", "2023-01")),
    preset("azure-synapse", "Azure Synapse, 4 nodes, 10 GB per query",
      { instances: 4, concurrency: 32, capacityPerSecond: 64, scannedBytes: 10_000_000_000,
        promisedAvailability: 0.999 },
      published("Azure Synapse has a 99.9% SLA (public SLA list). Estimates: 32 concurrent queries, and 0.5 s per query plus the scan.", "secondary", "2023-01")),
    preset("amazon-athena", "Amazon Athena",
      { concurrency: 200, capacityPerSecond: 40, latencyMs: 5000, promisedAvailability: 0.999 },
      published("Amazon Athena allows 20 to 200 running or queued queries, depending on the region (public quota list). 5 s per query is an estimate.", "secondary", "2026")),
    preset("managed-warehouse", "Managed warehouse",
      { productId: "managed-warehouse",
        latencyMs: 1500, concurrency: 300, capacityPerSecond: 200, writeWork: 1, promisedAvailability: 0.999 },
      estimate("Estimates, not one vendor's numbers: 1,500 ms per request, an unknown quota, and a 99.9% SLA. A request is a dashboard query or one batch load. Set the bytes scanned to price queries.")),
    preset("real-time-olap", "Real-time OLAP (ClickHouse, Pinot), 3 nodes",
      { productId: "real-time-olap", billing: "machines",
        instances: 3, latencyMs: 50, concurrency: 16, capacityPerSecond: 320, writeWork: 1, ...manualRecovery },
      estimate("Estimate: each node takes 50 ms for a query that uses the sort key, or for one batch insert.")),
    preset("managed-real-time-olap", "Managed real-time OLAP",
      { productId: "managed-real-time-olap",
        latencyMs: 50, concurrency: 100, capacityPerSecond: 2000, writeWork: 1, promisedAvailability: 0.999 },
      estimate("Estimates, not one vendor's numbers: 50 ms per request, an unknown quota, and a 99.9% SLA. A request is an indexed query or one batch insert.")),
    preset("sql-cluster", "SQL cluster (Hive, Trino), 3 nodes",
      { productId: "sql-cluster", billing: "machines",
        instances: 3, latencyMs: 5000, concurrency: 20, capacityPerSecond: 4, writeWork: 0.2, ...manualRecovery },
      estimate("Estimate: each node runs 20 queries at 5 s each, and appends a batch in 1 s.")),
    preset("amazon-redshift-ra3", "Amazon Redshift, RA3 nodes",
      { hosting: "redshift", mtbfHours: 4380, commonCauseShare: 1 },
      estimate("The default speed, on provisioned nodes. A node failure stops the whole cluster, twice a year.")),
    preset("duckdb", "DuckDB, embedded", { productId: "duckdb", mtbfHours: 4380, commonCauseShare: 0.1 }),
  ],
});

/** If `scannedBytes` is set, a query runs on all nodes in parallel. A write goes to one node and is replicated. */
export function visit(context: VisitContext<DataWarehouseSettings>): Program {
  const { scannedBytes, instances, writeWork } = context.settings;
  if (context.operation === "read") return context.serve(context.callsInOrder(), scannedBytes === null ? 1 : instances);
  // The service time includes a table scan. Writes don't scan, so remove that fraction of the work.
  const withoutScanMs = serviceTimeMs(context.settings);
  const nonScanFraction = withoutScanMs / (withoutScanMs + scanMs(context.settings));
  return context.serve(afterWrite(context), 1, writeWork * nonScanFraction);
}
