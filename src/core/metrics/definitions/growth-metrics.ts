import type { DataReport } from "#src/core/results/data-report.ts";
import type { GrowthLimitReport, StoreGrowthReport } from "#src/core/results/data-store-report.ts";
import {
  formatBytes,
  formatCount,
  formatDays,
  formatNumber,
  formatPercent,
  formatRate,
} from "#src/core/util/format.ts";
import { growthLimitTitles } from "../text/data-text.ts";
import { findReportedNode } from "./element-lookup.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import { buildExplanation, exact, formatAmount, type MetricDefinition, type MetricUnit } from "./metric-definition.ts";
import { volumeFormulas } from "./volume-formulas.ts";

const noSize = "The record size isn't set.";

export const growthMetrics = {
  recordsPerDay: {
    title: "new records per day, including replicas",
    unit: "count",
    read: ({ recordsPerDay }) => recordsPerDay,
    formula:
      "records per day from the requirements × fraction of record-creating requests that write here. Each counts once, unless more writes are set to add a record. Without requirements: peak write rate / peak factor × 86,400 s.",
    substituted: ({ recordsPerDay }) => `${formatCount(recordsPerDay)} per day`,
  },
  recordBytes: {
    title: "record size",
    unit: "bytes",
    read: ({ recordBytes }) => recordBytes,
    formula: "The data store's setting, then the requirements, then the payload size of incoming calls",
    substituted: ({ recordBytes }) =>
      recordBytes === null ? "None of these sets a record size." : formatBytes(recordBytes),
  },
  bytesPerDay: {
    title: "new data per day",
    unit: "bytes",
    read: ({ bytesPerDay }) => bytesPerDay,
    formula: "new records per day × record size",
    substituted: ({ bytesPerDay, recordsPerDay, recordBytes }) =>
      bytesPerDay === null
        ? noSize
        : `${formatBytes(bytesPerDay)} = ${formatCount(recordsPerDay)} × ${formatBytes(recordBytes)}`,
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
    substituted: ({ bytesAtHorizon, bytesPerDay, retentionDays }) =>
      bytesAtHorizon === null
        ? noSize
        : `${formatBytes(bytesAtHorizon)} from ${formatBytes(bytesPerDay)}/day, ${retentionDays === null ? "retained indefinitely" : `retained for ${formatDays(retentionDays)}`}`,
  },
  diskBytes: {
    title: "total disk size",
    shortTitle: "Disk size",
    unit: "bytes",
    read: ({ diskBytes }) => diskBytes,
    formula: "disk size per instance × instances",
  },
} as const satisfies Readonly<Record<string, MetricDefinition<StoreGrowthReport>>>;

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
    substituted: ({ warnAfterDays, used }) => `${formatDays(warnAfterDays)} (current usage: ${formatPercent(used)})`,
  },
  fullAfterDays: {
    title: (limit) => `time to 100% ${resourceName(limit)} usage`,
    shortTitle: "Time to 100%",
    unit: "days",
    read: ({ fullAfterDays }) => fullAfterDays,
    formula: ({ resource }) => limitFormulas[resource],
    substituted: ({ fullAfterDays, used }) => `${formatDays(fullAfterDays)} (current usage: ${formatPercent(used)})`,
  },
} as const satisfies Readonly<Record<string, MetricDefinition<GrowthLimitReport>>>;

function explainStorageMetric<Row extends { readonly node: string }>(
  context: ExplanationContext,
  row: Row | undefined,
  metric: MetricDefinition<Row>,
): Explanation | null {
  const component = row === undefined ? null : findReportedNode(context, row.node);
  if (row === undefined || component === null) return null;
  const { growthPerYear, horizonDays } = context.report.data.growth;
  return buildExplanation(context, metric, {
    ...component,
    row,
    values: [
      { symbol: "g", meaning: "annual traffic growth", value: formatPercent(growthPerYear) },
      { symbol: "horizon", meaning: "planning horizon", value: formatDays(horizonDays) },
    ],
    settings: ["recordBytes", "newRecordRatio", "storedBytes", "diskBytes", "memoryBytes", "retentionDays"],
    exactness: exact(
      "Compound growth, integrated over the retention period",
      "Definition, assuming that traffic continues from this load",
    ),
  });
}

