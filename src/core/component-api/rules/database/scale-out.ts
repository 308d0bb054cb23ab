import { isDerivedId, ownerId } from "#src/core/design/replica-set-id.ts";
import { countAtTarget, utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import type { Fix } from "#src/core/results/finding.ts";
import { maxReplicasPerShard, maxShards } from "../../sharding.ts";
import type { NodeFacts } from "../rule-facts.ts";

/**
 * Returns a fix that adds replicas or shards to reach the utilization target, or null if neither helps. Replicas
 * offload only reads, and more shards don't relieve a hot shard.
 */
export function scaleOutFix(component: NodeFacts): Fix | null {
  const { id, settings, metrics, primary } = component;
  const utilization = Math.max(metrics.offeredUtilization, metrics.unclippedUtilization);
  const shards = Number(settings["shards"] ?? 1);
  const fix = (title: string, target: string, changed: Readonly<Record<string, number>>): Fix => ({
    title,
    edit: { nodeSettings: { [target]: changed } },
  });
  if (!(utilization > utilizationTarget && Number.isFinite(utilization))) return null;
  const replicas = (metrics.instancesRecommended ?? metrics.instancesNeeded ?? Number.POSITIVE_INFINITY) / shards;
  if (component.role === "replica" && "shards" in settings && replicas <= maxReplicasPerShard)
    return fix(`Use ${replicas} replicas${shards > 1 ? " per shard" : ""}`, ownerId(id), {
      [isDerivedId(id) ? "replicasPerShard" : "instances"]: replicas,
    });
  const needed = countAtTarget(shards * utilization);
  const isEvenlySharded = shards > 1 && !component.isHotShard;
  return isEvenlySharded && needed <= maxShards
    ? fix(`Use ${needed} shards`, primary.id, { ["shards" in primary.settings ? "shards" : "instances"]: needed })
    : null;
}
