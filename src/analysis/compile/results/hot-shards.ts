import { instancesOf } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import { sumBy } from "#src/core/util/collections.ts";
import type { CompiledDesign } from "../compile-design.ts";
import { hasMultiplePartitions } from "../resolve/partitions.ts";
import { shardsBehind } from "../resolve/shard-routes.ts";

/** A shard is hot at this multiple of the mean load. A good hash function stays below it. */
export const hotShardFactor = 1.25;

/** Returns the indices of the nodes that are or contain a hot shard, regardless of load. */
export function findHotShards(compiled: CompiledDesign, prepared: PreparedModel): ReadonlySet<number> {
  return new Set([...insideNodes(compiled), ...behindRouters(compiled, prepared)]);
}

function insideNodes(compiled: CompiledDesign): readonly number[] {
  return [...compiled.partitions.values()]
    .filter(
      ({ partitioning, shares }) =>
        hasMultiplePartitions(partitioning) && shares.some((share) => share * shares.length >= hotShardFactor),
    )
    .map(({ node }) => node);
}

function behindRouters(compiled: CompiledDesign, prepared: PreparedModel): readonly number[] {
  return compiled.resolved.outgoing.flatMap((edges) => {
    const rates = (shardsBehind(edges) ?? []).map(({ primary, edges: connections }) => ({
      node: primary.index,
      // Divide by the instance count, because an edge to a node with several shards carries the traffic of all of them.
      rate:
        sumBy(
          connections.flatMap(({ index }) => compiled.callsOfEdge[index] ?? []),
          (call) => prepared.unthrottled.attempts[call] ?? 0,
        ) / instancesOf(primary),
    }));
    const mean = sumBy(rates, ({ rate }) => rate) / rates.length;
    return rates.filter(({ rate }) => rate > 0 && rate >= hotShardFactor * mean).map(({ node }) => node);
  });
}
