import { upstreamEdges } from "#src/core/compile/link/request-deadline.ts";
import type { ResolvedEdge, ResolvedNode } from "#src/core/compile/resolve/resolved-design.ts";
import { edgeCallRate } from "#src/core/compile/results/edge-reports.ts";
import { stationResultOf } from "#src/core/compile/results/solved-design.ts";
import { copyOutcomes, type OutcomeProbabilities } from "#src/core/engine/flow/outcome-probabilities.ts";
import { solveTraffic, type Traffic } from "#src/core/engine/flow/traffic-equations.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { TCP_CONNECT_TIMEOUT_MS } from "#src/core/engine/model/upstream.ts";
import { backlogRecoveryMs } from "#src/core/engine/queueing/recovery-time.ts";
import { withoutAsyncCalls } from "#src/core/engine/solve/closed-journeys.ts";
import { getOrCreate } from "#src/core/util/collections.ts";
import { computeBacklogs, computeDownstreamDrains } from "./backlog-and-data-loss.ts";
import type { Baseline } from "./baseline.ts";
import type { RecoveryDelay } from "./outage-impact-types.ts";
import type { SettledCascade } from "./settle-cascade.ts";

interface Flows {
  /**
   * Probabilities of call outcomes, ignoring async calls. Used for traffic with a fixed request rate, which keeps
   * arriving during an outage.
   */
  readonly conditions: OutcomeProbabilities;
  readonly synchronous: Traffic;
  /** Traffic at peak load if every retryable attempt times out. */
  readonly retried: Traffic;
}

const flowsCache = new WeakMap<Baseline, Flows>();

/**
 * Returns the longest recovery delay after an outage of `forMs`: a request backlog, an open circuit breaker, or a
 * message backlog. Returns null if recovery is immediate.
 */
export function computeRecoveryDelay(baseline: Baseline, during: SettledCascade, forMs: number): RecoveryDelay | null {
  const open = findOpenBreakers(baseline, during, forMs);
  const { edges } = during.compiled.resolved;
  const backlogs = computeBacklogs(baseline, during, forMs);
  const messages = backlogs.flatMap(({ node, drainMs }): readonly RecoveryDelay[] => {
    if (drainMs === null) return [];
    // An open circuit breaker blocks the consumer even after the outage ends, so more messages accumulate.
    const cutOffMs = Math.max(
      0,
      ...open
        .filter(({ edge }) =>
          [edge, ...upstreamEdges(edges, edge.source)].some(({ source }) => source.node.id === node),
        )
        .map(({ openMs }) => openMs),
    );
    const longer = cutOffMs === 0 ? [] : computeBacklogs(baseline, during, forMs + cutOffMs);
    return [
      { node, by: "messages", lastsMs: cutOffMs + (longer.find((item) => item.node === node)?.drainMs ?? drainMs) },
    ];
  });
  return longestOf([
    ...requestBacklogDelays(baseline, during, forMs),
    ...open.map(({ edge, openMs }): RecoveryDelay => ({ node: edge.target.node.id, by: "breaker", lastsMs: openMs })),
    ...messages,
    ...computeDownstreamDrains(baseline, during, backlogs, forMs),
  ]);
}

