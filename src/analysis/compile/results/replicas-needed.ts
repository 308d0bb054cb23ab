import type { StationDemand } from "#src/core/engine/model/demand.ts";
import { countAtTarget, recommendInstances, utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import type { CompiledDesign } from "../compile-design.ts";
import type { Fleet } from "../fleet.ts";
import type { ResolvedNode } from "../resolve/resolved-design.ts";

export type InstanceNeeds = Pick<NodeReport, "instancesNeeded" | "instancesRecommended">;

/**
 * Returns the replica instances, across all shards, needed to stay within the utilization target. Each instance applies
 * every write of its shard, so adding instances spreads only the reads. Null if the writes alone exceed the target.
 */
export function replicasNeeded(
  { needsSpare, zones }: Fleet,
  { partitions }: CompiledDesign,
  { index, settings }: ResolvedNode,
  { demandPerSecond, utilization }: StationDemand,
  writesPerSecond: number,
): InstanceNeeds {
  const { shards = 1, instancesPerShard = 1 } = partitions.get(index)?.partitioning ?? {};
  const applies = Math.min(demandPerSecond, writesPerSecond * instancesPerShard);
  const writeWork = applies * Number(settings["writeWork"] ?? 1);
  const byWrites = writeWork === 0 ? 0 : (utilization * writeWork) / (writeWork + demandPerSecond - applies);
  if (byWrites >= utilizationTarget) return { instancesNeeded: null };
  const busy = instancesPerShard * (utilization - byWrites);
  const needed = countAtTarget(busy, utilizationTarget - byWrites);
  const recommended = recommendInstances(busy, { repeated: byWrites, needsSpare, zones });
  const isTooFew = (instancesPerShard === 1 ? needed : recommended) > instancesPerShard;
  return { instancesNeeded: shards * needed, ...(isTooFew && { instancesRecommended: shards * recommended }) };
}
