import type { StationResult } from "#src/core/engine/model/solution.ts";
import { utilizationTarget } from "#src/core/results/analysis-report.ts";
import type { CompiledDesign } from "../compile-design.ts";
import type { ResolvedNode } from "../resolve/resolved-design.ts";

/**
 * Returns the replica instances, across all shards, needed to stay within the utilization target. Each instance applies
 * every write of its shard, so adding instances spreads only the reads. Null if the writes alone exceed the target.
 */
export function replicasNeeded(
  { partitions }: CompiledDesign,
  { index, settings }: ResolvedNode,
  { arrivalsPerSecond, offeredUtilization }: StationResult,
  writesPerSecond: number,
): number | null {
  const { shards = 1, instancesPerShard = 1 } = partitions.get(index)?.partitioning ?? {};
  const applies = Math.min(arrivalsPerSecond, writesPerSecond * instancesPerShard);
  const writeWork = applies * Number(settings["writeWork"] ?? 1);
  const byWrites = writeWork === 0 ? 0 : (offeredUtilization * writeWork) / (writeWork + arrivalsPerSecond - applies);
  if (!(byWrites < utilizationTarget && Number.isFinite(offeredUtilization))) return null;
  const perShard = (instancesPerShard * (offeredUtilization - byWrites)) / (utilizationTarget - byWrites);
  return shards * Math.max(1, Math.ceil(perShard - 1e-9));
}
