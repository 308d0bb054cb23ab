import { maxOf } from "#src/core/util/collections.ts";
import type { SimulationPlan, TimedEffect } from "../plan.ts";
import type { Collapse, ReplicationTimeSeries, SeriesRecord } from "../replication-record.ts";

/** In a retry storm, every call times out at least once. This leaves room for noise. */
const TIMEOUTS_PER_CALL = 0.75;
/** Shorter episodes can be bursts that would pass. The unit is the time that one call takes to use all its attempts. */
const MIN_CALL_DURATIONS = 4;
const MIN_TIMEOUTS = 30;

/**
 * Returns when and where a run collapsed, or null if it didn't. A run has collapsed if these conditions are true from
 * some time until its end:
 *
 * - Calls on an edge time out and are retried, and most of them fail.
 * - A resource behind that edge is overloaded, but could serve the first attempts alone. Otherwise, it's a plain
 * overload.
 * - The storm outlasts every fault that started during the run.
 *
 * The result is as precise as the interval of the time series.
 */
export function findCollapse(plan: SimulationPlan, { series }: ReplicationTimeSeries): Collapse | null {
  const { intervalMs, intervals } = series;
  const faultsEndMs = maxOf(plan.timeline, (effect) => faultEndMs(effect), 0);
  let first: Collapse | null = null;
  for (const [edge, durationMs] of retriedCallDurations(plan)) {
    const onset = findOnset(series, edge);
    const from = Math.max(onset, Math.ceil(faultsEndMs / intervalMs));
    if ((intervals - from) * intervalMs < MIN_CALL_DURATIONS * durationMs) continue;
    if (first !== null && first.atMs <= onset * intervalMs) continue;
    const total = (counts: Float64Array | undefined) => counts?.subarray(from).reduce((sum, n) => sum + n, 0) ?? 0;
    if (!failsByTimeout(plan, series, edge, total)) continue;
    const node = findNodeOverloadedByRetries(plan, series, edge, total);
    if (node !== null) first = { atMs: onset * intervalMs, node };
  }
  return first;
}

/** Sums a time series over the period under test. */
type Total = (counts: Float64Array | undefined) => number;

/** An effect that applies to the whole run is part of the system, and so are deployments and scaling. */
function faultEndMs(effect: TimedEffect): number {
  if (effect.type === "cold") return effect.startMs;
  if (effect.type === "scale" || effect.type === "release" || (effect.type === "traffic" && effect.factor <= 1))
    return 0;
  return effect.endMs ?? (effect.startMs === 0 ? 0 : Number.POSITIVE_INFINITY);
}

/** For each edge that retries on timeout, returns the time that a call takes to use all its attempts. */
function retriedCallDurations({ model }: SimulationPlan): ReadonlyMap<number, number> {
  return new Map(
    model.calls.flatMap(({ edge, timeoutMs, retries, backoffMs }) =>
      timeoutMs === null || retries === 0 ? [] : [[edge, timeoutMs * (retries + 1) + backoffMs * (2 ** retries - 1)]],
    ),
  );
}

/** Returns the interval that starts the final period of timeouts: the one after which their excess is the largest. */
function findOnset({ intervals, edgeAttempts, edgeRetries }: SeriesRecord, edge: number): number {
  const counts = edgeRetries[edge];
  let [onset, excess, largest] = [intervals, 0, 0];
  for (let index = intervals - 1; index >= 0 && counts != null; index--) {
    const calls = (edgeAttempts[edge]?.[index] ?? 0) - (counts.retries[index] ?? 0);
    excess += (counts.timeouts[index] ?? 0) - TIMEOUTS_PER_CALL * calls;
    if (excess > largest) [onset, largest] = [index, excess];
  }
  return onset;
}

function failsByTimeout({ behavior }: SimulationPlan, series: SeriesRecord, edge: number, total: Total): boolean {
  const attempts = total(series.edgeAttempts[edge]);
  const calls = attempts - total(series.edgeRetries[edge]?.retries);
  const timeouts = total(series.edgeRetries[edge]?.timeouts);
  // A caller with a fallback hides its failed calls, and a full queue rejects attempts before they time out.
  const failed = Math.max(
    total(series.nodes[behavior.edges[edge]?.source ?? -1]?.failed),
    calls - (attempts - timeouts),
  );
  return timeouts >= Math.max(MIN_TIMEOUTS, TIMEOUTS_PER_CALL * calls) && failed >= calls / 2;
}

/**
 * Returns the deepest node behind the edge that receives more than it serves, or null if there is none or if first
 * attempts alone would overload one. A caller that blocks on an overloaded callee is only a symptom.
 */
function findNodeOverloadedByRetries(
  { model, behavior }: SimulationPlan,
  series: SeriesRecord,
  edge: number,
  total: Total,
): number | null {
  const amplificationAt = measureAmplification(behavior.edges, series, total);
  const downstream = new Set([behavior.edges[edge]?.target ?? -1]);
  for (const node of downstream)
    for (const { source, target } of behavior.edges) if (source === node) downstream.add(target);
  let found: number | null = null;
  for (const node of downstream) {
    for (const [index, station] of model.stations.entries()) {
      if (station.edge === null ? station.node !== node : behavior.edges[station.edge]?.target !== node) continue;
      const counts = series.stations[index];
      const [arrivals, served] = [total(counts?.arrivals), total(counts?.departures)];
      if (arrivals - served <= Math.sqrt(arrivals) || amplificationAt(node) === 1) continue;
      if (arrivals / amplificationAt(node) >= served) return null;
      found = node;
    }
  }
  return found;
}

/** Returns each node's arrivals divided by the arrivals that it would have if no caller on any path retried. */
function measureAmplification(
  edges: SimulationPlan["behavior"]["edges"],
  series: SeriesRecord,
  total: Total,
): (node: number) => number {
  const known = new Map<number, number>();
  return function amplificationAt(node: number): number {
    const value = known.get(node);
    if (value !== undefined) return value;
    // A call cycle reads this value.
    known.set(node, 1);
    let [all, first] = [0, 0];
    for (const [edge, { source, target }] of edges.entries()) {
      if (target !== node) continue;
      const attempts = total(series.edgeAttempts[edge]);
      all += attempts;
      first += (attempts - total(series.edgeRetries[edge]?.retries)) / amplificationAt(source);
    }
    const amplification = first > 0 ? all / first : 1;
    known.set(node, amplification);
    return amplification;
  };
}
