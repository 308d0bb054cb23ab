import { zipfDemand } from "#src/core/engine/caching/cache-demand.ts";
import { lookupsOf } from "../node-queries.ts";
import type { CallFacts, NodeFacts } from "../rule-facts.ts";

/** Returns the calls that a cache miss triggers. With cache-aside, the callers make them. Otherwise the cache does. */
export function callsOnMiss(cache: NodeFacts): readonly CallFacts[] {
  const cacheAsideCalls = lookupsOf(cache).flatMap(({ from, cacheId }) =>
    from.callees.filter(({ of, condition }) => of === cacheId && condition === "miss"),
  );
  return cacheAsideCalls.length > 0
    ? [...new Set(cacheAsideCalls)]
    : cache.callees.filter(({ mode }) => mode === "synchronous");
}

/** Returns the mean latency of a fetch on a miss, including queueing. Null if there's no steady state or no origin. */
export function meanFetchMs(cache: NodeFacts): number | null {
  let calls = 0;
  let time = 0;
  for (const { to, networkMs, callsPerSecond } of callsOnMiss(cache)) {
    const { mean } = to.metrics.residenceMs;
    if (mean === null) return null;
    calls += callsPerSecond;
    time += callsPerSecond * (mean + networkMs);
  }
  return calls > 0 ? time / calls : null;
}

const hottestKeyCache = new WeakMap<object, number>();

/** Returns the hottest key's fraction of reads, or null if the key count isn't set. */
export function hottestKeyFractionOf(
  cache: NodeFacts,
  settings: { readonly keys: number | null; readonly skew: number },
): number | null {
  const computed = cache.metrics.cache?.hottestKeyShare ?? null;
  if (computed !== null || settings.keys === null) return computed;
  const fraction = hottestKeyCache.get(settings) ?? computeHottestKeyFraction(settings.keys, settings.skew);
  hottestKeyCache.set(settings, fraction);
  return fraction;
}

function computeHottestKeyFraction(keys: number, skew: number): number {
  let maxRate = 0;
  let total = 0;
  for (const { keys: keyCount, rate } of zipfDemand(keys, skew)) {
    maxRate = Math.max(maxRate, rate);
    total += keyCount * rate;
  }
  return maxRate / total;
}