/** Returns the time that each node needs to drain queued requests and pending retries. */
function requestBacklogDelays(baseline: Baseline, during: SettledCascade, forMs: number): readonly RecoveryDelay[] {
  const { compiled, prepared, loadIndependent } = baseline.analysis;
  const pending = pendingVisits(baseline, during, forMs);
  if (pending.length === 0) return [];
  const { conditions, retried } = flowsOf(baseline);
  const journeys = pending.map(({ routine, count }) => ({
    routine,
    ratePerSecond: count,
    closed: null,
    latencyTargets: [],
  }));
  const pendingArrivals = solveTraffic({ ...prepared.model, journeys }, prepared.graph, conditions, 1).arrivals;
  const utilizationOf = (node: number): number =>
    baseline.load / (loadIndependent.saturationLoad[node] ?? Number.POSITIVE_INFINITY);
  const first = new Set(pending.map(({ node }) => node));
  const upstreamUtilization = Math.max(...[...first].map(utilizationOf));
  return compiled.resolved.nodes.flatMap((node): readonly RecoveryDelay[] => {
    const station = compiled.stationOfNode[node.index] ?? -1;
    const normal = prepared.unthrottled.arrivals[station] ?? 0;
    const utilization = utilizationOf(node.index);
    // Skip a node that has no backlog to drain, or that was already saturated before the outage.
    if (!((pendingArrivals[station] ?? 0) > 0 && utilization > 0 && utilization < 1)) return [];
    const msPerRequest = (1000 * utilization) / (normal * baseline.load);
    const edges = upstreamEdges(compiled.resolved.edges, node);
    const workMs = Math.min(
      (pendingArrivals[station] ?? 0) * msPerRequest,
      maxQueuedWorkMs(baseline, node, edges, msPerRequest),
    );
    const lastsMs = backlogRecoveryMs({
      workMs,
      // A downstream node builds a queue only if it's slower than the upstream nodes that send it their backlog.
      waitMs: first.has(node.index) ? workMs : workMs * Math.max(0, 1 - upstreamUtilization / utilization),
      utilization,
      utilizationWithRetries: (utilization * (retried.arrivals[station] ?? 0)) / normal,
      timeoutMs: Math.min(...edges.filter(accumulatesRetries).map(({ timeoutMs }) => timeoutMs ?? 0)),
    });
    return [{ node: node.node.id, lastsMs }];
  });
}

function longestOf(found: readonly RecoveryDelay[]): RecoveryDelay | null {
  const msOf = (item: RecoveryDelay | null): number => (item === null ? 0 : (item.lastsMs ?? Number.POSITIVE_INFINITY));
  return found.reduce<RecoveryDelay | null>((longest, item) => (msOf(item) > msOf(longest) ? item : longest), null);
}

/** Returns the requests that are still queued or retrying when the outage ends. */
function pendingVisits(baseline: Baseline, { compiled: compiledDuring, solution }: SettledCascade, forMs: number) {
  const { resolved, model, callsOfEdge } = baseline.analysis.compiled;
  const queued = compiledDuring.resolved.nodes.flatMap(({ node, index }) => {
    const growth = stationResultOf(compiledDuring, solution, index)?.backlogGrowthPerSecond ?? 0;
    const at = growth > 0 ? resolved.nodeById.get(node.id)?.index : undefined;
    if (at === undefined) return [];
    const { visits } = flowsOf(baseline).synchronous;
    const fraction = (growth * forMs) / 1000 / (baseline.nodes.get(node.id)?.arrivalsPerSecond ?? 0);
    return model.routines.flatMap((item, routine) =>
      item.node === at && item.edge === null ? [{ node: at, routine, count: fraction * (visits[routine] ?? 0) }] : [],
    );
  });
  const retrying = compiledDuring.resolved.edges.flatMap((edge) => {
    const isCut = compiledDuring.state.cutEdges.has(edge.edge.id);
    if (
      !(isCut || compiledDuring.state.down.has(edge.target.node.id)) ||
      edgeCallRate(compiledDuring, solution, edge.index) === 0
    )
      return [];
    const normal = resolved.edges.find((item) => item.edge.id === edge.edge.id);
    const seconds = Math.min(forMs, retryDurationMs(edge, isCut)) / 1000;
    if (normal === undefined || seconds === 0) return [];
    return (callsOfEdge[normal.index] ?? []).map((call) => ({
      node: normal.target.index,
      routine: model.calls[call]?.routine ?? -1,
      count: seconds * (flowsOf(baseline).synchronous.attempts[call] ?? 0),
    }));
  });
  return [...queued, ...retrying].filter(({ count }) => count > 0 && Number.isFinite(count));
}

/**
 * Returns how long a failing call keeps retrying. A down target fails immediately, and a circuit breaker stops the
 * retries.
 */
