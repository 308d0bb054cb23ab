import { approximation } from "#src/core/engine/model/accuracy.ts";
import type { StoreReport } from "#src/core/results/data-store-report.ts";
import { formatCount, formatDurationMs, formatRate } from "#src/core/util/format.ts";
import { metricsOf } from "./metric-definition.ts";

const byReplicationLag = approximation(
  "Replication lag of the most current replica",
  "Network and write latency distributions, with Poisson writes. A standby applies each write without queueing",
);

const downtimeFormulas: Record<StoreReport["oneLost"]["remedy"], string> = {
  "others-answer": "The other replicas keep serving requests",
  failover: "failure detection time + promotion time, including any manual delay",
  restart: "MTTR, because there's no other replica",
};

/** Replaces the effect of one instance's failure, which a managed service hides. */
export const managedText = "managed";

export const dataStoreMetrics = metricsOf<StoreReport>()({
  copies: {
    title: "replication factor",
    unit: "count",
    formula: "primary + standbys + replicas, or the configured replication factor",
  },
  "oneLost.downMs": {
    title: "downtime if one replica fails",
    unit: "time",
    read: ({ oneLost }) => oneLost.downMs,
    formula: ({ oneLost }) => downtimeFormulas[oneLost.remedy],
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
  },
  "allLost.lossMs": {
    title: "data loss window if all replicas are lost",
    unit: "time",
    read: ({ allLost }) => allLost?.lossMs ?? null,
    formula: "The log archive interval if set, or else the backup interval. Without a backup, all data is lost.",
  },
});
