import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { growthLimitMetrics, growthMetrics } from "#src/core/metrics/definitions/growth-metrics.ts";
import { buildMetricTable } from "#src/core/metrics/definitions/metric-definition.ts";
import { shardingMetrics } from "#src/core/metrics/definitions/sharding-metrics.ts";
import { formatShardTable, shardTable } from "#src/core/metrics/shard-table.ts";
import { dataHeadline } from "#src/core/metrics/text/data-headline.ts";
import {
  consistencyTitles,
  describeFullRecovery,
  describePartitionBehavior,
  describeStaleSource,
  growthLimitTitles,
  missingSettingTitles,
  recoveryStrategyTitles,
  suggestRecoveryStrategy,
} from "#src/core/metrics/text/data-text.ts";
import { findUnflushedWrites } from "#src/core/metrics/unflushed-writes.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { RecoveryReport, ShardingReport, StoreReport } from "#src/core/results/data-store-report.ts";
import { formatCount, formatDays, formatDurationMs, formatPercent, formatRateOf } from "#src/core/util/format.ts";
import { groupSimilarRows } from "#src/core/util/group-similar-rows.ts";
import { type Blocks, heading, table, text } from "../document.ts";
import { formatNameList } from "../group-identical-nodes.ts";
import type { ReportContext } from "../report-context.ts";

/**
 * Shows read consistency, data loss on failure, disaster recovery, and storage growth. Empty if the design has no data
 * store.
 */
export function dataSection({ design, report }: Pick<ReportContext, "design" | "report">): Blocks {
  const { data } = report;
  if (data.stores.length === 0) return [];
  const { summary, details } = dataHeadline(design, data);
  return [
    heading(2, "Data"),
    ...text([`${summary}.`, ...details].join(" ")),
    ...consistencyTable(design, data.journeys),
    ...dataLossTable(design, data.stores),
    ...cacheLossTable(design, report),
    ...recoveryTable(design, data.recovery),
    ...growthTable(design, data.growth),
    ...storageLimitTable(design, data.growth),
  ];
}

/** Shows each data store's behavior in a network partition, and how evenly load is spread across shards. */
export function dataAppendix({ design, report: { data } }: Pick<ReportContext, "design" | "report">): Blocks {
  if (data.stores.length === 0) return [];
  const perShard = data.sharding.flatMap((each) => shardTable(design, each) ?? []);
  return [
    ...partitionTable(design, data.stores),
    ...shardingTable(design, data.sharding),
    ...perShard.flatMap((shards) => [...text(`${shards.caption}:`), ...table(...formatShardTable(shards))]),
  ];
}

const formatGroupLabel = (design: Design, rows: readonly { readonly node: string }[]) =>
  `${formatNameList(rows.map(({ node }) => nodeName(design, node)))}${rows.length > 1 ? " (each)" : ""}`;

/** Merges rows that differ only in their node. */
const mergeIdenticalRows = <Row extends { readonly node: string }>(rows: readonly Row[]) =>
  groupSimilarRows(rows, ["node"]).map(({ row, all }) => ({ ...row, all }));

function metricTable<Row>(...[rows, ...columns]: Parameters<typeof buildMetricTable<Row>>): Blocks {
  return table(...buildMetricTable(rows, ...columns));
}

function consistencyTable(design: Design, journeys: AnalysisReport["data"]["journeys"]): Blocks {
  return table(
    ["Journey", "Required consistency", "Actual consistency", "Cause"],
    journeys.map((journey) => [
      journeyName(design, journey.id),
      consistencyTitles[journey.consistency],
      consistencyTitles[journey.offered],
      journey.sources.length === 0
        ? "no stale reads on any path"
        : groupSimilarRows(journey.sources, ["node"])
            .map(
              ({ row, all }) =>
                `${describeStaleSource(design, row)}${all.length > 1 ? " (and similar components)" : ""}`,
            )
            .join("; "),
    ]),
  );
}

function partitionTable(design: Design, stores: readonly StoreReport[]): Blocks {
  return table(
    ["Data store", "In a network partition", "Replica failures tolerated"],
    groupSimilarRows(stores, ["node"]).map(({ row, all }) => [
      formatGroupLabel(design, all),
      `${row.underPartition}: ${describePartitionBehavior(row)}`,
      `${formatCount(row.tolerates.writes)} for writes, ${formatCount(row.tolerates.reads)} for reads`,
    ]),
  );
}

