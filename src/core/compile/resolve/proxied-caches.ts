import { reachableFrom } from "#src/core/util/graph.ts";
import type { ResolvedDesign, ResolvedEdge, ResolvedNode } from "./resolved-design.ts";
import { routingFractions } from "./routing-fractions.ts";

/**
 * Returns the cache that a call looks up: its target, or the first cache behind a proxy that leads only to cache-aside
 * caches. That one stands for all of the proxy's shards in a hit or miss condition.
 */
export function cacheBehind(
  target: ResolvedNode,
  targetsOf: (node: ResolvedNode) => readonly ResolvedNode[],
): ResolvedNode | null {
  if (!isProxy(target)) return target.kind.role === "cache" ? target : null;
  if (!targetsOf(target).some((node) => node.kind.role === "cache" || isProxy(node))) return null;
  const next = (node: ResolvedNode) => (isProxy(node) ? targetsOf(node).filter(isServing) : []);
  const ends = [...reachableFrom([target], next)].filter((node) => !isProxy(node));
  return ends.every(({ expectations }) => expectations.cacheAside === true) ? (ends[0] ?? null) : null;
}

/** A gateway or rate limiter keeps its own counters in a cache, so it isn't a proxy for it. */
function isProxy({ kind, expectations }: ResolvedNode): boolean {
  return kind.role === "router" && expectations.admission !== "asks";
}

function isServing({ expectations }: ResolvedNode): boolean {
  return expectations.incomingMode === "synchronous";
}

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
    if (node.kind.role === "cache") return new Map([[node, 1]]);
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
      for (const [cache, share] of sharesAt(target))
        shares.set(cache, (shares.get(cache) ?? 0) + share * (fractions[index] ?? 0));
    known.set(node, shares);
    return shares;
  };
  return isFailed(edge) ? [] : [...sharesAt(edge.target)].map(([cache, probability]) => ({ cache, probability }));
}
