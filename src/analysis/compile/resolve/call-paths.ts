import { picksOneTarget } from "./copies.ts";
import { isTarget } from "./listed-targets.ts";
import type { ResolvedEdge, ResolvedNode } from "./resolved-design.ts";

/** Whether a component passes a request along its path. Any other component picks a path for each of its calls. */
export function followsPaths(node: Pick<ResolvedNode, "kind" | "expectations">): boolean {
  return node.kind.role === "cache" || (node.kind.role === "router" && picksOneTarget(node));
}

/** Returns the calls that apply to a request. After path 1, a path's own targets replace those without a path. */
export function callsOnPath(calls: readonly ResolvedEdge[], path = 1): readonly ResolvedEdge[] {
  if (!calls.some((call) => call.path !== undefined && followsPaths(call.source))) return calls;
  const own = calls.filter((call) => call.path === path);
  const isReplaced = (call: ResolvedEdge): boolean =>
    own.some(({ index }) => index === call.index) ||
    (path > 1 && call.callIndex !== undefined && isTarget(call) && own.some(isTarget));
  return calls.filter((call) => own.includes(call) || (call.path === undefined && !isReplaced(call)));
}

/** Returns the path of the request that a call's target gets. It's undefined for path 1, and at the end of a path. */
export function pathOver(call: ResolvedEdge, incoming: number | undefined): number | undefined {
  const path = call.path ?? incoming ?? 1;
  return path > 1 && followsPaths(call.target) ? path : undefined;
}
