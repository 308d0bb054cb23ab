import type { CompiledDesign } from "#src/core/compile/compile-design.ts";
import { isSyncReplication } from "#src/core/compile/resolve/batches.ts";
import { instancesPerShardOf } from "#src/core/compile/resolve/replica-sets.ts";
import { sharesStorage } from "#src/core/compile/resolve/replica-topology.ts";
import { outgoingEdges, type ResolvedNode } from "#src/core/compile/resolve/resolved-design.ts";
import { internalNetworkMs } from "#src/core/compile/resolve/zone-placement.ts";
import type { StorageSpec } from "#src/core/component-api/kind.ts";
import type { Requirements } from "#src/core/design/document.ts";
import { quantile } from "#src/core/engine/latency/quantile.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { quorumsOverlap } from "#src/core/engine/replication/quorum-overlap.ts";
import { replicationLagDistribution } from "#src/core/engine/replication/replication-lag.ts";
import { majority } from "#src/core/engine/sizing/availability-estimates.ts";
import type { ReplicaReport } from "#src/core/results/data-report.ts";
import type { FailureOutcomeReport, StoreReport } from "#src/core/results/data-store-report.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { hourMs, minuteMs } from "#src/core/util/time-units.ts";
import type { OperationRates } from "../operation-rates.ts";
import { residenceDistribution } from "../residence-distribution.ts";
import { stationResultOf } from "../solved-design.ts";

/** Reports the failure behavior of each data store and quorum-based node. */
export function storeReports(
  compiled: CompiledDesign,
  solution: Solution,
  replicas: readonly ReplicaReport[],
  rates: OperationRates,
): readonly StoreReport[] {
  // The RTO and RPO don't apply to a data store that no journey waits for, such as backup storage.
  const waitedFor = new Set(solution.journeys.flatMap(({ breakdown }) => breakdown.map(({ node }) => node)));
  return compiled.resolved.nodes.flatMap((node) => {
    const data = node.kind.role === "store" ? node.kind.data(node.rawSettings) : null;
    const quorum = node.kind.quorum(node.rawSettings);
    if (data === null && quorum === null) return [];
    const replication = replicationSetupOf(compiled, node);
    const { mttrMinutes } = node.kind.reliability(node.rawSettings);
    const restartMs = mttrMinutes * minuteMs;
    const { requirements } = compiled.resolved.design;
    const withObjectives = <Some extends OutageImpact>(impact: Some) => ({
      ...impact,
      ...checkObjectives(impact, waitedFor.has(node.index) ? requirements : {}),
    });
    return [
      {
        node: node.node.id,
        isWaitedFor: waitedFor.has(node.index),
        ...replication.behavior,
        oneLost: withObjectives(
          instanceFailureAt(compiled, solution, node, replication, replicas, rates.records[node.index] ?? 0, restartMs),
        ),
        allLost:
          data === null
            ? null
            : totalFailureReport(withObjectives({ downMs: restartMs, lossMs: backupWindowMs(data) })),
      },
    ];
  });
}

type OutageImpact = Pick<FailureOutcomeReport, "downMs" | "lossMs">;

function checkObjectives({ downMs, lossMs }: OutageImpact, requirements: Requirements) {
  const { recoveryTimeObjectiveMs: rtoMs, recoveryPointObjectiveMs: rpoMs } = requirements;
  return {
    meetsTime: rtoMs === undefined ? null : downMs <= rtoMs,
    meetsLoss: rpoMs === undefined ? null : lossMs !== null && lossMs <= rpoMs,
  };
}

/** Without a configured backup, it is unknown whether the RPO is met. */
function totalFailureReport(impact: FailureOutcomeReport): FailureOutcomeReport {
  return impact.lossMs === null ? { ...impact, meetsLoss: null } : impact;
}

/** Returns the max data loss window since the last offsite archive or backup. Null if neither is configured. */
function backupWindowMs({ archiveEveryMinutes, backupEveryHours }: StorageSpec): number | null {
  if (archiveEveryMinutes !== null) return archiveEveryMinutes * minuteMs;
  return backupEveryHours === null ? null : backupEveryHours * hourMs;
}

type Behavior = Pick<StoreReport, "copies" | "underPartition" | "partitionReason" | "tolerates" | "splitBrain">;

interface ReplicationSetup {
  readonly behavior: Behavior;
  /** Replicas and standbys that are failover candidates. */
  readonly failoverCandidates: number;
  readonly standbys: number;
  /** Whether an acknowledged write is on more than one replica. */
  readonly isWaitedFor: boolean;
}

