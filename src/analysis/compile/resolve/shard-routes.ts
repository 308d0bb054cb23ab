import type { Program, RoutingPolicy } from "#src/core/engine/model/analysis-model.ts";
import { routeReads } from "./replica-reads.ts";
import type { ResolvedEdge, ResolvedNode } from "./resolved-design.ts";
import { instancesOf } from "./resolved-design.ts";
import { isRouted, routingFractions } from "./routing-fractions.ts";

/** A router's edges to one shard's primary, replicas, or both. */
export interface ShardConnections {
  readonly primary: ResolvedNode;
  /** The edge to the shard's primary comes first. */
  readonly edges: readonly [ResolvedEdge, ...ResolvedEdge[]];
}

/**
 * Groups a router's targets by shard, in file order. A replica belongs to its primary's shard, and no shard can serve
 * another's keys. Returns null if the router doesn't route to data stores by key.
 */
export function shardsBehind(edges: readonly ResolvedEdge[]): readonly ShardConnections[] | null {
  const routed = edges.filter(isRouted);
  const router = routed[0]?.source;
  // A pooler stands for the database behind it.
  const isShard = ({ primary }: ResolvedEdge) => primary.kind.role === "store" || "pooling" in primary.expectations;
  if (router?.kind.role !== "router" || !routed.every(isShard)) return null;
  // One shard isn't a set yet, but its router already picks between its primary and its replicas.
  const isLoneShard = ({ primary }: ResolvedEdge): boolean =>
    primary === routed[0]?.primary &&
    (primary.kind.id === "shard" || router.kind.routing(router.rawSettings) === "hash");
  if (!routed.every(({ set }) => set?.sort === "shards") && !routed.every(isLoneShard)) return null;
  const shards = new Map<ResolvedNode, ShardConnections["edges"]>();
  for (const edge of routed) {
    const existing = shards.get(edge.primary) ?? [];
    shards.set(edge.primary, edge.target === edge.primary ? [edge, ...existing] : [...existing, edge]);
  }
  return [...shards].map(([primary, shardEdges]) => ({ primary, edges: shardEdges }));
}

/**
 * Picks a shard by key, then one of the router's edges to that shard. Returns null if a route sets the shares.
 * @param shards All of the router's shards, so that reads and writes use the same traffic fractions.
 * @param targets The edges that this request can use.
 */
export function routeToShard(
  shards: readonly ShardConnections[],
  targets: readonly ResolvedEdge[],
  policy: RoutingPolicy,
  call: (edge: ResolvedEdge) => Program,
): Program | null {
  if (targets.some(({ hasShare }) => hasShare) && shards.length > 1) return null;
  const reachable = shards.flatMap(({ primary, edges: [first] }) => {
    const edges = targets.filter((edge) => edge.primary === primary);
    return edges.length === 0 ? [] : [{ primary, first, edges }];
  });
  const steps = reachable.map(({ primary, edges }) =>
    routeReads(
      primary,
      edges.map((edge) => ({ node: edge.target, weight: instancesOf(edge.target), step: call(edge) })),
    ),
  );
  const router = reachable[0]?.first.source;
  if (router === undefined || steps.length === 1) return steps[0] ?? null;
  const { hotShare } = router;
  const firstEdges = reachable.map(({ first }) => first);
  const shares =
    hotShare === undefined
      ? routingFractions(router, firstEdges, policy)
      : steps.map((_, index) => (index === 0 ? hotShare : (1 - hotShare) / (steps.length - 1)));
  const options = steps.map((step, index) => ({ fraction: shares[index] ?? 0, step }));
  return { op: "route", policy, options, isByKey: true };
}
