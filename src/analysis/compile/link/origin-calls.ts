import { isOriginCall } from "../resolve/cache-lookups.ts";
import { applicableEdges } from "../resolve/call-plan.ts";
import type { CallsForKeys, PlanContext } from "../resolve/plan-context.ts";
import { outgoingEdges, type ResolvedDesign, type ResolvedEdge } from "../resolve/resolved-design.ts";
import { planCacheCalls } from "./visit-context.ts";

/**
 * Builds the calls that are drawn behind an in-line cache, for its caller to make. They stay on the drawn connections.
 * Returns null for a read that has no origin, and so needs the cache.
 * @param callerEdges The caller's own calls for this request.
 * @param cacheEdges The cache's calls for it.
 */
export function planOriginCalls(
  lookup: ResolvedEdge,
  callerEdges: readonly ResolvedEdge[],
  cacheEdges: readonly ResolvedEdge[],
  cachePlan: PlanContext,
): CallsForKeys | null {
  const lookups = [...(lookup.lookups ?? []), { edge: lookup.index, callIndex: lookup.callIndex }];
  const ownWrites = cachePlan.operation === "write" ? applicableEdges(callerEdges, cachePlan).filter(isWrite) : [];
  // If the caller has its own connection for writes, the cache's connection to the same origin shows only the misses.
  const isRepeated = ({ condition, target }: ResolvedEdge): boolean =>
    condition === "miss" && ownWrites.some((write) => write.target === target);
  const calls = cacheEdges
    .filter((edge) => isOriginCall(edge) && !isRepeated(edge))
    .map((edge) => ({ ...edge, lookups }));
  if (cachePlan.operation === "read" && applicableEdges(calls, cachePlan).length === 0) return null;
  return (outcome, keys) => planCacheCalls(calls, keys, outcome === "miss" ? keys : 0, cachePlan);
}

function isWrite({ operation, condition }: ResolvedEdge): boolean {
  return operation !== "read" && condition !== "fallback";
}

/** Adds the calls that a caller makes to the origins of its in-line caches. */
export function withOriginCalls(resolved: ResolvedDesign, calls: readonly ResolvedEdge[]): readonly ResolvedEdge[] {
  return calls.flatMap((call) => {
    if (call.isInLine !== true) return [call];
    return [call, ...withOriginCalls(resolved, outgoingEdges(resolved, call.target).filter(isOriginCall))];
  });
}
