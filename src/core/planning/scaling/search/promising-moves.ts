import type { ResolvedDesign } from "#src/core/compile/resolve/resolved-design.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { Move } from "#src/core/sizing/move.ts";
import type { Bottleneck } from "../scaling-plan.ts";
import type { Sizing } from "../sizing/size-architecture.ts";

/** Whether a move could improve on a sizing. This spares the search most of its trials. */
export function isPromising(move: Move, sizing: Sizing): boolean {
  const { violations, architecture } = sizing;
  if (violations.length > 0) return violations.some((each) => mayRelieve(move, each, architecture.compiled.resolved));
  if (move.type === "redundancy" || move.type === "pooler") return false;
  // A move saves money only by shrinking something that had to grow, or by avoiding usage-based charges.
  const affected = affectedNodes(move, architecture.compiled.resolved);
  const hasGrown = architecture.sizes.some(
    ({ key, node, min }) => affected.has(node) && (sizing.values.get(key) ?? min) > min,
  );
  return hasGrown || (offloadsTraffic(move) && sizing.trial.cost().monthlyByUse > 0);
}

export function mayRelieve(move: Move, bottleneck: Bottleneck, resolved: ResolvedDesign): boolean {
  if (move.type === "redundancy") return bottleneck.type === "availability";
  if (bottleneck.type === "availability" || bottleneck.type === "latency") return move.type !== "pooler";
  if (bottleneck.type !== "utilization" || bottleneck.resource === "capacity" || bottleneck.resource === "rate-limit")
    return move.type !== "pooler" && affectedNodes(move, resolved).has(bottleneck.node);
  // Connections and links join a component to its neighbors, so a change on either side can help.
  const node = resolved.nodeById.get(bottleneck.node);
  const callees = (resolved.outgoing[node?.index ?? -1] ?? []).map(({ target }) => target.node.id);
  return [bottleneck.node, ...callees].some((id) => affectedNodes(move, resolved).has(id));
}

function offloadsTraffic({ type }: Move): boolean {
  return type === "cache" || type === "cdn" || type === "batching" || type === "queue";
}

/** Returns the IDs of the components whose load or capacity a move can change. */
function affectedNodes(move: Move, { nodeById, outgoing, incoming }: ResolvedDesign): ReadonlySet<string> {
  const target = nodeById.get(move.node);
  if (target === undefined) return new Set([move.node]);
  const reached = new Set([target]);
  for (const node of reached) {
    for (const edge of outgoing[node.index] ?? [])
      if (offloadsTraffic(move) || edge.mode === "replication") reached.add(edge.target);
  }
  // A caller that blocks on the component needs fewer threads if the call gets faster.
  const callers = offloadsTraffic(move) ? (incoming[target.index] ?? []).map(({ source }) => source) : [];
  const affected = [...reached, ...callers.filter(({ serving }) => serving?.holdsWorkerWhileWaiting === true)];
  const machines = affected.flatMap(({ node }) => node.parent ?? []);
  return new Set([...affected.map(({ node }) => ownerId(node.id)), ...machines]);
}
