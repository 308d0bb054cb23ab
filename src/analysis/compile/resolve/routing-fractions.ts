import type { KeySpread } from "#src/core/component-api/kind.ts";
import { edgeSettingsOf } from "#src/core/design/edge-settings.ts";
import { shardLoadFractions } from "#src/core/engine/caching/shard-load-fractions.ts";
import { upperIncompleteGammaRatio } from "#src/core/engine/latency/incomplete-gamma.ts";
import type { RoutingPolicy } from "#src/core/engine/model/analysis-model.ts";
import { sum, sumBy, unique } from "#src/core/util/collections.ts";
import { bisect } from "#src/core/util/numbers.ts";
import { required } from "#src/core/util/required.ts";
import { outgoingEdges, type ResolvedDesign, type ResolvedEdge, type ResolvedNode } from "./resolved-design.ts";

/**
 * Returns each router target's long-run fraction of traffic, from the edge weights. If a hash router has no explicit
 * weights, key popularity determines the fractions, and the first target in file order gets the most.
 */
export function routingFractions(
  router: ResolvedNode,
  targets: readonly ResolvedEdge[],
  policy: RoutingPolicy,
): readonly number[] {
  const keys = policy === "hash" ? router.kind.hashedKeys(router.rawSettings) : null;
  if (keys !== null && targets.every(({ edge, hasShare }) => !hasShare && edgeSettingsOf(edge).weight === undefined)) {
    const { pointsPerTarget } = keys;
    const ringFractions = pointsPerTarget === null ? null : hashRingFractions(targets.length, pointsPerTarget);
    return shardLoadFractions(targets.length, keys, ringFractions);
  }
  const total = sumBy(targets, (edge) => edge.weight);
  return targets.map(({ weight }) => (total > 0 ? weight / total : 1 / targets.length));
}

/**
 * Weights a hash router's edges by their targets' fractions of the ring, if it sets `virtualNodes` and no edge sets a
 * weight. As weights, the fractions keep their proportions after a target fails.
 */
export function withRingWeights(router: ResolvedNode, edges: readonly ResolvedEdge[]): readonly ResolvedEdge[] {
  const virtualNodes = router.node.settings?.["virtualNodes"];
  if (typeof virtualNodes !== "number" || router.kind.routing(router.rawSettings) !== "hash") return edges;
  const routed = edges.filter(isRouted);
  if (routed.some(({ edge }) => edgeSettingsOf(edge).weight !== undefined)) return edges;
  const targets = unique(routed.map(({ primary }) => primary));
  const fractions = hashRingFractions(targets.length, virtualNodes);
  return edges.map((edge) =>
    isRouted(edge) ? { ...edge, weight: required(fractions[targets.indexOf(edge.primary)], "ring fraction") } : edge,
  );
}

/** Whether a router can pick this edge for a request, unlike a check, a fallback, or a side call. */
export function isRouted({ mode, condition, isAdmissionCheck }: ResolvedEdge): boolean {
  return mode === "synchronous" && condition !== "fallback" && !isAdmissionCheck;
}

/**
 * Returns the key distribution across a node's instances: its own, or its router's if the node is the router's only
 * target.
 */
export function hashedKeysOf(
  resolved: ResolvedDesign,
  node: ResolvedNode,
  router: ResolvedNode | undefined,
): KeySpread | null {
  if (node.kind.role === "router" || node.kind.role === "replica") return null;
  const nodeKeys = node.kind.hashedKeys(node.rawSettings);
  if (nodeKeys !== null || router === undefined) return nodeKeys;
  const targets = new Set(outgoingEdges(resolved, router).map(({ primary }) => primary.index));
  return targets.size === 1 ? router.kind.hashedKeys(router.rawSettings) : null;
}

/**
 * Returns each instance's fraction of a typical consistent hash ring with `virtualNodes` points per instance (Karger et
 * al. 1997). A real ring's layout is random, so one sample would make the result depend on its seed. An instance's arc
 * length is gamma distributed, and this gives each rank its expected length (Blom's approximation), largest first.
 *
 * With weights, the same total number of points is divided proportionally.
 */
export function hashRingFractions(
  instances: number,
  virtualNodes: number,
  weights: readonly number[] | null = null,
): readonly number[] {
  const total = weights?.reduce((sum, weight) => sum + weight, 0) ?? 0;
  const lengths = Array.from({ length: instances }, (_, rank) => {
    const fraction = weights === null || total === 0 ? 1 / instances : (weights[rank] ?? 0) / total;
    const points = Math.round(virtualNodes * instances * fraction);
    return points === 0 ? 0 : gammaUpperQuantile(points, (rank + 0.625) / (instances + 0.25));
  });
  const circumference = sum(lengths);
  return lengths.map((length) => length / circumference);
}

/** Returns the value that a gamma variable exceeds with this probability, by bisection. */
function gammaUpperQuantile(shape: number, probability: number): number {
  return bisect(
    Math.max(0, shape - 6 * Math.sqrt(shape)),
    shape + 6 * Math.sqrt(shape) + 12,
    20,
    (middle) => upperIncompleteGammaRatio(shape, middle) > probability,
  ).middle;
}
