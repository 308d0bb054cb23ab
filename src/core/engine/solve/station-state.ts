import { mapValues } from "#src/core/util/collections.ts";
import { roundRobinArrivalScv } from "../flow/round-robin-streams.ts";
import type { Traffic } from "../flow/traffic-equations.ts";
import { constantDistribution, exponentialDistribution } from "../latency/basic-distributions.ts";
import { scaleDistribution } from "../latency/scale-distribution.ts";
import { sequence } from "../latency/sequence.ts";
import { serviceTimeDistribution } from "../latency/service-time-distribution.ts";
import type { Accuracy } from "../model/accuracy.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { serverCountOf } from "../model/model-queries.ts";
import type { StationLoad, StationSolution } from "../queueing/solve-station.ts";
import { withWaitTimeout } from "../queueing/wait-timeout.ts";
import { scaledStation } from "../sizing/autoscaling.ts";
import type { Wait } from "./closed-network.ts";
import { mixWeighted, type Outcome, type WeightedDistribution } from "./outcome.ts";
import { withInstances } from "./pools/autoscaled-pools.ts";
import { withCorrelatedWait } from "./pools/pool-limited-delays.ts";
import type { PreparedModel } from "./prepared-model.ts";
import { withPriorityRanks } from "./priority-ranks.ts";
import { withServiceShape } from "./service-shape.ts";
import { solveStationCached } from "./station-solution-cache.ts";
import type { Demand, StationState } from "./station-types.ts";
import { quotaDemandOf, withThrottling } from "./throttled-station.ts";

/**
 * Solves a station at `factor` × the traffic. All request types share one queue, with a mixture of their service times.
 */
