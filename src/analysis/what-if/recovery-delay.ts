import { requestDeadlineMs, upstreamEdges } from "#src/analysis/compile/link/request-deadline.ts";
import type { ResolvedEdge } from "#src/analysis/compile/resolve/resolved-design.ts";
import { edgeCallRate } from "#src/analysis/compile/results/edge-reports.ts";
import { stationResultOf } from "#src/analysis/compile/results/solved-design.ts";
import { copyOutcomes, type OutcomeProbabilities } from "#src/core/engine/flow/outcome-probabilities.ts";
import { solveTraffic, type Traffic } from "#src/core/engine/flow/traffic-equations.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { TCP_CONNECT_TIMEOUT_MS } from "#src/core/engine/model/upstream.ts";
import { backlogRecoveryMs } from "#src/core/engine/queueing/recovery-time.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import { withoutAsyncCalls } from "#src/core/engine/solve/closed-journeys.ts";
import { maxBy, maxOf, minOf } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { computeBacklogs, computeDownstreamDrains } from "./backlogs.ts";
import type { Baseline } from "./baseline.ts";
import type { RecoveryDelay } from "./outage-impact-types.ts";
import { canceledAfterMs, retriesOf, totalBackoffMs } from "./queue-limits.ts";
import type { SettledCascade } from "./settle-cascade.ts";

/**
 * Returns the longest recovery delay after an outage of `forMs`: a request backlog, an open circuit breaker, or a
 * message backlog. Returns null if recovery is immediate.
 */
export function computeRecoveryDelay(baseline: Baseline, during: SettledCascade, forMs: number): RecoveryDelay | null {
  const { edges } = during.compiled.resolved;
  const open = findOpenBreakers(baseline, during, forMs);
  const backlogs = computeBacklogs(baseline, during, forMs);
  const messages = backlogs.flatMap(({ node, drainMs }): RecoveryDelay | [] => {
    if (drainMs === null) return [];
    // An open circuit breaker blocks the consumer even after the outage ends, so more messages accumulate.
    const blocking = open.filter((edge) =>
      [edge, ...upstreamEdges(edges, edge.source)].some(({ source }) => source.node.id === node),
    );
    const blockedMs = maxOf(blocking, openMsOf, 0);
    const longer = blockedMs === 0 ? [] : computeBacklogs(baseline, during, forMs + blockedMs);
    return {
      node,
      by: "messages",
      lastsMs: blockedMs + (longer.find((item) => item.node === node)?.drainMs ?? drainMs),
    };
  });
  const delays = [
    ...requestBacklogDelays(baseline, during, forMs),
    ...open.map((edge): RecoveryDelay => ({ node: edge.target.node.id, by: "breaker", lastsMs: openMsOf(edge) })),
    ...messages,
    ...computeDownstreamDrains(baseline, during, backlogs, forMs),
  ];
  return longestOf(delays.filter(({ lastsMs }) => lastsMs !== 0));
}

export function longestOf(delays: readonly RecoveryDelay[]): RecoveryDelay | null {
  return maxBy(delays, ({ lastsMs }) => lastsMs ?? Number.POSITIVE_INFINITY) ?? null;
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
  const first = new Set(pending.map(({ routine }) => required(compiled.model.routines[routine], "routine").node));
  const upstreamUtilization = maxOf([...first], utilizationOf);
  return compiled.resolved.nodes.flatMap((node): readonly RecoveryDelay[] => {
    const station = compiled.stationOfNode[node.index] ?? -1;
    const [pendingRequests = 0, normal = 0] = [pendingArrivals[station], prepared.unthrottled.arrivals[station]];
    const utilization = utilizationOf(node.index);

    if (!(pendingRequests > 0 && utilization > 0) || saturates(utilization)) return [];
    const msPerRequest = (1000 * utilization) / (normal * baseline.load);
    const retrying = upstreamEdges(compiled.resolved.edges, node).filter(accumulatesRetries);
    const { queueLimit, queues, patienceMs } = required(compiled.model.stations[station], "station");
    const workMs = Math.min(
      Math.min(pendingRequests, (queueLimit ?? Infinity) * queues) * msPerRequest,
      patienceMs ?? Infinity,
      node.serving?.shedAfterMs ?? Infinity,
      canceledAfterMs(compiled.resolved, node),
    );
    const lastsMs = backlogRecoveryMs({
      workMs,
      // A downstream node builds a queue only if it's slower than the upstream nodes that send it their backlog.
      waitMs: first.has(node.index) ? workMs : workMs * Math.max(0, 1 - upstreamUtilization / utilization),
      utilization,
      utilizationWithRetries: (utilization * (retried.arrivals[station] ?? 0)) / normal,
      timeoutMs: minOf(retrying, ({ timeoutMs }) => Number(timeoutMs)),
    });
    return [{ node: node.node.id, lastsMs }];
  });
}

