import { recoveryStrategies } from "#src/core/engine/sizing/recovery-strategies.ts";
import type {
  GrowthLimitReport,
  RecoveryReport,
  RecoveryStrategy,
  SplitBrainReason,
  StoreGrowthReport,
  StoreReport,
} from "#src/core/results/data-store-report.ts";
import { formatCount, formatDurationMs } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";

export const recoveryStrategyTitles: Readonly<Record<RecoveryStrategy, string>> = {
  none: "No recovery",
  "backup-and-restore": "Backup and restore",
  "pilot-light": "Pilot light",
  "warm-standby": "Warm standby",
  "active-active": "Active-active",
};

/**
 * Suggests a strategy that meets the objectives, or a cheaper one if the design sets a strategy that already meets
 * them. Returns null if the current strategy is best.
 */
export function suggestRecoveryStrategy(recovery: RecoveryReport): string | null {
  const { cheapestEnough, costClass, isStated, meetsTime, meetsLoss } = recovery;
  if (cheapestEnough === null) return null;
  const other = recoveryStrategies[cheapestEnough].costClass;
  const isMissed = meetsTime === false || meetsLoss === false;
  if (isMissed ? other <= costClass : !isStated || other >= costClass) return null;
  const title = recoveryStrategyTitles[cheapestEnough];
  return isMissed
    ? `${title} can meet the RTO and RPO, but costs more`
    : `${title} can also meet the RTO and RPO, and costs less`;
}

export const growthLimitTitles: Readonly<Record<GrowthLimitReport["resource"], string>> = {
  disk: "Disk",
  memory: "Memory",
  shard: "Shard",
  capacity: "Capacity",
};

export const missingSettingTitles: Readonly<Record<StoreGrowthReport["missing"][number], string>> = {
  recordBytes: "record size",
  diskBytes: "disk size per instance",
};

/** Says how many replicas can fail. Empty if the store has one copy, or if only its provider knows. */
export function describeTolerance({ copies, tolerates: { writes, reads } }: StoreReport): string {
  if (copies === 1 || writes === null || reads === null) return "";
  const failures = formatQuantity(writes, "replica failure");
  return `Tolerates ${failures}${writes === reads ? "" : ` for writes, and ${formatCount(reads)} for reads`}.`;
}

/** Says which side of the CAP theorem a replicated store takes. Empty if it has one copy, or if that isn't known. */
export function describePartitionBehavior({ copies, underPartition }: StoreReport): string {
  if (copies === 1 || underPartition === null) return "";
  return `Stays ${underPartition === "consistent" ? "consistent (CP)" : "available (AP)"} in a network partition.`;
}

export const splitBrainDescriptions: Readonly<Record<SplitBrainReason, string>> = {
  "weak-writes":
    "The write quorum is half the replicas or fewer, so both sides of a partition can accept conflicting writes.",
  "even-members":
    "An even number of members tolerates no more failures than one fewer, and an even split stops both sides.",
  "several-primaries": "Multiple primaries accept writes, and an isolated primary isn't fenced.",
  "unfenced-failover": "The old primary isn't fenced after a failover and can keep accepting writes.",
};

/** Describes how long a data store takes to recover fully after downtime. Empty if that meets the RTO. */
export function describeFullRecovery({ recoveryMs }: StoreReport["oneLost"]): string {
  if (recoveryMs === undefined) return "";
  return recoveryMs === null
    ? "unable to recover without intervention"
    : `fully recovered after ${formatDurationMs(recoveryMs)}`;
}