function retryDurationMs(edge: ResolvedEdge, isSilent: boolean): number {
  const { timeoutMs, backoffMs, jitter, circuitBreaker } = edge;
  if (circuitBreaker !== null) return 0;
  const retries = retriesOf(edge);
  const pausesMs = backoffMs * (2 ** retries - 1) * (jitter ? 0.5 : 1);
  return (
    pausesMs + (isSilent ? (retries + 1) * Math.min(timeoutMs ?? TCP_CONNECT_TIMEOUT_MS, TCP_CONNECT_TIMEOUT_MS) : 0)
  );
}

export function retriesOf({ retries, retryBudget }: ResolvedEdge): number {
  return Math.min(retries, retryBudget ?? retries);
}

/** Whether timed-out attempts stay queued while their retries arrive. */
function accumulatesRetries(edge: ResolvedEdge): boolean {
  return retriesOf(edge) > 0 && edge.timeoutMs !== null && edge.circuitBreaker === null && !edge.cancelOnTimeout;
}

/** Returns the most work that can be queued at a node, in ms, given its queue limit, load shedding, and timeouts. */
function maxQueuedWorkMs(
  baseline: Baseline,
  node: ResolvedNode,
  edges: readonly ResolvedEdge[],
  msPerRequest: number,
): number {
  const { model, stationOfNode } = baseline.analysis.compiled;
  const { queueLimit = null, queues = 1, patienceMs = null } = model.stations[stationOfNode[node.index] ?? -1] ?? {};
  const limits = [
    queueLimit === null ? null : queueLimit * queues * msPerRequest,
    patienceMs,
    node.serving?.shedAfterMs ?? null,
    ...edges.map(({ cancelOnTimeout, timeoutMs }) => (cancelOnTimeout ? timeoutMs : null)),
  ];
  return Math.min(...limits.filter((ms) => ms !== null));
}

function flowsOf(baseline: Baseline): Flows {
  return getOrCreate(flowsCache, baseline, () => {
    const { prepared, compiled } = baseline.analysis;
    const { model, graph } = prepared;
    const conditions = withoutAsyncCalls(model, prepared.conditions);
    // Skip journeys with a fixed number of users. Each user waits for a response, so requests don't accumulate.
    const journeys = model.journeys.filter(({ closed }) => closed === null);
    const all = copyOutcomes(prepared.conditions);
    for (const edge of compiled.resolved.edges.filter(accumulatesRetries)) {
      for (const call of compiled.callsOfEdge[edge.index] ?? []) {
        if ((model.calls[call]?.retries ?? 0) > 0) all.attempts[call] = 1 + retriesOf(edge);
      }
    }
    return {
      conditions,
      synchronous: solveTraffic({ ...model, journeys }, graph, conditions, baseline.load),
      retried: solveTraffic(model, graph, all, 1),
    };
  });
}

interface OpenBreaker {
  readonly edge: ResolvedEdge;
  /** The longest time that the breaker stays open after recovery, assuming that its last probe just failed. */
  readonly openMs: number;
}

/** A breaker counts as open if it admits less than this fraction of calls. */
const openThreshold = 0.5;

/** Returns the circuit breakers that open during an outage of `forMs`. */
function findOpenBreakers(
  baseline: Baseline,
  { compiled, solution }: SettledCascade,
  forMs: number,
): readonly OpenBreaker[] {
  return solution.breakers.flatMap(({ edge: index, rejectedPerSecond, meanClosedMs }) => {
    const edge = compiled.resolved.edges[index];
    // With no traffic or a short outage, the breaker sees too few failures to open.
    if (edge?.circuitBreaker == null || !(rejectedPerSecond > 0) || meanClosedMs > forMs) return [];
    const baselineIndex = baseline.analysis.compiled.resolved.edges.findIndex(
      (candidate) => candidate.edge.id === edge.edge.id,
    );
    return isOpen(solution, index) && !isOpen(baseline.solution, baselineIndex)
      ? [{ edge, openMs: edge.circuitBreaker.openMs }]
      : [];
  });
}

function isOpen({ breakers }: Solution, edge: number): boolean {
  return breakers.some((breaker) => breaker.edge === edge && breaker.admittedFraction < openThreshold);
}
