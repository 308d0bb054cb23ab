import { autoscalingMetrics } from "#src/analysis/metrics/definitions/autoscaling-metrics.ts";
import { backlogMetrics } from "#src/analysis/metrics/definitions/backlog-metrics.ts";
import { cacheMetrics } from "#src/analysis/metrics/definitions/cache-metrics.ts";
import { dataStoreMetrics, managedText } from "#src/analysis/metrics/definitions/data-store-metrics.ts";
import { growthLimitMetrics, growthMetrics, volumeMetrics } from "#src/analysis/metrics/definitions/growth-metrics.ts";
import { recoveryMetrics } from "#src/analysis/metrics/definitions/recovery-metrics.ts";
import { replicaMetrics, staleReadMetric } from "#src/analysis/metrics/definitions/replication-metrics.ts";
import { shardingMetrics } from "#src/analysis/metrics/definitions/sharding-metrics.ts";
import { dataHeadline } from "#src/analysis/metrics/text/data-headline.ts";
import {
  describeFullRecovery,
  describePartitionBehavior,
  describeTolerance,
  growthLimitTitles,
  missingSettingTitles,
  recoveryStrategyTitles,
  splitBrainDescriptions,
  suggestRecoveryStrategy,
} from "#src/analysis/metrics/text/data-text.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName, nodeNames } from "#src/core/design/names.ts";
import type { BacklogReport, DataReport, QuorumReport, ReplicaReport } from "#src/core/results/data-report.ts";
import type { GrowthReport, RecoveryReport, StoreReport } from "#src/core/results/data-store-report.ts";
import { joinNonEmpty, unique } from "#src/core/util/collections.ts";
import { capitalize, formatCompactDuration, formatCount, formatDays, NO_VALUE } from "#src/core/util/format.ts";
import { type Blocks, type RichCell, strong, text } from "../document.ts";
import type { ReportContext } from "../report-context.ts";
import { mergeByNode, metricCells, nodeCell, type TableRow, titledTable } from "./data-table.ts";
import { placementTable } from "./placement-table.ts";
import { shardTable } from "./shard-table.ts";

type Context = Pick<ReportContext, "design" | "report">;

export function dataHeadlineText(design: Design, data: DataReport): Blocks {
  if (data.stores.length === 0) return [];
  const { summary, details, isWarning } = dataHeadline(design, data);
  return text(isWarning ? strong(`${summary}.`) : `${summary}.`, ...details.map((sentence) => ` ${sentence}`));
}

/** Shows where data lives, how stale it is, data loss on failure, and disaster recovery. */
export function durabilityTables({ design, report }: Context): Blocks {
  const { data } = report;
  const placement = placementTable(design, data);
  if (data.stores.length === 0) return placement;
  return [
    ...dataHeadlineText(design, data),
    ...placement,
    ...titledTable(
      "Failure behavior by data store",
      mergeByNode(data.stores).map((store) => failureRow(design, store)),
    ),
    ...titledTable(
      "Unflushed writes by cache",
      report.nodes.flatMap(({ id: node, cache }) => {
        if (!cache?.unstoredWrites || cache.storeLagMs == null) return [];
        const objectiveMs = design.requirements.recoveryPointObjectiveMs;
        const meetsRpo = objectiveMs === undefined ? null : cache.storeLagMs <= objectiveMs;
        const { cell } = metricCells(cacheMetrics, cache, { of: "cache", id: node });
        return {
          Cache: nodeCell(design, [node]),
          "Loss window": withObjective(cell("storeLagMs"), meetsRpo, "RPO"),
          "Writes lost": cell("unstoredWrites"),
        };
      }),
    ),
    ...titledTable(
      "Recovery from a region outage",
      data.recovery.map((recovery) => recoveryRow(design, recovery)),
    ),
  ];
}

function withObjective(cell: RichCell, meets: boolean | null, objective: "RTO" | "RPO"): RichCell {
  if (meets === null) return cell;
  const note = `${meets ? "meets" : "misses"} the ${objective}`;
  return { ...cell, tone: meets ? "info" : "missed", note, inlineNote: note };
}

type Store = StoreReport & { readonly nodes: readonly string[] };

