import { sumBy } from "#src/core/util/collections.ts";
import type { ResolvedDesign, ResolvedEdge, ResolvedNode } from "../resolve/resolved-design.ts";
import { routingFractions } from "../resolve/routing-fractions.ts";
import type { ScenarioState } from "../scenario.ts";

/** An edge from a hash router to one of its cache shards. */
interface CacheShard {
  readonly edge: ResolvedEdge;
  /** Fraction of the router's requests. */
  readonly fraction: number;
}

/**
 * Returns the other cache shards behind the same hash router. If one of them fails, some of its keys move to this node.
 */
export function siblingCacheShards({ incoming, edges }: ResolvedDesign, node: ResolvedNode): readonly CacheShard[] {
  const router = incoming[node.index]?.find(({ source }) => source.kind.routing(source.rawSettings) === "hash")?.source;
  if (router === undefined) return [];
  const shardEdges = edges.filter(
    ({ source, target, condition }) => source === router && target.cache !== null && condition !== "fallback",
  );
  const shares = routingFractions(router, shardEdges, "hash");
  return shardEdges.flatMap((edge, index) =>
    edge.target.index === node.index ? [] : [{ edge, fraction: shares[index] ?? 0 }],
  );
}

/** Whether a cache is configured to store each key on exactly one instance. */
export function isPartitionedCache({ serving, settings, kind, rawSettings }: ResolvedNode): boolean {
  return settings["copies"] === 1 && (serving?.dispatch === "hash" || kind.partitioning(rawSettings) !== null);
}

/**
 * Returns the nodes with their hit ratios just after cache shards fail, or null if no key moves. Every moved key
 * misses. A remaining shard therefore gets 1 / (1 − failed fraction) times the traffic, but the same hits per second.
 */
export function withRehashedKeys(resolved: ResolvedDesign, state: ScenarioState): readonly ResolvedNode[] | null {
  const { down, cutEdges, instancesLeft } = state;
  if (down.size + cutEdges.size + instancesLeft.size === 0) return null;
  const nodes = resolved.nodes.map((node) => {
    if (node.cache === null || node.hitRatio === null) return node;
    const failedFraction = sumBy(
      siblingCacheShards(resolved, node).filter(
        ({ edge }) => down.has(edge.target.node.id) || cutEdges.has(edge.edge.id),
      ),
      ({ fraction }) => fraction,
    );
    const retainedFraction =
      Math.max(0, 1 - failedFraction) * (isPartitionedCache(node) ? (instancesLeft.get(node.node.id) ?? 1) : 1);
    return retainedFraction === 1 ? node : { ...node, hitRatio: node.hitRatio * retainedFraction };
  });
  return nodes.some((node, index) => node !== resolved.nodes[index]) ? nodes : null;
}
