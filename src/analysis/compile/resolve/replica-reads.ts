import type { Program, RouteOption } from "#src/core/engine/model/analysis-model.ts";
import { sumBy } from "#src/core/util/collections.ts";
import type { ResolvedDesign, ResolvedEdge, ResolvedNode } from "./resolved-design.ts";

/**
 * Returns the replicas that serve a caller's reads under the primary's `readFrom` setting. Empty if the primary serves
 * them.
 */
export function readReplicasOver(resolved: ResolvedDesign, edge: ResolvedEdge): readonly ResolvedNode[] {
  const { source, target, mode } = edge;
  if (mode === "replication" || (target.settings["readFrom"] ?? "primary") === "primary") return [];
  const replicas = replicasOf(resolved, target);
  const hasOwnConnection = replicas.some(({ index }) => resolved.incoming[index]?.some((to) => to.source === source));
  return hasOwnConnection ? [] : replicas.filter(({ settings }) => settings["failoverOnly"] !== true);
}

/** Returns a primary's replicas, including replicas of replicas. */
export function replicasOf({ outgoing }: ResolvedDesign, primary: ResolvedNode): readonly ResolvedNode[] {
  const found = new Set([primary]);
  for (const { index } of found)
    for (const { mode, target } of outgoing[index] ?? [])
      if (mode === "replication" && target.kind.role === "replica") found.add(target);
  return [...found].slice(1);
}

/** Returns the data store that a replica replicates. Returns any other node unchanged. */
export function primaryOf({ incoming }: ResolvedDesign, node: ResolvedNode): ResolvedNode {
  return incoming[node.index]?.[0]?.primary ?? node;
}

interface ReadDestination {
  readonly node: ResolvedNode;
  /** Relative traffic weight, or 0 if the node is down. */
  readonly weight: number;
  readonly step: Program;
}

/**
 * Spreads reads across a primary and its replicas. With `readFrom: "replicas"`, the primary serves reads only if no
 * replica is up.
 */
export function routeReads(primary: ResolvedNode, destinations: readonly ReadDestination[]): Program {
  const up = destinations.filter(({ weight }) => weight > 0);
  const [first, second] = up;
  if (second === undefined) {
    const only = first ?? destinations[0];
    if (only === undefined) throw new Error(`Reads of ${primary.node.id} have no destination`);
    return only.step;
  }
  const isSpare = ({ node }: ReadDestination): boolean =>
    node === primary && primary.settings["readFrom"] === "replicas";
  const total = sumBy(up, (destination) => (isSpare(destination) ? 0 : destination.weight));
  const options = up.map((destination): RouteOption => {
    const { node, weight, step } = destination;
    return isSpare(destination)
      ? { fraction: 0, step, target: node.index, isSpare: true }
      : { fraction: weight / total, step, target: node.index };
  });
  return { op: "route", policy: "random", options };
}
