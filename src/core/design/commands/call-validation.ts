import type { Design, DesignEdge } from "../document.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { omit, without } from "./command-result.ts";

/**
 * Returns the reason that an edge can't be a call, or null if it can. If inference is enabled for the edge, it may form
 * a cycle, because inference breaks cycles.
 */
export function invalidCallReason(
  design: Design,
  { source, target, guessed }: Pick<DesignEdge, "source" | "target" | "guessed">,
  kinds: KindDirectory,
): string | null {
  const [from, to] = [design.nodes.get(source), design.nodes.get(target)];
  const nameOf = (node: typeof from) => node?.name ?? node?.id ?? "";
  if (kinds.isSource(to?.kind ?? "")) return "A client can't receive calls.";
  const container = [from, to].find((node) => kinds.isContainer(node?.kind ?? ""));
  if (container !== undefined) return `${nameOf(container)} is a group, so it can't make or receive calls.`;
  if (source === target || (guessed === undefined && isReachable(design, target, source)))
    return `This would create an infinite call loop between ${nameOf(from)} and ${nameOf(to)}.`;
  return null;
}

/**
 * Marks a reconnected edge as display-only if it can't be a call. If inference is enabled for the edge, inference
 * decides instead.
 */
export function markDrawnOnlyIfInvalid(design: Design, edge: DesignEdge, kinds: KindDirectory): DesignEdge {
  if (edge.guessed !== undefined) return edge.drawnOnly === false ? omit(edge, "drawnOnly") : edge;
  const others = { ...design, edges: without(design.edges, new Set([edge.id])) };
  return invalidCallReason(others, edge, kinds) === null ? edge : { ...edge, drawnOnly: true };
}

/** Tests reachability over unconditional calls only. A cycle with a conditional call eventually terminates. */
function isReachable({ edges }: Design, from: string, to: string): boolean {
  const next = new Map<string, string[]>();
  for (const edge of edges.values()) {
    if (!isUnconditionalCall(edge)) continue;
    const targets = next.get(edge.source);
    if (targets === undefined) next.set(edge.source, [edge.target]);
    else targets.push(edge.target);
  }
  // A Set iterator also visits entries that are added during iteration.
  const reached = new Set([from]);
  for (const id of reached) for (const target of next.get(id) ?? []) reached.add(target);
  return reached.has(to);
}

function isUnconditionalCall({ drawnOnly, settings = {} }: DesignEdge): boolean {
  const { calls = 1, condition = "always", mode, endsLoop } = settings;
  const limitsLoop = (typeof calls === "number" && calls < 1) || endsLoop === true;
  return drawnOnly !== true && !limitsLoop && condition === "always" && mode !== "replication";
}