export function computeStationState(
  prepared: PreparedModel,
  traffic: Traffic,
  factor: number,
  index: number,
  demands: readonly Demand[],
  instances?: number,
): StationState {
  const configured = prepared.model.stations[index];
  const spec = configured === undefined || instances === undefined ? configured : withInstances(configured, instances);
  const usage = prepared.stations[index];
  if (spec === undefined || usage === undefined) throw new Error(`Station ${index} is not in the model`);
  const arrivals = factor * (traffic.arrivals[index] ?? 0);
  const isMixed = (traffic.arrivals[index] ?? 0) > 0 && usage.works.length === 0;
  const terms: WeightedDistribution[] = demands.map(({ ratePerSecond, distribution, nominalPerSecond = 1 }) => ({
    weight: arrivals > 0 ? ratePerSecond : isMixed ? nominalPerSecond : 1,
    distribution,
  }));
  let total = 0;
  let first = 0;
  let second = 0;
  let blocksForever = false;
  for (const { weight, distribution } of terms) {
    if (weight <= 0) continue;
    if (distribution === null) {
      blocksForever = true;
      continue;
    }
    total += weight;
    first += weight * distribution.meanMs;
    second += weight * (distribution.varianceMs2 + distribution.meanMs * distribution.meanMs);
  }
  const { priorities } = spec;
  if (blocksForever) {
    const blockedState: StationState = {
      arrivalsPerSecond: arrivals,
      servers: serverCountOf(spec),
      meanServiceMs: Number.POSITIVE_INFINITY,
      serviceScv: 1,
      solution: null,
      completedFraction: 0,
      rejectedFraction: spec.queueLimit === null && spec.patienceMs === null ? 0 : 1,
      failureDistribution: spec.patienceMs === null ? zeroTime : exponentialDistribution(spec.patienceMs),
      serviceDistribution: null,
    };
    return priorities === undefined ? blockedState : withPriorityRanks(blockedState, priorities, demands, null);
  }
  const meanMs = total > 0 ? first / total : spec.nominalServiceMs;
  const scv = meanMs > 0 && total > 0 ? second / total / (meanMs * meanMs) - 1 : 0;
  const cpu = spec.cpuQuota === undefined ? null : quotaDemandOf(spec.cpuQuota, usage, traffic, meanMs);
  const meanServiceMs = cpu?.limitingMs ?? meanMs;
  const uniformDemand = usage.uniformDemand;
  const variability =
    uniformDemand === null ? snapToExponential(Math.sqrt(Math.max(0, scv))) : uniformDemand.variability;
  const station = scaledStation(spec, (arrivals * meanServiceMs) / 1000);
  const servers = serverCountOf(station);
  const utilization = (arrivals * meanServiceMs) / 1000 / servers;
  const arrivalScv = roundRobinArrivalScv(usage.roundRobin, traffic, index, utilization);
  const load = {
    arrivalRatePerSecond: arrivals,
    serviceTimeMs: meanServiceMs,
    serviceVariability: variability,
    arrivalScv,
    servers: station.servers,
    queues: station.queues,
    dispatch: station.dispatch,
    shares: station.queueFractions ?? undefined,
    queueLimit: station.queueLimit,
    discipline: station.discipline,
    patienceMs: station.patienceMs,
    scalability: station.scalability,
    connectionLimit: station.connectionLimit,
    drawsWithReplacement: station.drawsWithReplacement,
  };
  const { batch } = station;
  const isSimple =
    batch === undefined &&
    station.discipline === "first-come" &&
    station.patienceMs === null &&
    station.scalability === null;
  const paced = (solution: StationSolution): StationSolution =>
    station.isPacer === true ? withoutServiceTime(solution) : solution;
  const solveWith = (queue: StationLoad, times: readonly WeightedDistribution[]): StationSolution => {
    const textbook = solveStationCached({ load: queue, batch });
    if (usage.hasShape) return withServiceShape(textbook, queue, times, isSimple);
    return paced(textbook);
  };
  const closed = prepared.closedWaits.get(index);
  const serviceDistribution = mixWeighted(terms);
  let shaped = solveWith(load, terms);
  if (cpu !== null) {
    const scale = cpu.occupiedMs / (meanMs || 1);
    const times = terms.map(({ weight, distribution }) => ({
      weight,
      distribution: distribution && scaleDistribution(distribution, scale),
    }));
    shaped = withThrottling(shaped, solveWith({ ...load, serviceTimeMs: cpu.occupiedMs }, times), load, cpu);
  }
  if (spec.maxWaitMs !== undefined) shaped = withWaitTimeout(shaped, spec.maxWaitMs, serviceDistribution);
  const accuracy = closed?.accuracy ?? shaped.exactness;
  const stretch = closed?.serviceStretch ?? 1;
  const solution = closed === undefined ? shaped : paced(withClosedWait(shaped, closed.all, load, accuracy, stretch));
  const state: StationState = {
    arrivalsPerSecond: arrivals,
    servers,
    meanServiceMs,
    serviceScv: variability * variability,
    solution,
    completedFraction: arrivals > 0 ? Math.min(1, solution.completedPerSecond / arrivals) : 1,
    rejectedFraction: arrivals > 0 ? Math.min(1, solution.rejectedFraction + solution.abandonedFraction) : 0,
    failureDistribution: failureDistributionOf(solution),
    serviceDistribution,
  };
  if (closed === undefined && priorities !== undefined) return withPriorityRanks(state, priorities, demands, load);
  if (closed === undefined) return state;
  if (closed.byJourney.size === 0) return withCorrelatedWait(closed.saturatedHoldMs, state);
  const withWait = (wait: Wait): StationState => ({
    ...state,
    solution: paced(withClosedWait(shaped, wait, load, accuracy, stretch)),
  });
  return {
    ...state,
    byJourney: mapValues(closed.byJourney, withWait),
    ...(closed.open === null ? {} : { otherTraffic: withWait(closed.open) }),
  };
}

function withoutServiceTime(solution: StationSolution): StationSolution {
  const { waitDistribution, otherQueues } = solution;
  return {
    ...solution,
    sojournDistribution: waitDistribution,
    otherQueues: otherQueues && withoutServiceTime(otherQueues),
  };
}

/**
 * Returns a station's solution as one journey sees it. With a fixed number of users, it differs because a user never
 * queues behind itself.
 */
export function stateFor(state: StationState | undefined, journey: number): StationState | undefined {
  return state?.byJourney === undefined ? state : (state.byJourney.get(journey) ?? state.otherTraffic ?? state);
}

/**
 * With a fixed number of users, a resource can't overload, because waiting users send no new requests. Uses that
 * model's queueing delay.
 */
