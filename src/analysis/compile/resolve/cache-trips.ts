import type { Program } from "#src/core/engine/model/analysis-model.ts";
import type { CallsForKeys, PlanContext } from "./plan-context.ts";
import { branchOnMisses, drawCacheOutcome, emptyProgram, ignoreFailure, sequenceOf } from "./program-steps.ts";
import { operationOver } from "./read-write-operations.ts";
import type { ResolvedEdge, ResolvedNode } from "./resolved-design.ts";

export type CacheEdge = ResolvedEdge & { readonly cache: ResolvedNode };

/** Whether a write goes around the cache. A route can still list it. */
export function writesAround({ cache, callIndex, operation }: ResolvedEdge): boolean {
  const isListedWrite = callIndex !== undefined && operation === "write";
  return cache?.expectations.writes === "around" && !isListedWrite;
}

/** Plans one round trip to an in-line cache, and then the calls behind it. Returns null for any other call. */
export function planInLineTrip(edge: ResolvedEdge, keys: number, context: PlanContext): Program | null {
  const originCalls = context.originCalls?.(edge, keys) ?? null;
  if (originCalls === null) return null;
  if (operationOver(edge, context.operation) === "read")
    return planLookupTrip({ ...edge, cache: edge.target }, keys, () => emptyProgram, context);
  const write = originCalls("miss", keys);
  if (edge.isAvoided === true || writesAround(edge)) return write;
  const call = context.linker.link({ ...edge, stopsAtCache: true }, null, keys);
  return sequenceOf([ignoreFailure({ op: "call", call }), write]);
}

/** Plans one cache round trip for `keys` keys. `dependents` are the caller's own calls on a hit or a miss. */
export function planLookupTrip(edge: CacheEdge, keys: number, dependents: CallsForKeys, context: PlanContext): Program {
  const originCalls = context.originCalls?.(edge, keys) ?? null;
  const cacheEdge: CacheEdge = originCalls === null ? edge : { ...edge, stopsAtCache: true };
  const forKeys: CallsForKeys = (outcome, count) =>
    count === 0
      ? emptyProgram
      : sequenceOf([originCalls?.(outcome, count) ?? emptyProgram, dependents(outcome, count)]);
  if (edge.isInLine === true && edge.isAvoided === true) return forKeys("miss", keys);
  const hitRatio = cacheEdge.cache.hitRatio ?? 0;
  const then = (missed: number): Program => sequenceOf([forKeys("hit", keys - missed), forKeys("miss", missed)]);
  if (!cacheEdge.optional)
    return lookupProgram(cacheEdge, keys, then(0), branchOnMisses(keys, hitRatio, then), context);
  // If the cache call fails, the keys that would have hit also count as misses.
  return drawCacheOutcome(cacheEdge.cache.index, keys, hitRatio, (missed) => {
    const call = context.linker.link(cacheEdge, missed === 0 ? "hit" : "miss", keys);
    const attempt = sequenceOf([{ op: "call", call }, forKeys("hit", keys - missed)]);
    return sequenceOf([
      { op: "fallback", attempt, otherwise: forKeys("miss", keys - missed) },
      forKeys("miss", missed),
    ]);
  });
}

export function lookupProgram(
  cacheEdge: CacheEdge,
  keys: number,
  hit: Program,
  miss: Program,
  context: PlanContext,
): Program {
  const hitRatio = cacheEdge.cache.hitRatio ?? 0;
  return {
    op: "lookup",
    ...(cacheEdge.cache !== cacheEdge.target && { cache: cacheEdge.cache.index }),
    hitRatio,
    callOnHit: context.linker.link(cacheEdge, "hit", keys),
    callOnMiss: context.linker.link(cacheEdge, "miss", keys),
    hit,
    miss,
    ...(keys > 1 && { hitRatio: hitRatio ** keys, keys: { count: keys, hitRatio } }),
  };
}
