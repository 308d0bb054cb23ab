import type { DataReport } from "#src/core/results/data-report.ts";
import type { GrowthLimitReport, StoreGrowthReport } from "#src/core/results/data-store-report.ts";
import { growthLimitTitles } from "../text/data-text.ts";
import { exact, type MetricDefinitions } from "./metric-definition.ts";

const compoundGrowth = exact(
  "Compound growth, integrated over the retention period",
  "Definition, assuming that traffic continues from this load",
);

export const growthMetrics = {
  recordsPerDay: {
    title: "new records per day, including replicas",
    unit: "count",
    read: ({ recordsPerDay }) => recordsPerDay,
    formula:
      "records per day from the requirements × fraction of record-creating requests that write here. Each counts once, unless more writes are set to add a record. Without requirements: peak write rate / peak factor × 86,400 s.",
  },
  recordBytes: {
    title: "record size",
    unit: "bytes",
    read: ({ recordBytes }) => recordBytes,
    formula: "The data store's setting, then the requirements, then the payload size of incoming calls",
  },
  bytesPerDay: {
    title: "new data per day",
    unit: "bytes",
    read: ({ bytesPerDay }) => bytesPerDay,
    formula: "new records per day × record size",
  },
  storedBytes: {
    title: "current data size",
    unit: "bytes",
    read: ({ storedBytes }) => storedBytes,
    formula: "configured size × replication factor, or 0 if no size is set",
  },
  bytesAtHorizon: {
    title: "data size at the planning horizon",
    unit: "bytes",
    read: ({ bytesAtHorizon }) => bytesAtHorizon,
    formula: "current size + new data − deleted data",
    exactness: compoundGrowth,
  },
  diskBytes: {
    title: "total disk size",
    shortTitle: "Disk size",
    unit: "bytes",
    read: ({ diskBytes }) => diskBytes,
    formula: "disk size per instance × instances",
  },
} satisfies MetricDefinitions<StoreGrowthReport>;

const limitFormulas: Record<GrowthLimitReport["resource"], string> = {
  disk: "The first day that the data size reaches the total disk size",
  memory: "The first day that the working set reaches the memory size",
  shard: "The first day that the data size reaches shards × planned shard size",
  capacity: "365 days × ln(saturation load / current load) / ln(1 + annual growth)",
};
const resourceName = ({ resource }: GrowthLimitReport): string => growthLimitTitles[resource].toLowerCase();

/** Metrics for when a node runs out of a resource. */
export const growthLimitMetrics = {
  used: {
    title: (limit) => `current ${resourceName(limit)} usage`,
    shortTitle: "Usage",
    unit: "utilization",
    read: ({ used }) => used,
    formula: ({ resource }) =>
      resource === "capacity" ? "current load / saturation load" : "current data size / available space",
  },
  warnAfterDays: {
    title: (limit) => `time to 80% ${resourceName(limit)} usage`,
    shortTitle: "Time to 80%",
    unit: "days",
    read: ({ warnAfterDays }) => warnAfterDays,
    formula: ({ resource }) => `${limitFormulas[resource]}, using 80% of the limit`,
    exactness: compoundGrowth,
  },
  fullAfterDays: {
    title: (limit) => `time to 100% ${resourceName(limit)} usage`,
    shortTitle: "Time to 100%",
    unit: "days",
    read: ({ fullAfterDays }) => fullAfterDays,
    formula: ({ resource }) => limitFormulas[resource],
    exactness: compoundGrowth,
  },
} satisfies MetricDefinitions<GrowthLimitReport>;

type Volume = NonNullable<DataReport["volume"]>;

/** Data volume metrics that depend only on the requirements, not on the diagram. */
export const volumeMetrics = {
  bytesPerDay: {
    title: "new data per day, before replication",
    unit: "bytes",
    read: ({ bytesPerDay }) => bytesPerDay,
    formula: "new records per day × record size",
  },
  ingestBitsPerSecond: {
    title: "average ingest bandwidth",
    unit: "bandwidth",
    read: ({ ingestBitsPerSecond }) => ingestBitsPerSecond,
    formula: "new records per day / 86,400 s × record size × 8 bits",
  },
  writesPerSecond: {
    title: "new records per second",
    unit: "rate",
    read: ({ writesPerSecond }) => writesPerSecond,
    formula: "new records per day / 86,400 s",
  },
  copies: {
    title: "replication factor",
    unit: "number",
    read: ({ copies }) => copies,
    formula: "Set in the requirements, or 1 by default",
  },
  bytesAfterYear: {
    title: "storage after one year",
    unit: "bytes",
    read: ({ bytesAfterYear }) => bytesAfterYear,
    formula: "new data per day × min(retention, 365 days) × replication factor",
  },
  bytesKept: {
    title: ({ retentionDays }) => (retentionDays === null ? "storage after one year" : "total storage"),
    unit: "bytes",
    read: ({ bytesKept, bytesAfterYear }) => bytesKept ?? bytesAfterYear,
    formula: "new data per day × retention × replication factor. The default retention is one year.",
  },
} satisfies MetricDefinitions<Volume>;
