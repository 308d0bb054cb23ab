import { zipfDemand } from "#src/core/engine/caching/cache-demand.ts";
import { maxOf, sumBy, unique } from "#src/core/util/collections.ts";
import { callRateOf, lookupsOf } from "../node-queries.ts";
import type { CallFacts, NodeFacts } from "../rule-facts.ts";

/** Returns the calls that a cache miss triggers. With cache-aside, the callers make them. Otherwise the cache does. */
export function callsOnMiss(cache: NodeFacts): readonly CallFacts[] {
  const cacheAsideCalls = lookupsOf(cache).flatMap(({ from, cacheId }) =>
    from.callees.filter(({ of, condition }) => of === cacheId && condition === "miss"),
  );
  return cacheAsideCalls.length > 0
    ? unique(cacheAsideCalls)
    : cache.callees.filter(({ mode }) => mode === "synchronous");
}

/** Returns the mean latency of a fetch on a miss, including queueing. Null if there's no steady state or no origin. */
export function meanFetchMs(cache: NodeFacts): number | null {
  const calls = callsOnMiss(cache);
  if (callRateOf(calls) === 0 || calls.some(({ to }) => to.metrics.residenceMs.mean === null)) return null;
  return (
    sumBy(calls, (call) => call.callsPerSecond * (Number(call.to.metrics.residenceMs.mean) + call.networkMs)) /
    callRateOf(calls)
  );
}

const hottestKeyCache = new WeakMap<object, number>();

/** Returns the hottest key's fraction of reads, or null if the key count isn't set. */
export function hottestKeyFractionOf(
  cache: NodeFacts,
  settings: { readonly keys: number | null; readonly skew: number },
): number | null {
  const { keys, skew } = settings;
  const computed = cache.metrics.cache?.hottestKeyShare ?? null;
  if (computed !== null || keys === null) return computed;
  return hottestKeyCache.getOrInsertComputed(settings, () => {
    const classes = zipfDemand(keys, skew);
    return maxOf(classes, ({ rate }) => rate) / sumBy(classes, (each) => each.keys * each.rate);
  });
}