function failureRow(design: Design, store: Store): TableRow {
  const { oneLost, allLost } = store;
  const { cell } = metricCells(dataStoreMetrics, store, { of: "store", id: store.node });
  const isManaged = store.partitionReason === "managed";
  const lostWrites = cell("oneLost.lostWrites", { text: formatLostWrites(oneLost.lostWrites) });
  const recovery = capitalize(describeFullRecovery(oneLost));
  const notes = [
    describeTolerance(store),
    describePartitionBehavior(store),
    store.splitBrain && splitBrainDescriptions[store.splitBrain],
    recovery && `${recovery}.`,
  ];
  return {
    "Data store": nodeCell(design, store.nodes, joinNonEmpty(notes, " ")),
    "One fails: downtime": isManaged ? managedText : withObjective(cell("oneLost.downMs"), oneLost.meetsTime, "RTO"),
    "One fails: lost writes": isManaged ? managedText : withObjective(lostWrites, oneLost.meetsLoss, "RPO"),
    "All fail: downtime": allLost ? withObjective(cell("allLost.downMs"), allLost.meetsTime, "RTO") : NO_VALUE,
    "All fail: data loss": allLost
      ? withObjective(cell("allLost.lossMs", allLost.lossMs === null ? { text: "all" } : {}), allLost.meetsLoss, "RPO")
      : NO_VALUE,
  };
}

function formatLostWrites(count: number | null): string {
  if (count === null) return "unbounded";
  return count > 0 && count < 1 ? "< 1" : formatCount(Math.round(count));
}

function recoveryRow(design: Design, recovery: RecoveryReport): TableRow {
  const { region, strategy } = recovery;
  const { cell } = metricCells(recoveryMetrics, recovery, { of: "recovery", id: region });
  const rangeCell = (name: "downMs" | "lossMs", unknown: string): RichCell => {
    const range = recovery[name];
    if (range === null) return { text: unknown };
    const ends = [range.least, range.most].map((ms) => formatCompactDuration(ms, { digits: 2 }));
    return cell(`${name}.most`, { text: unique(ends).join(" to ") });
  };
  const note = [
    strategy === "none"
      ? "No backup or second region is configured"
      : `${recoveryStrategyTitles[strategy]} (${recovery.isStated ? "configured" : "inferred"})`,
    suggestRecoveryStrategy(recovery) ?? [],
  ]
    .flat()
    .join(". ");
  return {
    "Failed region": region === null ? { text: "Single region", note } : nodeCell(design, [region], note),
    "Recovery time": withObjective(rangeCell("downMs", "unknown"), recovery.meetsTime, "RTO"),
    "Data loss": withObjective(
      rangeCell("lossMs", strategy === "none" ? "all" : "unbounded"),
      recovery.meetsLoss,
      "RPO",
    ),
  };
}

/** Shows how data stores are replicated and sharded. */
export function distributionTables({ design, report: { data } }: Context): Blocks {
  return [
    ...titledTable(
      "Replication lag and stale reads by replica",
      mergeByNode(data.replicas, "primary", "edge").map((replica) => {
        const { cell } = metricCells(replicaMetrics, replica, { of: "copy", id: replica.edge });
        const primary = replica.nodes.length === 1 ? ` of ${nodeName(design, replica.primary)}` : "";
        return {
          Replica: nodeCell(
            design,
            replica.nodes,
            `${replica.mode === "synchronous" ? "Sync" : "Async"} replica${primary}`,
          ),
          "Mean lag": cell("lag.mean"),
          "p99 lag": cell("lag.p99"),
          ...staleReadColumns(replica, replica.edge),
        };
      }),
    ),
    ...titledTable(
      "Quorums and stale reads",
      data.quorums.map((quorum) => {
        const { node, replicas, writeQuorum, readQuorum, overlaps } = quorum;
        const note = `N ${replicas}, W ${writeQuorum}, R ${readQuorum}: W + R ${overlaps ? ">" : "≤"} N`;
        return { "Data store": nodeCell(design, [node], note), ...staleReadColumns(quorum, node) };
      }),
    ),
    ...titledTable(
      "Sharding by component",
      data.sharding
        .filter(({ isFullyReplicated }) => !isFullyReplicated)
        .map((sharding) => {
          const { node, hottest, hottestOverMean, placement } = sharding;
          const { cell, columns } = metricCells(shardingMetrics, sharding, { of: "sharding", id: node });
          const note = hottest !== null && hottestOverMean > 1.005 ? `Busiest: ${nodeName(design, hottest)}` : "";
          return {
            Component: nodeCell(design, [node], note),
            ...columns("shards", "hottestUtilization", "hottestOverMean"),
            "Moved: hash ring": placement === "modulo" ? "" : cell("movedBySlots"),
            "Moved: modulo": placement === "slots" ? "" : cell("movedByModulo"),
          };
        }),
      "Moved is the percentage of keys that move if you add a shard.",
    ),
    ...titledTable(
      "Scatter-gather reads",
      data.sharding
        .filter(({ scattered }) => scattered !== null)
        .map((sharding) => {
          const { cell } = metricCells(shardingMetrics, sharding, { of: "sharding", id: sharding.node });
          return {
            Component: nodeCell(design, [sharding.node]),
            Reads: cell("scattered.shareOfReads"),
            "Shards per read": cell("scattered.shardsAsked"),
            "Extra calls": cell("scattered.extraPerSecond"),
            "p99 of one": cell("scattered.oneP99Ms"),
            "p99 of all": cell("scattered.slowestP99Ms"),
          };
        }),
    ),
    ...data.sharding.flatMap((sharding) => shardTable(design, sharding)),
  ];
}

