import type { PreparedAnalysis } from "#src/analysis/compile/analyze.ts";
import { type Fleet, fleetsOf } from "#src/analysis/compile/fleet.ts";
import { findSharedCoreUsage } from "#src/analysis/compile/link/shared-cores.ts";
import { isShardReplica } from "#src/analysis/compile/resolve/replica-sets.ts";
import type { ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { describeHardLimit } from "#src/core/component-api/managed-service.ts";
import { exceedsModelMemory } from "#src/core/component-api/models/model-server.ts";
import { maxReplicasPerShard } from "#src/core/component-api/sharding.ts";
import { unique } from "#src/core/util/collections.ts";

export interface ScalableNode {
  readonly id: string;
  readonly node: ResolvedNode;
  readonly fleet: Fleet;
  readonly instances: number;
  readonly maxInstances: number;
}

interface FixedNode {
  readonly id: string;
  readonly reason: string;
}

export const hotShardAdvice =
  "More instances don't help a hot shard, because its keys stay together. Choose a shard key with more distinct values, add virtual nodes to a hash ring, cache or salt the hot keys, or serve reads from replicas.";

/** Returns the highest value that a node's setting accepts. */
export function maximumOf({ kind }: ResolvedNode, setting: string): number {
  return kind.form.find(({ name }) => name === setting)?.maximum ?? Number.POSITIVE_INFINITY;
}

/** Splits the serving components that journeys visit into scalable and fixed ones. */
export function classifyNodesForPlanning({ compiled, loadIndependent }: PreparedAnalysis): {
  readonly scalable: readonly ScalableNode[];
  readonly fixed: readonly FixedNode[];
} {
  const colocated = findSharedCoreUsage(compiled.resolved);
  const visited = new Set(loadIndependent.nodesOfJourney.flat());
  for (const [node, { machine }] of colocated) if (visited.has(node)) visited.add(machine.index);
  const fleetOf = fleetsOf(compiled.resolved);
  const scalable: ScalableNode[] = [];
  const others: FixedNode[] = [];
  for (const node of compiled.resolved.nodes) {
    if (node.serving === null || !visited.has(node.index)) continue;
    const { id } = node.node;
    const reason = colocated.has(node.index)
      ? "It shares a machine, so more instances don't add CPU cores."
      : loadIndependent.hotShards.has(node.index) && !isShardReplica(node)
        ? hotShardAdvice
        : explainFixedInstances(node);
    if (reason !== null) {
      others.push({ id, reason });
      continue;
    }
    const { instances } = node.serving;
    const fleet = fleetOf(node);
    const limit = node.kind.role === "replica" ? maxReplicasPerShard : maximumOf(node, "instances");
    const most = Math.min(limit, fleet.maxUseful);
    scalable.push({ id, node, fleet, instances, maxInstances: Math.max(instances, most) });
  }
  return { scalable, fixed: others };
}

/** Explains why a node can't scale out. Returns null if it can. */
export function explainFixedInstances(node: ResolvedNode): string | null {
  const { kind, serving, settings } = node;
  const sharded = explainUnitScaling(node) ?? explainShardedScaling(node);
  if (sharded !== undefined) return sharded;
  if (exceedsModelMemory(settings))
    return "Its model doesn't fit on one instance. Use more GPU memory or a lower precision.";
  if (kind.isContainer) return "It's a single machine. Add cores, or move a component to another machine.";
  if (kind.fixedInstances !== undefined) return kind.fixedInstances;
  if (isShardReplica(node)) return "Its instance count is per shard, so add a replica to every shard.";
  if (!kind.form.some(({ name }) => name === "instances") || settings["instances"] !== serving?.instances) {
    return "This component type has no configurable instance count.";
  }
  if (serving?.autoscaling !== undefined)
    return "Autoscaling manages its instance count, within the configured limits.";
  return null;
}

/** Explains how a managed service scales. Returns undefined for other nodes. */
export function explainUnitScaling({ quotas }: ResolvedNode): string | undefined {
  const capped = quotas?.find(({ control }) => control.value === control.hardLimit?.value);
  if (capped !== undefined) return describeHardLimit(capped.control, "It");
  const units = quotas?.map(({ control: { nouns } }) => nouns[1] ?? `${nouns[0]}s`);
  return units && `Its vendor sizes it in ${unique(units).join(" and ")}, which a scaling plan adds.`;
}

/**
 * Explains how a sharded database scales. Returns undefined unless the node is a database primary that sets `shards`.
 */
export function explainShardedScaling({ kind, settings }: ResolvedNode): string | undefined {
  return kind.role === "store" && Number(settings["shards"]) > 1
    ? "Add shards to scale writes, or replicas to scale reads."
    : undefined;
}
