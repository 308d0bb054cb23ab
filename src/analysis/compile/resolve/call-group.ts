import { ascending } from "#src/core/util/collections.ts";
import { callerWaits } from "./caller-waits.ts";
import type { ResolvedEdge } from "./resolved-design.ts";

export interface CallGroup {
  readonly edges: readonly ResolvedEdge[];
  readonly fallbacks: readonly ResolvedEdge[];
  /** The request succeeds even if the whole group fails, including its fallbacks. */
  readonly isOptional?: boolean;
}

/**
 * Builds a group of parallel calls and their fallbacks. With a quorum or a fallback, failures of optional calls can't
 * be ignored: they must not count toward the quorum, and must trigger the fallback. So the calls become required, and
 * the group is optional if all of them were.
 */
export function createCallGroup(edges: readonly ResolvedEdge[], fallbacks: readonly ResolvedEdge[]): CallGroup {
  if (!edges.some(({ optional }) => optional)) return { edges, fallbacks };
  const syncEdges = edges.filter((edge) => callerWaits(edge));
  const isOptional = syncEdges.every(({ optional }) => optional);
  const hasQuorum = syncEdges.length > 1 && syncEdges.some(({ quorum }) => quorum !== null);
  const isBacked = isOptional && fallbacks.length > 0 && syncEdges.every(({ cache }) => cache === null);
  if (!hasQuorum && !isBacked) return { edges, fallbacks };
  return { edges: edges.map((edge) => ({ ...edge, optional: false })), fallbacks, isOptional };
}

/** @param allEdges All outgoing edges, including those that this request skips. */
export function groupByOrder(edges: readonly ResolvedEdge[], allEdges: readonly ResolvedEdge[]): readonly CallGroup[] {
  const lookups = new Map<string, ResolvedEdge>();
  for (const edge of edges) {
    const { cache, operation } = edge;
    // If a request reads a cache and later writes to it, order the cache by the read.
    if (cache === null || (operation === "write" && lookups.has(cache.node.id))) continue;
    lookups.set(cache.node.id, edge);
  }
  // A database or tier that is listed before its cache is still called after it. The depth ends a loop of conditions.
  const orderAt = (edge: ResolvedEdge, depth: number): number => {
    const lookup = edge.of === null || edge.hasExplicitOrder ? undefined : lookups.get(edge.of);
    if (lookup === undefined || depth === lookups.size) return edge.order;
    const cacheOrder = orderAt(lookup, depth + 1);
    return edge.order <= cacheOrder ? (cacheOrder + Math.floor(cacheOrder) + 1) / 2 : edge.order;
  };
  const orderOf = (edge: ResolvedEdge): number => orderAt(edge, 0);
  const byOrder = new Map<number, { edges: ResolvedEdge[]; fallbacks: ResolvedEdge[] }>();
  const sorted = [...edges].sort(ascending(orderOf));
  for (const edge of sorted) {
    if (edge.condition === "fallback") continue;
    byOrder.getOrInsertComputed(orderOf(edge), () => ({ edges: [], fallbacks: [] })).edges.push(edge);
  }
  const groups = [...byOrder];
  for (const edge of sorted) {
    if (edge.condition !== "fallback") continue;
    // A fallback with the same `order` as a call applies only to that call. If the call is skipped, so is the fallback.
    const isBacked = (other: ResolvedEdge) => other.condition !== "fallback" && other.order === edge.order;
    if (allEdges.some(isBacked)) {
      const backed = edges.find(isBacked);
      if (backed !== undefined) byOrder.get(orderOf(backed))?.fallbacks.push(edge);
      continue;
    }
    // Any other fallback applies to the previous call, or else to the first call. With no other call, it never runs.
    const before = groups.filter(([order]) => order <= orderOf(edge)).at(-1);
    (before ?? groups[0])?.[1].fallbacks.push(edge);
  }
  return groups.map(([, group]) => createCallGroup(group.edges, group.fallbacks));
}
