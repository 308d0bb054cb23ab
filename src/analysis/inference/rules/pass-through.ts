import { reachableFrom } from "#src/core/util/graph.ts";
import { forwards, isCoordinator, isService, type SketchEdge, type SketchNode } from "../sketch.ts";
import { isOrdinaryCall, isOverhead } from "./node-traffic.ts";
import { configKinds } from "./side-calls.ts";
import { isAdmissionCall } from "./weighted-calls.ts";

/**
 * Points each call to a pass-through box, such as a circuit breaker, at the component behind the box. The rules then
 * guess that call as if the box weren't there, and the box relays all of it.
 * @param order nodes in topological order, callers first
 * @returns a function that restores the drawn connections
 */
export function lookThroughBoxes(order: readonly SketchNode[]): () => void {
  const drawn = new Map<SketchEdge, Pick<SketchEdge, "target" | "label">>();
  const callers = new Map<SketchNode, SketchEdge[]>();
  // The last box of a chain goes first, so that the box before it already leads to the final target.
  for (const box of order.toReversed()) {
    const relayed = relayedCallOf(box);
    if (relayed === null) continue;
    const { target } = relayed;
    for (const edge of box.incoming) {
      drawn.set(edge, { target: box, label: edge.label });
      edge.target = target;
      edge.relayedBy = relayed;
      if (edge.label.size === 0) edge.label = relayed.label;
    }
    if (!callers.has(target)) callers.set(target, target.incoming);
    target.incoming = target.incoming.flatMap((edge) => (edge === relayed ? box.incoming : edge));
    relayed.isRelayed = true;
  }
  return () => {
    for (const [edge, ends] of drawn) Object.assign(edge, ends);
    for (const [target, incoming] of callers) target.incoming = incoming;
  };
}

/** Returns the one call that a box makes for each request, or null if the box decides anything about its requests. */
function relayedCallOf(box: SketchNode): SketchEdge | null {
  if (box.hasJourney || box.incoming.length === 0 || !isPassThrough(box)) return null;
  const [call, other] = box.outgoing.filter(isMainCall);
  if (call === undefined || other !== undefined || call.values.has("condition")) return null;
  if (call.skippedBy.size > 0) return null;
  if (call.values.has("endsLoop") || box.incoming.some(({ values }) => values.has("endsLoop"))) return null;
  // The routing rules choose among a client's entry points and a router's backends, whatever is behind them.
  const isBackend = isService(call.target) || forwards(call.target);
  const isLookedThrough = ({ source }: SketchEdge): boolean =>
    followsCode(source) || (!isBackend && isPassThrough(source));
  return box.incoming.every(isLookedThrough) ? call : null;
}

/** Whether a node runs code, or only passes on the calls of nodes that do. */
function followsCode(node: SketchNode): boolean {
  const callersOf = (each: SketchNode): readonly SketchNode[] =>
    isPassThrough(each) && each.outgoing.length === 1 ? each.incoming.map(({ source }) => source) : [];
  return [...reachableFrom([node], callersOf)].every((each) => each.role === "server" || callersOf(each).length > 0);
}

/** Whether a component only forwards its requests: a router, or a proxy that caches nothing. */
export function isPassThrough({ kind, role, record }: SketchNode): boolean {
  if (role === "router") return kind !== "dns";
  const isProxy = kind === "reverse-proxy" || kind === "forward-proxy";
  return isProxy && !record.settings?.["hitRatio"];
}

function isMainCall(edge: SketchEdge): boolean {
  const { source, target } = edge;
  if (!isOrdinaryCall(edge)) return false;
  // The cache behind a rate limiter holds its counters.
  if (source.outgoing.length === 1) return target.role !== "cache" || !isAdmissionCall(edge);
  return !isOverhead(edge) && !isAdmissionCall(edge) && !isCoordinator(target) && !configKinds.has(target.kind);
}
