import { isProxy } from "#src/core/component-api/cache-aside.ts";
import { addTo } from "#src/core/util/collections.ts";
import type { ResolvedDesign, ResolvedEdge, ResolvedNode } from "./resolved-design.ts";
import { routingFractions } from "./routing-fractions.ts";

export interface CacheShare {
  readonly cache: ResolvedNode;
  readonly probability: number;
}

/** Returns the caches that serve an edge's lookups, with their shares. Skips the edges for which `isFailed` is true. */
export function cacheShares(
  { outgoing }: Pick<ResolvedDesign, "outgoing">,
  edge: ResolvedEdge,
  isFailed: (edge: ResolvedEdge) => boolean = () => false,
): readonly CacheShare[] {
  const known = new Map<ResolvedNode, ReadonlyMap<ResolvedNode, number>>();
  const sharesAt = (node: ResolvedNode): ReadonlyMap<ResolvedNode, number> => {
    if (node === edge.cache || (node.kind.role === "cache" && !isProxy(node))) return new Map([[node, 1]]);
    const cached = known.get(node);
    if (cached !== undefined) return cached;
    // A loop among proxies adds nothing.
    known.set(node, new Map());
    const routed = (outgoing[node.index] ?? []).filter(
      (next) => next.cache !== null && !isFailed(next) && sharesAt(next.target).size > 0,
    );
    const primary = routed.filter(({ condition, mode }) => condition !== "fallback" && mode === "synchronous");
    const targets = primary.length > 0 ? primary : routed;
    const fractions = targets.length === 0 ? [] : routingFractions(node, targets, "hash");
    const shares = new Map<ResolvedNode, number>();
    for (const [index, { target }] of targets.entries())
      for (const [cache, share] of sharesAt(target)) addTo(shares, cache, share * (fractions[index] ?? 0));
    known.set(node, shares);
    return shares;
  };
  return isFailed(edge) ? [] : [...sharesAt(edge.target)].map(([cache, probability]) => ({ cache, probability }));
}