/** Returns the probability of a stale read 1, 10, and 100 ms after a write. */
function staleReadColumns(row: ReplicaReport | QuorumReport, id: string): TableRow {
  const columns = [1, 10, 100].map((afterMs) =>
    metricCells({ probability: staleReadMetric(afterMs) }, row, { of: "stale-read", id, afterMs }).columns(
      "probability",
    ),
  );
  return Object.assign({}, ...columns);
}

function backlogRow(design: Design, id: string, backlog: BacklogReport): TableRow {
  const { cell } = metricCells(backlogMetrics, backlog, { of: "backlog", id });
  return {
    Consumer: nodeCell(design, [id], `Reads from ${nodeNames(design, backlog.brokers).join(", ")}`),
    Growth: cell("growthPerSecond"),
    "Dead letters": cell("deadLettersPerSecond"),
    "Time to loss": cell("losesAfterMs"),
    "Time to loss if stopped": cell("losesAfterOutageMs"),
    "Idle instances": backlog.idleInstances > 0 ? cell("idleInstances") : "",
  };
}

/** Shows how consumers and autoscaled components cope with a backlog, and how much data the requirements imply. */
export function flowTables({ design, report: { nodes, data } }: Context): Blocks {
  const consumers = nodes.flatMap(({ id, backlog }) => (backlog ? [backlogRow(design, id, backlog)] : []));
  const volume = data.volume && metricCells(volumeMetrics, data.volume, { of: "volume" });
  return [
    ...titledTable("Backlog by consumer", consumers),
    ...titledTable(
      "Autoscaling by component",
      data.autoscaling.map((scaling) => {
        const { node, minInstances, maxInstances } = scaling;
        const { cell, columns } = metricCells(autoscalingMetrics, scaling, { of: "autoscaling", id: node });
        return {
          Component: nodeCell(design, [node], `${formatCount(minInstances)} to ${formatCount(maxInstances)} instances`),
          ...columns("instances", "reactionMs"),
          "Backlog at 2× load": cell("backlog"),
          "Time to drain": cell("drainMs"),
        };
      }),
    ),
    ...titledTable(
      "Data volume from the requirements",
      volume === null
        ? []
        : [
            {
              "Per day": volume.cell("bytesPerDay"),
              "Ingest bandwidth": volume.cell("ingestBitsPerSecond"),
              [data.volume?.retentionDays === null ? "Stored after one year" : "Stored"]: volume.cell("bytesKept"),
            },
          ],
    ),
  ];
}

export function storageGrowthTable(design: Design, { stores, horizonDays }: GrowthReport): Blocks {
  return titledTable(
    "Storage growth",
    mergeByNode(stores).map((store) => {
      const { cell, columns } = metricCells(growthMetrics, store, { of: "growth", id: store.node });
      return {
        "Data store": nodeCell(design, store.nodes),
        ...columns("bytesPerDay"),
        [`Size after ${formatDays(horizonDays)}`]: cell("bytesAtHorizon"),
        ...columns("diskBytes"),
        "Missing inputs": store.missing.map((name) => missingSettingTitles[name]).join(", "),
      };
    }),
  );
}

export function resourceLimitTable(design: Design, { limits, horizonDays }: GrowthReport): Blocks {
  return titledTable(
    "Resource limits, earliest first",
    mergeByNode(limits).map((limit) => {
      const { node, resource, fullAfterDays } = limit;
      const { cell, columns } = metricCells(growthLimitMetrics, limit, { of: "limit", id: node, resource });
      const isSoon = fullAfterDays !== null && fullAfterDays <= horizonDays;
      return {
        Resource: nodeCell(design, limit.nodes, growthLimitTitles[resource]),
        ...columns("used", "warnAfterDays"),
        "Time to 100%": cell("fullAfterDays", { tone: isSoon ? "missed" : "info" }),
      };
    }),
  );
}
