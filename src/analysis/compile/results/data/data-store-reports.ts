import type { CompiledDesign } from "#src/analysis/compile/compile-design.ts";
import { isSyncReplication } from "#src/analysis/compile/resolve/batches.ts";
import { instancesPerShardOf } from "#src/analysis/compile/resolve/replica-sets.ts";
import { isDrawnStandby, sharesStorage } from "#src/analysis/compile/resolve/replica-topology.ts";
import { outgoingEdges, type ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { failsAsWhole, internalNetworkMs } from "#src/analysis/compile/resolve/zone-placement.ts";
import { fullRepairMinutesOf } from "#src/analysis/compile/results/availability/failure-components.ts";
import { needsMajority, replicationFactsOf } from "#src/core/component-api/deployment/replication-table.ts";
import type { StorageSpec } from "#src/core/component-api/kind.ts";
import type { Requirements } from "#src/core/design/document.ts";
import { quantile } from "#src/core/engine/latency/quantile.ts";
import { distributionOfTime } from "#src/core/engine/latency/service-time-distribution.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { quorumsOverlap } from "#src/core/engine/replication/quorum-overlap.ts";
import { replicationLagDistribution } from "#src/core/engine/replication/replication-lag.ts";
import { majority } from "#src/core/engine/sizing/availability-estimates.ts";
import type { ReplicaReport } from "#src/core/results/data-report.ts";
import type { FailureOutcomeReport, StoreReport } from "#src/core/results/data-store-report.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { hourMs, minuteMs } from "#src/core/util/time-units.ts";
import type { OperationRates } from "../operation-rates.ts";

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
    const isWaitedFor = waitedFor.has(node.index);
    const objectives = isWaitedFor ? compiled.resolved.design.requirements : {};
    const impact = instanceFailureAt(compiled, node, replication, replicas, rates.records[node.index] ?? 0);
    const oneLost = { ...impact, ...checkObjectives(impact, objectives) };
    const allLost = data && totalFailureAt(node, data, objectives);
    return { node: node.node.id, ...replication.behavior, oneLost, allLost };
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
function totalFailureAt(node: ResolvedNode, data: StorageSpec, objectives: Requirements): FailureOutcomeReport {
  const downMs = fullRepairMinutesOf(node.kind, node.rawSettings) * minuteMs;
  const impact = { downMs, lossMs: backupWindowMs(data) };
  return { ...impact, ...checkObjectives(impact, objectives), ...(impact.lossMs === null && { meetsLoss: null }) };
}

function hasSharedStorage({ settings }: ResolvedNode): boolean {
  return settings["replication"] === "shared-storage";
}

/** Returns the max data loss window since the last offsite archive or backup. Null if neither is configured. */
function backupWindowMs({ archiveEveryMinutes, backupEveryHours }: StorageSpec): number | null {
  if (archiveEveryMinutes !== null) return archiveEveryMinutes * minuteMs;
  return backupEveryHours === null ? null : backupEveryHours * hourMs;
}

type Behavior = Pick<StoreReport, "copies" | "underPartition" | "partitionReason" | "tolerates" | "splitBrain">;

interface ReplicationSetup {
  readonly behavior: Behavior;
  readonly followers: number;
  /** Whether the remaining instances take over without a failover. */
  readonly keepsServing: boolean;
  /** Whether an acknowledged write is on more than one replica. */
  readonly isWaitedFor: boolean;
}

function replicationSetupOf({ resolved }: CompiledDesign, node: ResolvedNode): ReplicationSetup {
  const { settings } = node;
  const edges = outgoingEdges(resolved, node).filter(({ mode }) => mode === "replication");
  const followers = sumBy(edges, ({ target }) => instancesPerShardOf(target));
  const standbys = standbysPerRecord(node);
  const failoverCandidates = standbys + followers;
  const quorum = node.kind.quorum(node.rawSettings);
  const { units, unitsActive = units, unitsNeeded } = node.kind.reliability(node.rawSettings);
  const isManaged = isReplicatedByProvider(node);
  const peers = sparePeersOf(node);
  const isSynchronous = settings["replication"] === "synchronous" && edges.every(isSyncReplication);
  const fencing = node.kind.data(node.rawSettings)?.fencing ?? "not-stated";
  if (settings["multiPrimary"] === true && peers > 0) {
    const isFenced = fencing === "fenced";
    const behavior: Behavior = {
      copies: unitsNeeded + peers + failoverCandidates,
      underPartition: isFenced ? "consistent" : "available",
      partitionReason: "several-primaries",
      tolerates: { writes: peers, reads: peers + followers },
      splitBrain: isFenced ? null : "several-primaries",
    };
    return { behavior, followers, keepsServing: true, isWaitedFor: true };
  }
  if (quorum !== null && quorum.replicas > 1) {
    const { replicas, writeQuorum, readQuorum } = quorum;
    const isMajority = 2 * writeQuorum > replicas;
    const isConsistent = isMajority && quorumsOverlap(quorum);
    const isEven = replicas % 2 === 0 && writeQuorum === majority(replicas);
    const behavior: Behavior = {
      copies: replicas + failoverCandidates,
      underPartition: isConsistent ? "consistent" : "available",
      partitionReason: isConsistent ? "majority" : "weak-quorum",
      tolerates: { writes: replicas - writeQuorum, reads: replicas - readQuorum },
      splitBrain: !isMajority ? "weak-writes" : isEven ? "even-members" : null,
    };
    return { behavior, followers, keepsServing: !isConsistent, isWaitedFor: writeQuorum > 1 };
  }
  if (unitsNeeded > 1 && needsMajority(settings, unitsActive) && storedCopiesOf(node) === unitsActive) {
    const readQuorum = node.kind.partitioning(node.rawSettings)?.readQuorum ?? unitsNeeded;
    const behavior: Behavior = {
      copies: unitsActive + failoverCandidates,
      underPartition: "consistent",
      partitionReason: "majority",
      tolerates: { writes: peers, reads: unitsActive - readQuorum + followers },
      splitBrain: null,
    };
    return { behavior, followers, keepsServing: peers > 0, isWaitedFor: true };
  }
  const spares = peerCopiesOf(node) - 1 + failoverCandidates;
  if (failoverCandidates === 0 && (peers > 0 || isManaged)) {
    const tolerated = isManaged ? null : spares;
    const behavior: Behavior = {
      copies: 1 + (tolerated ?? 0),
      underPartition: null,
      partitionReason: peers > 0 ? "peers" : "managed",
      tolerates: { writes: tolerated, reads: tolerated },
      splitBrain: null,
    };
    return { behavior, followers, keepsServing: peers > 0, isWaitedFor: true };
  }
  const members = 1 + failoverCandidates;
  // A single read replica doesn't vote.
  if (needsMajority(settings, members) && (members > 2 || followers === 0)) {
    const tolerated = members - majority(members);
    const behavior: Behavior = {
      copies: members,
      underPartition: "consistent",
      partitionReason: "majority",
      tolerates: { writes: tolerated, reads: Math.max(tolerated, followers) },
      splitBrain: null,
    };
    return { behavior, followers, keepsServing: peers > 0, isWaitedFor: true };
  }
  const waitsForStandby = ["synchronous", "synchronous-standby", "shared-storage"].includes(
    String(settings["replication"]),
  );
  // A positive `commitWaitMs` also indicates a synchronous standby.
  const isStandbySynchronous = standbys > 0 && (waitsForStandby || Number(settings["commitWaitMs"]) > 0);
  const soleReason = hasSharedStorage(node) ? "shared-storage" : "one-copy";
  const isBehind = failoverCandidates > 0 && !isSynchronous && (followers > 0 || !isStandbySynchronous);
  const behavior: Behavior = {
    copies: 1 + spares,
    underPartition: isBehind ? "available" : "consistent",
    partitionReason: spares === 0 ? soleReason : isBehind ? "copies-behind" : "copies-waited-for",
    // If a write waits for every replica, it tolerates no replica failures.
    tolerates: { writes: isSynchronous && followers > 0 ? 0 : spares, reads: spares },
    splitBrain: failoverCandidates > 0 && fencing === "none" ? "unfenced-failover" : null,
  };
  const isShared = edges.some(({ target }) => sharesStorage(resolved.design, node.node.id, target.node.id));
  const hasStandby = edges.some(({ target }) => isDrawnStandby(resolved.design, node.node, target.node));
  const isWaitedFor = isSynchronous || isStandbySynchronous || isShared || (waitsForStandby && hasStandby);
  return { behavior, followers, keepsServing: peers > 0, isWaitedFor };
}

/** Estimate: a cluster keeps at most three copies of a record, whatever its size, as Cassandra, Ceph, and HDFS do. */
const maxAssumedCopies = 3;

/** Returns how many of a node's serving instances have a copy of each record, without a quorum or a failover. */
function peerCopiesOf(node: ResolvedNode): number {
  const { kind, rawSettings, settings } = node;
  const interchangeable = 1 + sparePeersOf(node);
  const data = kind.data(rawSettings);
  const factor = kind.replicationFactor(rawSettings) ?? maxAssumedCopies;
  // Instances that would divide the keys are interchangeable only if each has them all.
  if (data === null || factor === 1) return interchangeable;
  const copies = replicationFactsOf(settings)?.copies ?? Math.min(factor, maxAssumedCopies);
  return Math.min(interchangeable, Math.max(data.replicas, copies));
}

/** Outages and availability count the same units, so they agree on which failures a key survives. */
function sparePeersOf(node: ResolvedNode): number {
  const { units, unitsActive = units, unitsNeeded, commonCauseShare } = node.kind.reliability(node.rawSettings);
  return isReplicatedByProvider(node) || commonCauseShare === 1 ? 0 : Math.max(0, unitsActive - unitsNeeded);
}

/**
 * Returns how many of a node's own instances store each record, which excludes standbys and read replicas. These are
 * the copies that its failure tolerance assumes. A provider's price already includes the copies that it hides.
 */
export function storedCopiesOf(node: ResolvedNode): number {
  const replicas = node.kind.data(node.rawSettings)?.replicas ?? 1;
  const isIncluded = node.settings["billing"] !== "machines" && isReplicatedByProvider(node);
  const quorum = isIncluded ? null : node.kind.quorum(node.rawSettings);
  const quorumCopies = Math.min(quorum?.replicas ?? 1, instancesPerShardOf(node));
  return Math.max(replicas, quorumCopies, peerCopiesOf(node));
}

/** Instances that each store different keys share their standbys. */
function standbysPerRecord({ kind, rawSettings, settings }: ResolvedNode): number {
  const partitioning = kind.partitioning(rawSettings);
  const primaries = partitioning?.replicationFactor === 1 ? partitioning.instancesPerShard : 1;
  return Math.ceil(Number(settings["standbys"] ?? 0) / primaries);
}

/** Whether the provider hides the replicas and their failovers. */
function isReplicatedByProvider(node: ResolvedNode): boolean {
  const { kind, rawSettings } = node;
  if (failsAsWhole(node) || kind.managedService(rawSettings) !== null) return true;
  const { basis, units, unitsActive = units } = kind.reliability(rawSettings);
  const failsOverByItself = kind.deployment(rawSettings)?.hosting?.builtInSla !== undefined;
  // These instances would divide the keys. Only the SLA, and no copy, makes them interchangeable.
  const hidesShards = unitsActive > 1 && unitsActive === units && kind.replicationFactor(rawSettings) === 1;
  return (failsOverByItself || hidesShards) && basis === "service-level";
}

/** Returns the time span of the acknowledged writes that a crash loses without a replica. Null if it loses all. */
function crashLossMs(node: ResolvedNode): number | null {
  if (hasSharedStorage(node)) return 0;
  return node.settings["dataKeptOn"] === "instance" ? null : Number(node.settings["flushMs"] ?? 0);
}

type InstanceFailure = Omit<StoreReport["oneLost"], "meetsTime" | "meetsLoss">;

/**
 * Reports the downtime and data loss if one instance fails. A failover loses the writes within the p99 lag of the most
 * up-to-date replica.
 */
function instanceFailureAt(
  compiled: CompiledDesign,
  node: ResolvedNode,
  { behavior, followers, keepsServing, isWaitedFor }: ReplicationSetup,
  replicas: readonly ReplicaReport[],
  writesPerSecond: number,
): InstanceFailure {
  const { mttrMinutes, partitions = 1 } = node.kind.reliability(node.rawSettings);
  const failover = node.kind.failover(node.rawSettings, followers);
  if (failover === null) {
    if (behavior.tolerates.writes) return { remedy: "others-answer", downMs: 0, lossMs: 0, lostWrites: 0 };
    const lossMs = behavior.partitionReason === "one-copy" ? crashLossMs(node) : 0;
    const lostWrites = lossMs === null ? null : (writesPerSecond * lossMs) / partitions / 1000;
    return { remedy: "restart", downMs: mttrMinutes * minuteMs, lossMs, lostWrites };
  }
  const recovery = keepsServing
    ? ({ remedy: "others-answer", downMs: 0 } as const)
    : ({ remedy: "failover", downMs: failover.detectionMs + failover.promotionMs } as const);
  if (isWaitedFor) return { ...recovery, lossMs: 0, lostWrites: 0 };
  const lags = replicas.flatMap(({ primary, lagMs }) => (primary === node.node.id ? [lagMs.p99] : []));
  if (Number(node.settings["standbys"]) > 0) lags.push(standbyLagMs(compiled, node));
  // The list of lags is empty if the replicas receive no writes. A failover then loses nothing.
  if (lags.length === 0) return { ...recovery, lossMs: 0, lostWrites: 0 };
  const boundedLags = lags.filter((lag) => lag !== null);
  if (boundedLags.length === 0) return { ...recovery, lossMs: null, lostWrites: null };
  const lossMs = Math.min(...boundedLags);
  return { ...recovery, lossMs, lostWrites: (writesPerSecond * lossMs) / partitions / 1000 };
}

/** Returns a standby's p99 lag: half a round trip plus one write. Commits have already left the primary's queue. */
function standbyLagMs(compiled: CompiledDesign, node: ResolvedNode): number | null {
  const applied = node.serving && distributionOfTime({ ...node.serving, meanMs: node.serving.latencyMs });
  const distribution = replicationLagDistribution(internalNetworkMs(compiled.resolved, node), applied, null);
  return distribution === null ? null : quantile(distribution, 0.99);
}
