import { isPooler } from "#src/core/component-api/rules/connection-pools.ts";
import type { CallFacts, NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { isStoreRole } from "#src/core/component-api/visit-context.ts";
import { sumBy, unique } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";

/**
 * Retargets a call to a pooler, or to a proxy of one database, at the data stores behind it. Rules about data use this,
 * because a proxy doesn't change what is written. A call to an in-line cache is followed by those behind it.
 * Returns any other call as is.
 */
export function skipProxies(call: CallFacts): readonly CallFacts[] {
  if (call.isInLineLookup) return [call, ...originCallsOf(call).flatMap(skipProxies)];
  if (call.to.role !== "router") return [call];
  const hops = reachableFrom([call], ({ to }) => (to.role === "router" ? to.callees : []));
  const ends = [...hops].filter(({ to }) => to.role !== "router" && to.kind !== "monitoring");
  if (ends.length === 0 || ends.some(({ to }) => !isStoreRole(to.role))) return [call];
  if (!isPooler(call.to) && new Set(ends.map(({ to }) => to.primary)).size > 1) return [call];
  const total = sumBy(ends, ({ callsPerSecond }) => callsPerSecond);
  return unique(ends.map(({ to }) => to)).map((to) => {
    const received = sumBy(ends, (end) => (end.to === to || end.to.primary === to ? end.callsPerSecond : 0));
    return { ...call, to, callsPerSecond: call.callsPerSecond * (received / total || 0) };
  });
}

/** Returns a node's calls, including those that are drawn behind its in-line caches. */
export function callsMadeBy({ callees }: NodeFacts): readonly CallFacts[] {
  const withOrigins = (call: CallFacts): readonly CallFacts[] =>
    call.isInLineLookup ? [call, ...originCallsOf(call).flatMap(withOrigins)] : [call];
  return callees.flatMap(withOrigins);
}

/** Returns a caller's part of the calls that are drawn behind its in-line cache. */
function originCallsOf({ from, to, callsPerSecond }: CallFacts): readonly CallFacts[] {
  const total = sumBy(to.callers, (lookup) => lookup.callsPerSecond);
  // With write-around, writes don't call the cache.
  const share = total > 0 ? callsPerSecond / total : 1 / to.callers.length;
  const calls = to.callees.filter(({ mode }) => mode === "synchronous");
  return calls.map((call) => ({ ...call, from, callsPerSecond: call.callsPerSecond * share }));
}

/** Returns the calls to a data store, including those that reach it through proxies. */
export function clientCallsOf(store: NodeFacts): readonly CallFacts[] {
  const before = ({ from }: CallFacts): readonly CallFacts[] =>
    from.callers.filter(({ isInLineLookup }) => isInLineLookup || from.role === "router");
  const hops = [...reachableFrom(store.callers, before)];
  const made = hops.filter(({ from }) => !from.callers.some(({ isInLineLookup }) => isInLineLookup));
  return made.flatMap(skipProxies).filter(({ to }) => to === store);
}
