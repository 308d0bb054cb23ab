import { isCacheCondition } from "#src/core/design/queries.ts";
import type { CallGroup } from "./call-group.ts";
import type { ResolvedEdge } from "./resolved-design.ts";

/** The results of a request's earlier lookups, by cache ID. */
export type CacheOutcomes = ReadonlyMap<string, "hit" | "miss">;

/** A cache read whose result decides later calls. */
export interface Lookup {
  readonly edge: ResolvedEdge;
  readonly cacheId: string;
  /** The calls that depend on the result, directly or through another cache. */
  readonly dependents: ReadonlySet<ResolvedEdge>;
}

/** Returns the lookups among parallel calls, one per cache. */
export function findLookups(
  edges: readonly ResolvedEdge[],
  later: readonly CallGroup[],
  outcomes: CacheOutcomes,
): readonly Lookup[] {
  const lookups: Lookup[] = [];
  for (const edge of edges) {
    const cacheId = cacheReadBy(edge);
    if (cacheId === null || outcomes.has(cacheId) || lookups.some((other) => other.cacheId === cacheId)) continue;
    const caches = new Set([cacheId]);
    const dependents = new Set<ResolvedEdge>();
    for (const call of later.flatMap((group) => group.edges)) {
      if (!isCacheCondition(call.condition) || !caches.has(call.of ?? "")) continue;
      dependents.add(call);
      caches.add(cacheReadBy(call) ?? cacheId);
    }
    if (dependents.size > 0) lookups.push({ edge, cacheId, dependents });
  }
  return lookups;
}

/** Returns the index after the last group that depends on a lookup at `start`, or on one inside its branches. */
export function endOfBranches(groups: readonly CallGroup[], start: number, outcomes: CacheOutcomes): number {
  let last = start;
  for (let index = start; index <= last; index++)
    for (const { dependents } of findLookups(groups[index]?.edges ?? [], groups.slice(index + 1), outcomes))
      last = Math.max(
        last,
        groups.findLastIndex(({ edges }) => edges.some((edge) => dependents.has(edge))),
      );
  return last + 1;
}

function cacheReadBy({ cache, operation }: ResolvedEdge): string | null {
  return cache === null || operation === "write" ? null : cache.node.id;
}
