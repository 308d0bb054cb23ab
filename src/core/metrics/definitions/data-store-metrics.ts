import type { StoreReport } from "#src/core/results/data-store-report.ts";
import { formatCount, formatDurationMs, formatRate } from "#src/core/util/format.ts";
import { describePartitionBehavior } from "../text/data-text.ts";
import { findReportedNode } from "./element-lookup.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import { approximate, buildExplanation, exact, type MetricDefinition } from "./metric-definition.ts";

const fromSettings = exact("Definition", "Data store and replica settings");
const byQuorums = exact("Quorums and majorities", "Gifford 1979; Lamport 1998");
const byReplicationLag = approximate(
  "Replication lag of the most current replica",
  "Network and write latency distributions, with Poisson writes. A standby applies writes as fast as the primary",
);

const downtimeFormulas: Record<StoreReport["oneLost"]["remedy"], string> = {
  "others-answer": "The other replicas keep serving requests",
  failover: "failure detection time + promotion time, including any manual delay",
  restart: "MTTR, because there's no other replica",
};
const restoreSettings = ["backupEveryHours", "archiveEveryMinutes", "mttrMinutes"];

export const dataStoreMetrics = {
  copies: {
    title: "replication factor",
    unit: "count",
    read: ({ copies }) => copies,
    formula: "primary + standbys + replicas, or the configured replication factor",
    substituted: ({ copies }) => `${formatCount(copies)}, from the diagram and settings`,
  },
  "tolerates.writes": {
    title: "replica failures that writes tolerate",
    unit: "count",
    read: ({ tolerates }) => tolerates.writes,
    formula: "N − W, or the number of failover replicas",
    substituted: (store) =>
      `${formatCount(store.tolerates.writes)} of ${formatCount(store.copies)}: ${describePartitionBehavior(store)}`,
    exactness: byQuorums,
  },
  "tolerates.reads": {
    title: "replica failures that reads tolerate",
    unit: "count",
    read: ({ tolerates }) => tolerates.reads,
    formula: "N − R, or the number of other replicas that can serve reads",
    substituted: ({ tolerates, copies }) => `${formatCount(tolerates.reads)} of ${formatCount(copies)}`,
    exactness: byQuorums,
  },
  "oneLost.downMs": {
    title: "downtime if one replica fails",
    unit: "time",
    read: ({ oneLost }) => oneLost.downMs,
    formula: ({ oneLost }) => downtimeFormulas[oneLost.remedy],
  },
  "oneLost.lossMs": {
    title: "data loss window if one replica fails",
    unit: "time",
    read: ({ oneLost }) => oneLost.lossMs,
    formula: "p99 lag of the most current replica, or 0 with synchronous replication",
    substituted: ({ oneLost: { lossMs } }) =>
      lossMs === null ? "Replication lag grows without bound." : `Writes from the last ${formatDurationMs(lossMs)}`,
    exactness: byReplicationLag,
  },
  "oneLost.lostWrites": {
    title: "acknowledged writes lost if one replica fails",
    unit: "count",
    read: ({ oneLost }) => oneLost.lostWrites,
    formula: "write rate × data loss window",
    substituted: ({ oneLost: { lostWrites, lossMs } }) =>
      lostWrites === null || lossMs === null || lossMs === 0
        ? `${formatCount(lostWrites)} writes`
        : `${formatCount(lostWrites)} = ${formatRate((lostWrites / lossMs) * 1000)} × ${formatDurationMs(lossMs)}`,
    exactness: byReplicationLag,
  },
  "allLost.downMs": {
    title: "restore time if all replicas are lost",
    unit: "time",
    read: ({ allLost }) => allLost?.downMs ?? null,
    formula: "Mean time to repair (MTTR)",
    settings: restoreSettings,
  },
  "allLost.lossMs": {
    title: "data loss window if all replicas are lost",
    unit: "time",
    read: ({ allLost }) => allLost?.lossMs ?? null,
    formula: "The log archive interval if set, or else the backup interval",
    substituted: ({ allLost }) =>
      allLost === null || allLost.lossMs === null
        ? "No backup is set, so all data is lost."
        : `Writes from the last ${formatDurationMs(allLost.lossMs)} at most`,
    settings: restoreSettings,
  },
} as const satisfies Readonly<Record<string, MetricDefinition<StoreReport>>>;

export function explainDataStore(
  context: ExplanationContext,
  id: string,
  name: keyof typeof dataStoreMetrics,
): Explanation | null {
  const component = findReportedNode(context, id);
  const store = context.report.data.stores.find(({ node }) => node === id);
  if (store === undefined || component === null || (name.startsWith("allLost") && store.allLost === null)) return null;
  return buildExplanation<StoreReport>(context, dataStoreMetrics[name], {
    ...component,
    row: store,
    values: [{ symbol: "N", meaning: "replication factor", value: formatCount(store.copies) }],
    settings: [
      "standbys",
      "replication",
      "members",
      "replicas",
      "writeQuorum",
      "readQuorum",
      "failureDetectionMs",
      "promotionMs",
      "manualPromotionMinutes",
      "multiPrimary",
      "commitWaitMs",
    ],
    exactness: fromSettings,
  });
}