function replicationSetupOf({ resolved }: CompiledDesign, node: ResolvedNode): ReplicationSetup {
  const { settings } = node;
  const edges = outgoingEdges(resolved, node).filter(({ mode }) => mode === "replication");
  const followers = sumBy(edges, ({ target }) => instancesPerShardOf(target));
  const standbys = numberOf(settings["standbys"]);
  const failoverCandidates = standbys + followers;
  const quorum = node.kind.quorum(node.rawSettings);
  const instances = instancesPerShardOf(node);
  const isSynchronous = settings["replication"] === "synchronous" && edges.every(isSyncReplication);
  const fencing = node.kind.data(node.rawSettings)?.fencing ?? "not-stated";
  if (settings["multiPrimary"] === true && instances > 1) {
    const isFenced = fencing === "fenced";
    return {
      behavior: {
        copies: instances + failoverCandidates,
        underPartition: isFenced ? "consistent" : "available",
        partitionReason: "several-primaries",
        tolerates: { writes: instances - 1, reads: instances - 1 + followers },
        splitBrain: isFenced ? null : "several-primaries",
      },
      failoverCandidates,
      standbys,
      isWaitedFor: true,
    };
  }
  if (quorum !== null && quorum.replicas > 1) {
    const { replicas, writeQuorum, readQuorum } = quorum;
    const isMajority = 2 * writeQuorum > replicas;
    const isConsistent = isMajority && quorumsOverlap(quorum);
    return {
      behavior: {
        copies: replicas + failoverCandidates,
        underPartition: isConsistent ? "consistent" : "available",
        partitionReason: isConsistent ? "majority" : "weak-quorum",
        tolerates: { writes: replicas - writeQuorum, reads: replicas - readQuorum },
        splitBrain: !isMajority
          ? "weak-writes"
          : replicas % 2 === 0 && writeQuorum === majority(replicas)
            ? "even-members"
            : null,
      },
      failoverCandidates,
      standbys,
      isWaitedFor: writeQuorum > 1,
    };
  }
  // A positive `commitWaitMs` also indicates a synchronous standby.
  const isStandbySynchronous =
    standbys > 0 &&
    ((settings["replication"] ?? "asynchronous") !== "asynchronous" || numberOf(settings["commitWaitMs"]) > 0);
  const isBehind = failoverCandidates > 0 && !isSynchronous && (followers > 0 || !isStandbySynchronous);
  return {
    behavior: {
      copies: 1 + failoverCandidates,
      underPartition: isBehind ? "available" : "consistent",
      partitionReason: failoverCandidates === 0 ? "one-copy" : isBehind ? "copies-behind" : "copies-waited-for",
      // If a write waits for every replica, it tolerates no replica failures.
      tolerates: { writes: isSynchronous && followers > 0 ? 0 : failoverCandidates, reads: failoverCandidates },
      splitBrain: failoverCandidates > 0 && fencing === "none" ? "unfenced-failover" : null,
    },
    failoverCandidates,
    standbys,
    isWaitedFor:
      isSynchronous ||
      isStandbySynchronous ||
      edges.some(({ target }) => sharesStorage(resolved.design, node.node.id, target.node.id)),
  };
}

function numberOf(setting: unknown): number {
  return typeof setting === "number" ? setting : 0;
}

type InstanceFailure = Omit<StoreReport["oneLost"], "meetsTime" | "meetsLoss">;

/**
 * Reports the downtime and data loss if one instance fails. A failover loses the writes within the p99 lag of the most
 * up-to-date replica.
 */
function instanceFailureAt(
  compiled: CompiledDesign,
  solution: Solution,
  node: ResolvedNode,
  { behavior, failoverCandidates, standbys, isWaitedFor }: ReplicationSetup,
  replicas: readonly ReplicaReport[],
  writesPerSecond: number,
  restartMs: number,
): InstanceFailure {
  const failover = node.kind.failover(node.rawSettings, failoverCandidates - standbys);
  const othersKeepServing =
    behavior.partitionReason === "several-primaries" || behavior.partitionReason === "weak-quorum";
  if (failover === null) {
    const remedy = behavior.tolerates.writes > 0 ? "others-answer" : "restart";
    return { remedy, downMs: remedy === "restart" ? restartMs : 0, lossMs: 0, lostWrites: 0 };
  }
  const recovery = othersKeepServing
    ? ({ remedy: "others-answer", downMs: 0 } as const)
    : ({ remedy: "failover", downMs: failover.detectionMs + failover.promotionMs } as const);
  if (isWaitedFor) return { ...recovery, lossMs: 0, lostWrites: 0 };
  const lags = replicas.flatMap(({ primary, lagMs }) => (primary === node.node.id ? [lagMs.p99] : []));
  if (standbys > 0) lags.push(standbyLagMs(compiled, solution, node));
  // The list of lags is empty if the replicas receive no writes. A failover then loses nothing.
  if (lags.length === 0) return { ...recovery, lossMs: 0, lostWrites: 0 };
  const boundedLags = lags.filter((lag) => lag !== null);
  if (boundedLags.length === 0) return { ...recovery, lossMs: null, lostWrites: null };
  const lossMs = Math.min(...boundedLags);
  const { partitions = 1 } = node.kind.reliability(node.rawSettings);
  return { ...recovery, lossMs, lostWrites: (writesPerSecond * lossMs) / partitions / 1000 };
}

/** Returns a standby's p99 lag: half a round trip plus the time that the primary takes for a write. */
function standbyLagMs(compiled: CompiledDesign, solution: Solution, node: ResolvedNode): number | null {
  const applied = residenceDistribution(node, stationResultOf(compiled, solution, node.index));
  const distribution = replicationLagDistribution(internalNetworkMs(compiled.resolved, node), applied, null);
  return distribution === null ? null : quantile(distribution, 0.99);
}