function dataLossTable(design: Design, stores: readonly StoreReport[]): Blocks {
  return table(
    ["Data store", "One replica fails", "All replicas fail"],
    groupSimilarRows(stores, ["node"]).map(({ row, all }) => {
      const { oneLost, allLost } = row;
      const lost =
        oneLost.lostWrites === null
          ? "an unbounded number of writes"
          : `${formatCount(Math.ceil(oneLost.lostWrites))} writes`;
      return [
        formatGroupLabel(design, all),
        [`down for ${formatDurationMs(oneLost.downMs)}`, describeFullRecovery(oneLost), `loses ${lost}`]
          .filter(Boolean)
          .join(", "),
        allLost === null
          ? "–"
          : `down for ${formatDurationMs(allLost.downMs)}, ${allLost.lossMs === null ? "no backup configured" : `loses the last ${formatDurationMs(allLost.lossMs)} of writes`}`,
      ];
    }),
  );
}

function cacheLossTable(design: Design, report: AnalysisReport): Blocks {
  return table(
    ["Crashed cache", "Data loss window", "Lost writes"],
    findUnflushedWrites(design, report).map(({ node, windowMs, writes, meetsRpo }) => [
      nodeName(design, node),
      `${formatDurationMs(windowMs)}${formatObjectiveStatus(meetsRpo)}`,
      formatCount(Math.ceil(writes)),
    ]),
  );
}

const formatObjectiveStatus = (meets: boolean | null) =>
  meets === null ? "" : meets ? " (meets objective)" : " (misses objective)";

function recoveryTable(design: Design, regions: readonly RecoveryReport[]): Blocks {
  const range = (time: RecoveryReport["downMs"], unknown: string) => {
    if (time === null) return unknown;
    const max = formatDurationMs(time.most);
    return time.least === time.most ? max : `${formatDurationMs(time.least)} to ${max}`;
  };
  return table(
    ["Failed region", "Recovery strategy", "Recovery time", "Data loss window", "Alternative strategy"],
    regions.map((row) => [
      row.region === null ? "single region" : nodeName(design, row.region),
      recoveryStrategyTitles[row.strategy],
      `${range(row.downMs, "unknown")}${formatObjectiveStatus(row.meetsTime)}`,
      `${range(row.lossMs, row.strategy === "none" ? "all data" : "unbounded")}${formatObjectiveStatus(row.meetsLoss)}`,
      suggestRecoveryStrategy(row) ?? "",
    ]),
  );
}

function growthTable(design: Design, { stores, horizonDays }: AnalysisReport["data"]["growth"]): Blocks {
  const { bytesPerDay, bytesAtHorizon, diskBytes } = growthMetrics;
  return metricTable(
    mergeIdenticalRows(stores),
    [["Data store", ({ all }) => formatGroupLabel(design, all)]],
    [bytesPerDay, { ...bytesAtHorizon, shortTitle: `Size after ${formatDays(horizonDays)}` }, diskBytes],
    [["Missing inputs", ({ missing }) => missing.map((name) => missingSettingTitles[name]).join(", ")]],
  );
}

function storageLimitTable(design: Design, { limits }: AnalysisReport["data"]["growth"]): Blocks {
  return metricTable(
    mergeIdenticalRows(limits),
    [
      ["Limited resource", ({ resource }) => growthLimitTitles[resource]],
      ["Component", ({ all }) => formatGroupLabel(design, all)],
    ],
    [growthLimitMetrics.used, growthLimitMetrics.warnAfterDays, growthLimitMetrics.fullAfterDays],
  );
}

function shardingTable(design: Design, shardings: readonly ShardingReport[]): Blocks {
  const { shards, hottestUtilization, hottestOverMean } = shardingMetrics;
  return metricTable(
    shardings,
    [["Component", ({ node }) => nodeName(design, node)]],
    [shards, hottestUtilization, hottestOverMean],
    [
      ["Keys moved by adding a shard", formatMovedKeys],
      [
        "Scatter-gather reads",
        ({ scattered }) =>
          scattered === null
            ? "none"
            : `${formatPercent(scattered.shareOfReads)} of reads, adding ${formatRateOf(scattered.extraPerSecond, "calls")}`,
      ],
    ],
  );
}

function formatMovedKeys({ placement, movedByModulo, movedBySlots }: ShardingReport): string {
  if (placement === "modulo") return formatPercent(movedByModulo);
  if (placement === "slots") return formatPercent(movedBySlots);
  return `${formatPercent(movedBySlots)} with consistent hashing, ${formatPercent(movedByModulo)} with modulo hashing`;
}
