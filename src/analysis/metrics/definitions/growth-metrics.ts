import { exact } from "#src/core/engine/model/accuracy.ts";
import type { DataReport } from "#src/core/results/data-report.ts";
import type { GrowthLimitReport, StoreGrowthReport } from "#src/core/results/data-store-report.ts";
import { growthLimitTitles } from "../text/data-text.ts";
import { metricsOf } from "./metric-definition.ts";

const compoundGrowth = exact(
  "Compound growth, integrated over the retention period",
  "Definition, assuming that traffic continues from this load",
);

export const growthMetrics = metricsOf<StoreGrowthReport>()({
  bytesPerDay: {
    title: "new data per day",
    unit: "bytes",
    formula:
      "new records per day × record size, including replicas. Records come from the requirements, or else from the mean write rate. The size is the entity's, then the data store's setting, then the requirements, then the payload size of incoming calls.",
  },
  bytesAtHorizon: {
    title: "data size at the planning horizon",
    unit: "bytes",
    formula: "current size + new data − deleted data",
    exactness: compoundGrowth,
  },
  diskBytes: {
    title: "total disk size",
    shortTitle: "Disk size",
    unit: "bytes",
    formula: "disk size per instance × instances",
  },
});

const limitFormulas: Record<GrowthLimitReport["resource"], string> = {
  disk: "The first day that the data size reaches the total disk size",
  memory: "The first day that the working set reaches the memory size",
  shard: "The first day that the data size reaches shards × planned shard size",
  capacity: "365 days × ln(capacity / demand) / ln(1 + annual growth)",
};
const resourceName = ({ resource }: GrowthLimitReport): string => growthLimitTitles[resource].toLowerCase();

/** Metrics for when a node runs out of a resource. */
export const growthLimitMetrics = metricsOf<GrowthLimitReport>()({
  used: {
    title: (limit) => `current ${resourceName(limit)} usage`,
    shortTitle: "Usage",
    unit: "utilization",
    formula: ({ resource }) => (resource === "capacity" ? "demand / capacity" : "current data size / available space"),
  },
  warnAfterDays: {
    title: (limit) => `time to 80% ${resourceName(limit)} usage`,
    shortTitle: "Time to 80%",
    unit: "days",
    formula: ({ resource }) => `${limitFormulas[resource]}, using 80% of the limit`,
    exactness: compoundGrowth,
  },
  fullAfterDays: {
    title: (limit) => `time to 100% ${resourceName(limit)} usage`,
    shortTitle: "Time to 100%",
    unit: "days",
    formula: ({ resource }) => limitFormulas[resource],
    exactness: compoundGrowth,
  },
});

type Volume = NonNullable<DataReport["volume"]>;

/** Data volume metrics that depend only on the requirements, not on the diagram. */
export const volumeMetrics = metricsOf<Volume>()({
  bytesPerDay: {
    title: "new data per day, before replication",
    unit: "bytes",
    formula: "new records per day × record size",
  },
  ingestBitsPerSecond: {
    title: "average ingest bandwidth",
    unit: "bandwidth",
    formula: "new records per day / 86,400 s × record size × 8 bits",
  },
  bytesKept: {
    title: ({ retentionDays }) => (retentionDays === null ? "storage after one year" : "total storage"),
    unit: "bytes",
    read: ({ bytesKept, bytesAfterYear }) => bytesKept ?? bytesAfterYear,
    formula: "new data per day × retention × replication factor. The default retention is one year.",
  },
});
