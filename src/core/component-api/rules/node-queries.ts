import { maxBy, sumBy } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import type { CallFacts, ChangedDesign, DesignFacts, JourneyFacts, NodeFacts } from "./rule-facts.ts";
import { numericSetting } from "./rule-helpers.ts";

/** Returns a node and all nodes downstream of it. */
export function downstreamNodes(node: NodeFacts): ReadonlySet<NodeFacts> {
  return reachableFrom([node], (next) => next.callees.map(({ to }) => to));
}

/** Returns a node and all nodes upstream of it. */
export function upstreamNodes(node: NodeFacts): ReadonlySet<NodeFacts> {
  return reachableFrom([node], (next) => next.callers.map(({ from }) => from));
}

/**
 * Returns true if any node might saturate when this node forwards `factor` times its traffic. This cheap check doesn't
 * solve the model: downstream load grows by at most `factor`, and upstream nodes are affected only if they use blocking
 * I/O or connection pools.
 */
export function mayOverload(node: NodeFacts, factor: number): boolean {
  for (const { from } of lookupsOf(node)) {
    for (const { metrics } of downstreamNodes(from)) {
      const scaledUtilization = metrics.offeredUtilization * factor;
      // 0 × Infinity is NaN, so assume that overload is possible.
      if (scaledUtilization >= 1 || Number.isNaN(scaledUtilization)) return true;
    }
  }
  for (const caller of upstreamNodes(node)) {
    if (isBlocking(caller) || caller.callees.some(({ connections }) => connections !== null)) return true;
  }
  return false;
}

/**
 * Returns the fraction of each journey's requests that newly fail in a changed design. If a queue on the path grows
 * without bound, all requests count. Omits unaffected journeys.
 */
export function affectedJourneys(design: DesignFacts, changed: ChangedDesign): ReadonlyMap<string, number> {
  const affected = new Map<string, number>();
  for (const { id, offeredPerSecond, completedPerSecond, latencyMs } of design.journeys) {
    const after = changed.journey(id);
    if (after === null || offeredPerSecond === 0) continue;
    const successRatio = completedPerSecond / offeredPerSecond;
    const isUnbounded = latencyMs.mean !== null && after.completedPerSecond > 0 && after.latencyMs(50) === null;
    const lost = isUnbounded ? successRatio : successRatio - after.completedPerSecond / after.offeredPerSecond;
    if (lost > 1e-6) affected.set(id, lost);
  }
  return affected;
}

/** Returns the journeys that write to a node, with the fraction of their requests that reach it. */
export function writersOf(node: NodeFacts): ReadonlyMap<string, number> {
  return requestFractionsOf(node.visits.filter(({ writesPerSecond }) => writesPerSecond > 0));
}

/** Returns the fraction of each journey's requests that make these visits. */
export function requestFractionsOf(visits: NodeFacts["visits"]): ReadonlyMap<string, number> {
  return new Map(visits.map(({ journey, share }) => [journey.id, share]));
}

/** Whether almost every request or message of the caller makes this call. */
export const isAlwaysCalled = ({ from, callsPerSecond }: CallFacts): boolean =>
  callsPerSecond >= 0.99 * from.metrics.completedPerSecond;

/** Returns the loosest latency SLO of the journeys that reach both ends of a call, or 0 if they have none. */
export function latencySloMsOf({ from, to }: CallFacts): number {
  const visits = to.visits.filter(({ journey }) => from.visits.some((visit) => visit.journey === journey));
  return Math.max(0, ...visits.flatMap(({ journey }) => journey.targets.map(({ ms }) => ms)));
}

/** Returns a node's total concurrency across all instances. */
export function totalConcurrencyOf(node: NodeFacts): number {
  return instancesOf(node) * (numericSetting(node, "concurrency") ?? 1);
}

/** Above this utilization, a node has no headroom even if its queue is bounded. */
const nearSaturation = 0.99;

/** Returns true if arrivals are between 99% and 100% of capacity. */
export function isJustBelowCapacity(node: {
  readonly arrivalsPerSecond: number;
  readonly capacityPerSecond: number | null;
}): boolean {
  const utilization = node.arrivalsPerSecond / (node.capacityPerSecond ?? Number.POSITIVE_INFINITY);
  return utilization > nearSaturation && utilization <= 1;
}

/** Returns true if the node avoids overload only because callers time out and skip their remaining calls. */
export function isCappedByTimeouts(metrics: NodeFacts["metrics"]): boolean {
  return !metrics.saturated && isJustBelowCapacity(metrics) && metrics.unclippedUtilization > 1 / nearSaturation;
}

/** Returns the calls to a cache. If it's behind a proxy, they're the calls to the proxy. */
export function lookupsOf(cache: NodeFacts): readonly CallFacts[] {
  const before = ({ from }: CallFacts) =>
    from.role === "router" ? from.callers.filter(({ cacheId }) => cacheId !== null) : [];
  return [...reachableFrom(cache.callers, before)].filter((call) => before(call).length === 0);
}

export const instancesOf = ({ metrics }: NodeFacts): number => metrics.instances ?? 1;

/** Whether a provider runs the node, so that its availability is an SLA. */
export const isManaged = ({ metrics }: NodeFacts): boolean => metrics.availabilityFrom === "service-level";

/** Whether a request occupies a thread while it waits for a call. */
export const isBlocking = ({ settings }: NodeFacts): boolean => settings["holdsWorkerWhileWaiting"] === true;

export const idleThreadsOf = (node: NodeFacts): number => totalConcurrencyOf(node) * (1 - node.metrics.utilization);

export const isActiveSyncCall = ({ mode, callsPerSecond }: CallFacts): boolean =>
  mode === "synchronous" && callsPerSecond > 0;

export const callRateOf = (calls: readonly CallFacts[]): number => sumBy(calls, ({ callsPerSecond }) => callsPerSecond);

/** Returns the innermost group of this type that contains the node. */
export function groupOf({ groups }: NodeFacts, type: string): NodeFacts["groups"][number] | undefined {
  return groups.find(({ kind }) => kind === type);
}

type LatencySlo = JourneyFacts["targets"][number] & { readonly journey: JourneyFacts };

export function latencySlosOf(visits: NodeFacts["visits"]): readonly LatencySlo[] {
  return visits.flatMap(({ journey }) => journey.targets.map((target) => ({ ...target, journey })));
}

export const isMet = ({ actualMs, ms }: JourneyFacts["targets"][number]): boolean =>
  actualMs !== null && actualMs <= ms;

/** Returns the SLO with the least margin after a change. A latency of null is unbounded. */
export function findTightestSlo(slos: readonly LatencySlo[], latencyAfter: (slo: LatencySlo) => number | null) {
  const changed = slos.map((slo) => {
    const afterMs = latencyAfter(slo);
    return { ...slo, afterMs, isMissed: afterMs === null || afterMs > slo.ms };
  });
  return maxBy(changed, ({ afterMs, ms }) => (afterMs ?? Number.POSITIVE_INFINITY) / ms);
}

/** Whether the user runs the node, so that its availability comes from failures and repairs. */
export const isSelfHosted = ({ metrics }: NodeFacts): boolean => metrics.availabilityFrom === "failures-and-repairs";

/** Returns the design's total request rate, or the rate of these fractions of each journey's requests. */
export function requestRateOf({ journeys }: DesignFacts, fractions?: ReadonlyMap<string, number>): number {
  return sumBy(journeys, ({ id, offeredPerSecond }) => offeredPerSecond * (fractions ? (fractions.get(id) ?? 0) : 1));
}