function withClosedWait(
  solution: StationSolution,
  { meanWaitMs, waitProbability, waitDistribution }: Wait,
  { arrivalRatePerSecond, serviceTimeMs, serviceVariability, servers, queues }: StationLoad,
  accuracy: Accuracy,
  serviceStretch: number,
): StationSolution {
  const busy = (arrivalRatePerSecond * serviceTimeMs * serviceStretch) / 1000 / (servers * queues);
  return {
    ...solution,
    offeredUtilization: busy,
    utilization: Math.min(1, busy),
    saturated: false,
    waitProbability,
    rejectedFraction: 0,
    abandonedFraction: 0,
    acceptedPerSecond: arrivalRatePerSecond,
    completedPerSecond: arrivalRatePerSecond,
    backlogGrowthPerSecond: 0,
    meanWaitMs,
    meanQueueLength: (arrivalRatePerSecond * meanWaitMs) / 1000,
    waitDistribution,
    sojournDistribution: sequence([
      waitDistribution,
      serviceTimeDistribution(serviceTimeMs * serviceStretch, serviceVariability),
    ]),
    servedWaitDistribution: waitDistribution,
    abandonedWaitDistribution: null,
    serviceStretch,
    isProcessorSharing: false,
    exactness: accuracy,
  };
}

/**
 * Returns the outcome of queueing and then being served. A null `distribution` means the station's own service time.
 * `admitted` is the fraction of requests that complete if the station has no steady state.
 */
export function visitOutcome(state: StationState, admitted: number, distribution: LatencyDistribution | null): Outcome {
  const { solution, rejectedFraction } = state;
  if (solution === null || solution.saturated || solution.waitDistribution === null) {
    const failed = Math.min(rejectedFraction, 1 - admitted);
    const others = solution?.otherQueues;
    const onTime = others ? Math.min(admitted, others.completedPerSecond / state.arrivalsPerSecond) : 0;
    return {
      succeeded: onTime,
      distribution: others && onTime > 0 ? sojournOf(state, others, distribution) : null,
      succeededLate: admitted - onTime,
      failed,
      failureDistribution: failed > 0 ? state.failureDistribution : null,
      failedLate: 0,
    };
  }
  const accepted = 1 - rejectedFraction;
  return {
    succeeded: accepted,
    distribution: accepted > 0 ? sojournOf(state, solution, distribution) : null,
    succeededLate: 0,
    failed: rejectedFraction,
    failureDistribution: rejectedFraction > 0 ? state.failureDistribution : null,
    failedLate: 0,
  };
}

/**
 * Returns queueing delay plus service time. If requests share the processor, the delay is proportional to the service
 * time.
 */
function sojournOf(
  state: StationState,
  solution: StationSolution,
  distribution: LatencyDistribution | null,
): LatencyDistribution | null {
  if (distribution === null) return solution.sojournDistribution;
  const { servedWaitDistribution, isProcessorSharing, serviceStretch } = solution;
  if (servedWaitDistribution === null) return null;
  const demandRatio = isProcessorSharing && state.meanServiceMs > 0 ? distribution.meanMs / state.meanServiceMs : 1;
  return sequence([
    scaleDistribution(state.correlatedWaitDistribution ?? servedWaitDistribution, demandRatio),
    scaleDistribution(distribution, serviceStretch),
  ]);
}

/** Returns the mean queueing delay of a served visit with mean demand `meanMs`, or null if there is no steady state. */
export function servedWaitMs(state: StationState, meanMs: number): number | null {
  const { solution, meanServiceMs } = state;
  if (solution === null || solution.servedWaitDistribution === null || solution.meanWaitMs === null) return null;
  const waitMs = solution.abandonedFraction > 0 ? solution.servedWaitDistribution.meanMs : solution.meanWaitMs;
  return solution.isProcessorSharing && meanServiceMs > 0 ? (waitMs * meanMs) / meanServiceMs : waitMs;
}

/** Rejected requests fail immediately, and abandoned ones fail after their time in the queue. */
function failureDistributionOf({
  rejectedFraction,
  abandonedFraction,
  abandonedWaitDistribution,
}: StationSolution): LatencyDistribution {
  return (
    mixWeighted([
      { weight: rejectedFraction, distribution: zeroTime },
      { weight: abandonedFraction, distribution: abandonedWaitDistribution },
    ]) ?? zeroTime
  );
}

const zeroTime: LatencyDistribution = constantDistribution(0);

/**
 * Rounds variability near 1 to exactly 1, so that a mix of identical exponential service times is still treated as
 * exponential.
 */
function snapToExponential(variability: number): number {
  return Math.abs(variability - 1) < 1e-9 ? 1 : variability;
}