/** Returns null if the node stores no data or the metric doesn't apply. */
export function explainGrowth(
  context: ExplanationContext,
  id: string,
  name: keyof typeof growthMetrics,
): Explanation | null {
  const store = context.report.data.growth.stores.find(({ node }) => node === id);
  return name === "diskBytes" && store?.diskBytes === null
    ? null
    : explainStorageMetric(context, store, growthMetrics[name]);
}

/** Returns null if the resource lasts more than 100 years. */
export function explainGrowthLimit(
  context: ExplanationContext,
  id: string,
  resource: GrowthLimitReport["resource"],
  name: keyof typeof growthLimitMetrics,
): Explanation | null {
  const limit = context.report.data.growth.limits.find((entry) => entry.node === id && entry.resource === resource);
  return explainStorageMetric(context, limit, growthLimitMetrics[name]);
}

type Volume = NonNullable<DataReport["volume"]>;

/** Reuses a formula from the requirements estimates. */
const fromEstimates = (
  name: keyof ReturnType<typeof volumeFormulas>,
  unit: MetricUnit,
  read: (volume: Volume) => number,
) =>
  ({
    unit,
    read,
    formula: (_, { design }) => volumeFormulas(design.requirements)[name].formula,
    substituted: (volume, { design }) =>
      `${formatAmount(unit, read(volume))} = ${volumeFormulas(design.requirements)[name].substituted}`,
    values: (_, { design }) =>
      volumeFormulas(design.requirements)[name].inputs.map(({ meaning, text, isUsual }) => ({
        symbol: meaning,
        meaning: isUsual ? "default" : "set in the requirements",
        value: text,
      })),
  }) as const satisfies Partial<MetricDefinition<Volume>>;

/** Data volume metrics that depend only on the requirements, not on the diagram. */
export const volumeMetrics = {
  bytesPerDay: {
    title: "new data per day, before replication",
    ...fromEstimates("bytesPerDay", "bytes", ({ bytesPerDay }) => bytesPerDay),
  },
  ingestBitsPerSecond: {
    title: "average ingest bandwidth",
    ...fromEstimates("ingestBitsPerSecond", "bandwidth", ({ ingestBitsPerSecond }) => ingestBitsPerSecond),
  },
  writesPerSecond: {
    title: "new records per second",
    unit: "rate",
    read: ({ writesPerSecond }) => writesPerSecond,
    formula: "new records per day / 86,400 s",
    substituted: ({ writesPerSecond }, { design }) =>
      `${formatRate(writesPerSecond)} = ${formatCount(design.requirements.recordsPerDay)} / 86,400 s`,
  },
  copies: {
    title: "replication factor",
    unit: "number",
    read: ({ copies }) => copies,
    formula: "Set in the requirements, or 1 by default",
    substituted: ({ copies }, { design }) =>
      `${formatNumber(copies)} (${design.requirements.replicationFactor === undefined ? "default" : "set in the requirements"})`,
  },
  bytesAfterYear: {
    title: "storage after one year",
    unit: "bytes",
    read: ({ bytesAfterYear }) => bytesAfterYear,
    formula: "new data per day × min(retention, 365 days) × replication factor",
    substituted: ({ bytesAfterYear, bytesPerDay, retentionDays, copies }) =>
      `${formatBytes(bytesAfterYear)} = ${formatBytes(bytesPerDay)} × ${formatCount(Math.min(365, retentionDays ?? 365))} × ${formatNumber(copies)}`,
  },
  bytesKept: {
    title: ({ retentionDays }) => (retentionDays === null ? "storage after one year" : "total storage"),
    ...fromEstimates("bytesKept", "bytes", ({ bytesKept, bytesAfterYear }) => bytesKept ?? bytesAfterYear),
  },
} as const satisfies Readonly<Record<string, MetricDefinition<Volume>>>;

export function explainVolume(context: ExplanationContext, name: keyof typeof volumeMetrics): Explanation | null {
  const { volume } = context.report.data;
  if (volume === null) return null;
  return buildExplanation<Volume>(context, volumeMetrics[name], {
    row: volume,
    name: null,
    exactness: exact("Definition", "Design requirements"),
  });
}