/** Returns the requests that are still queued or retrying when the outage ends. */
function pendingVisits(baseline: Baseline, { compiled, solution }: SettledCascade, forMs: number) {
  // The outage is solved on a subgraph, which has its own indexes.
  const { model, callsOfEdge } = baseline.analysis.compiled;
  const pending: { readonly routine: number; readonly count: number }[] = [];
  for (const { node, index } of compiled.resolved.nodes) {
    const result = stationResultOf(compiled, solution, index);
    if (!result?.backlogGrowthPerSecond) continue;
    // As in the timeline, a queue drops the requests that outlast their deadline.
    const deadlineMs = requestDeadlineMs(compiled, compiled.stationOfNode[index] ?? -1);
    const queued = Math.min(result.backlogGrowthPerSecond * forMs, result.capacityPerSecond * deadlineMs) / 1000;
    const seconds = queued / Number(baseline.nodes.get(node.id)?.demandPerSecond);
    for (const [routine, item] of model.routines.entries())
      if (model.nodeIds[item.node] === node.id && item.edge === null)
        pending.push({ routine, count: seconds * Number(flowsOf(baseline).synchronous.visits[routine]) });
  }
  for (const edge of compiled.resolved.edges) {
    const isCut = compiled.state.cutEdges.has(edge.edge.id);
    const isFailing =
      (isCut || compiled.state.down.has(edge.target.node.id)) && edgeCallRate(compiled, solution, edge.index) > 0;
    // A circuit breaker stops the retries.
    if (!isFailing || edge.circuitBreaker !== null) continue;
    // A down target fails immediately, but a cut connection is silent.
    const attemptMs = isCut ? Math.min(edge.timeoutMs ?? Infinity, TCP_CONNECT_TIMEOUT_MS) : 0;
    const seconds = Math.min(forMs, totalBackoffMs(edge, retriesOf(edge)) + (retriesOf(edge) + 1) * attemptMs) / 1000;
    if (seconds === 0) continue;
    for (const call of callsOfEdge[model.edgeIds.indexOf(edge.edge.id)] ?? []) {
      const { routine } = required(model.calls[call], "call");
      pending.push({ routine, count: seconds * Number(flowsOf(baseline).synchronous.attempts[call]) });
    }
  }
  return pending.filter(({ count }) => count > 0 && Number.isFinite(count));
}

/** Whether timed-out attempts stay queued while their retries arrive. */
function accumulatesRetries(edge: ResolvedEdge): boolean {
  return retriesOf(edge) > 0 && edge.timeoutMs !== null && edge.circuitBreaker === null && !edge.cancelOnTimeout;
}

interface Flows {
  /** Probabilities of call outcomes, ignoring async calls. */
  readonly conditions: OutcomeProbabilities;
  /** Only traffic with a fixed request rate, because a fixed number of users builds no backlog. */
  readonly synchronous: Traffic;
  /** Traffic at peak load if every retryable attempt times out. */
  readonly retried: Traffic;
}

const flowsCache = new WeakMap<Baseline, Flows>();

function flowsOf(baseline: Baseline): Flows {
  return flowsCache.getOrInsertComputed(baseline, () => {
    const { prepared, compiled } = baseline.analysis;
    const { model, graph } = prepared;
    const conditions = withoutAsyncCalls(model, prepared.conditions);
    const journeys = model.journeys.filter(({ closed }) => closed === null);
    const all = copyOutcomes(prepared.conditions);
    for (const edge of compiled.resolved.edges.filter(accumulatesRetries))
      for (const call of compiled.callsOfEdge[edge.index] ?? [])
        if (model.calls[call]?.retries) all.attempts[call] = 1 + retriesOf(edge);
    return {
      conditions,
      synchronous: solveTraffic({ ...model, journeys }, graph, conditions, baseline.load),
      retried: solveTraffic(model, graph, all, 1),
    };
  });
}

/** The longest time that a breaker stays open after recovery, assuming that its last probe just failed. */
const openMsOf = ({ circuitBreaker }: ResolvedEdge): number => required(circuitBreaker, "circuit breaker").openMs;

/** A breaker counts as open if it admits less than this fraction of calls. */
const openThreshold = 0.5;

/** Returns the edges whose circuit breakers open during an outage of `forMs`. */
function findOpenBreakers(
  baseline: Baseline,
  { compiled, solution }: SettledCascade,
  forMs: number,
): readonly ResolvedEdge[] {
  const openIn = ({ breakers }: Solution) =>
    breakers.filter(({ admittedFraction }) => admittedFraction < openThreshold);
  const wasOpen = openIn(baseline.solution).map(({ edge }) => baseline.analysis.compiled.model.edgeIds[edge]);
  // With no traffic or a short outage, the breaker sees too few failures to open.
  return openIn(solution)
    .filter(({ rejectedPerSecond, meanClosedMs }) => rejectedPerSecond > 0 && meanClosedMs <= forMs)
    .flatMap(({ edge }) => compiled.resolved.edges[edge] ?? [])
    .filter(({ edge, circuitBreaker }) => circuitBreaker !== null && !wasOpen.includes(edge.id));
}
