import { siblingShards } from "#src/analysis/compile/resolve/holder-nodes.ts";
import { primaryOf } from "#src/analysis/compile/resolve/replica-reads.ts";
import { instancesOf, type ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { maxStorageUse } from "#src/analysis/compile/results/data/growth-report.ts";
import { maxShards, shardsIn } from "#src/core/component-api/sharding.ts";
import { countAtTarget, exceedsTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { addInstances, canAddInstances, instancesFor } from "./add-instances.ts";
import { hasSinglePrimary, holdsData, isSelfManaged, shardsOf } from "./data-access.ts";
import { addReplicas, addShards, servesReadsFromReplicas } from "./database-remedies.ts";
import { currentMachineSize, machineSizes, resize } from "./machine-size.ts";
import { excessOf, isRemedy, type Need, type Offer, type Remedy, type RemedyType } from "./remedy.ts";
import { firstRemedy, smallCluster } from "./remedy-catalog.ts";
import type { RemedyContext } from "./remedy-context.ts";
import { growDisks, type StoredData, storedDataOf } from "./stored-data.ts";
import type { Trial } from "./usages.ts";

/** Estimates, in vCPUs. */
const machineLimits = {
  /** A cache costs less than a set of larger replicas. */
  replicated: 16,
  /** Offloading reads costs less than a larger machine. */
  usual: 32,
  /** A larger machine leaves no size to move to. */
  large: 64,
};

/** Fewer shards wouldn't repay the migration. */
const minShards = 4;

/**
 * Returns the next change toward the cheapest end state for a need. `firstRemedy` takes any change that helps, but this
 * skips those that a later one would make pointless, such as replicas for a database that must be sharded anyway.
 */
export function lastingRemedy(context: RemedyContext, need: Need, trial: Trial): Remedy | null {
  const node = context.node(need.node);
  const primary = primaryOf(context.compiled.resolved, node);
  const data = storedDataOf(trial).get(primary.node.id);
  if (need.resource === "storage") return data ? storageRemedy(context, data, need) : null;
  if (need.resource !== "capacity" || !holdsData(node)) return firstRemedy(context, need);
  // A small saving that isn't enough would only be one more change before the one that is.
  const isWorthwhile = (remedy: Remedy): boolean =>
    remedy.type !== "batching" || remedy.remaining <= 0.5 || ifEnough(remedy, need) !== null;
  return (
    firstRemedy(context, need, (remedy) => savesWork(remedy) && isWorthwhile(remedy)) ??
    (data && serversForData(context, data, need)) ??
    (hasSinglePrimary(primary) ? databaseRemedy(context, node, need) : clusterRemedy(context, node, need)) ??
    firstRemedy(context, need)
  );
}

/** Whether a remedy cuts the work without adding machines. */
export function savesWork({ type, subject }: Remedy): boolean {
  return type === "batching" || type === "read-copy" || subject === "shard key";
}

function storageRemedy(context: RemedyContext, data: StoredData, need: Need): Remedy | null {
  if (data.diskBytes * excessOf(need) <= data.maxBytes) return growDisks(context, data, need);
  return serversForData(context, data, need) ?? growDisks(context, data, need);
}

/** Adds the shards or nodes that the data needs. They can make a resize pointless. */
function serversForData(context: RemedyContext, data: StoredData, need: Need): Remedy | null {
  const utilization = data.bytes / data.maxBytes;
  if (!exceedsTarget(utilization, maxStorageUse)) return null;
  return hasSinglePrimary(data.node)
    ? splitInto(context, data.node, need, countAtTarget(utilization * instancesOf(data.node), maxStorageUse))
    : addInstances(context, data.node, { ...need, utilization, target: maxStorageUse });
}

/** Rounds the count up by doubling today's, so that every shard splits evenly. */
function splitInto(context: RemedyContext, database: ResolvedNode, need: Need, needed: number): Remedy | null {
  const today = shardsIn(database.kind.id, context.original(database).settings);
  const boxes = siblingShards(context.compiled.resolved, database).length;
  const doubled = today * 2 ** Math.ceil(Math.log2(Math.max(needed, minShards / boxes) / today));
  const shards = Math.min(doubled, maxShards);
  const offer = shards > shardsOf(database) ? addShards(context, database, need, shards) : null;
  return isRemedy(offer) ? offer : null;
}

/** @param node A primary or its replica. */
function databaseRemedy(context: RemedyContext, node: ResolvedNode, need: Need): Remedy | null {
  const primary = primaryOf(context.compiled.resolved, node);
  const ofType = (type: RemedyType): Remedy | null => firstRemedy(context, need, (offer) => offer.type === type);
  const machineUpTo = (vcpus: number): Remedy | null => ifEnough(resize(context, node, excessOf(need), vcpus), need);
  const isSharded = shardsOf(primary) > 1 || siblingShards(context.compiled.resolved, primary).length > 1;
  const isSplitByPlan = shardsOf(primary) > shardsIn(primary.kind.id, context.original(primary).settings);
  // A database that the plan splits anyway gets more shards instead of replicas or the largest machines.
  const withReplicas = (vcpus: number): Remedy | null =>
    isSplitByPlan ? null : replicasUpTo(context, node, need, vcpus);
  const largest = isSharded ? Number.POSITIVE_INFINITY : machineLimits.large;
  const withoutSplit =
    ofType("units") ??
    (servesReadsFromReplicas(node) ? withReplicas(currentMachineSize(node)) : null) ??
    machineUpTo(machineLimits.usual) ??
    withReplicas(machineLimits.replicated) ??
    ofType("cache") ??
    (isSplitByPlan ? null : machineUpTo(largest)) ??
    withReplicas(machineLimits.large);
  const split = withoutSplit === null ? ofType("shards") : null;
  if (split === null) return withoutSplit;
  return (
    resize(context, node, excessOf(need), machineLimits.usual) ?? splitInto(context, primary, need, split.size ?? 0)
  );
}

/** Keeps a cluster small with a cache, which costs far less than its machines, and then with larger nodes. */
function clusterRemedy(context: RemedyContext, node: ResolvedNode, need: Need): Remedy | null {
  const oversize = instancesFor(context, node, need).count / smallCluster.nodes;
  if (oversize <= 1 || !isSelfManaged(node) || !canAddInstances(node)) return null;
  return (
    firstRemedy(context, need, ({ type }) => type === "cache") ?? resize(context, node, oversize, smallCluster.vcpus)
  );
}

function ifEnough(offer: Offer, need: Need): Remedy | null {
  return isRemedy(offer) && !exceedsTarget(offer.remaining * need.utilization, need.target) ? offer : null;
}

/** Finds the smallest machine on which replicas meet a need. Returns the move to it, or the replicas if it's there. */
function replicasUpTo(context: RemedyContext, node: ResolvedNode, need: Need, maxVcpus: number): Remedy | null {
  const current = currentMachineSize(node);
  for (const vcpus of machineSizes(node).filter((size) => size === current || size <= maxVcpus)) {
    const resized = { ...need, utilization: need.utilization * (current / vcpus || 1) };
    const replicas = ifEnough(addReplicas(context, node, resized), resized);
    if (replicas !== null) return vcpus === current ? replicas : resize(context, node, vcpus / current, vcpus);
  }
  return null;
}
