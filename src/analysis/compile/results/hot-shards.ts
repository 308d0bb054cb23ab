import { instancesOf } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import { sumBy } from "#src/core/util/collections.ts";
import type { CompiledDesign } from "../compile-design.ts";
import { hasMultiplePartitions } from "../resolve/partitions.ts";

/** A shard is hot at this multiple of the mean load. A good hash function stays below it. */
export const hotShardFactor = 1.25;

/** Returns the indices of the nodes that are or contain a hot shard, regardless of load. */
export function findHotShards(compiled: CompiledDesign, prepared: PreparedModel): ReadonlySet<number> {
  return new Set([...insideNodes(compiled), ...amongDrawnShards(compiled, prepared)]);
}

function insideNodes(compiled: CompiledDesign): readonly number[] {
  return [...compiled.partitions.values()]
    .filter(
      ({ partitioning, shares }) =>
        hasMultiplePartitions(partitioning) && shares.some((share) => share * shares.length >= hotShardFactor),
    )
    .map(({ node }) => node);
}

function amongDrawnShards(compiled: CompiledDesign, prepared: PreparedModel): readonly number[] {
  const toShards = compiled.resolved.edges.filter(
    ({ set, primary }) => set?.sort === "shards" && (primary.kind.role === "store" || primary.kind.role === "router"),
  );
  return [...Map.groupBy(toShards, ({ set }) => set).values()].flatMap((edges) => {
    const rates = [...Map.groupBy(edges, ({ primary }) => primary)].map(([primary, connections]) => ({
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
