import { constantDistribution } from "#src/core/engine/latency/basic-distributions.ts";
import { scaleDistribution } from "#src/core/engine/latency/scale-distribution.ts";
import { sequence } from "#src/core/engine/latency/sequence.ts";
import {
  type PopulationMetrics,
  queueMetricsAt,
  throughputOf,
} from "#src/core/engine/layered/flow-equivalent-server.ts";
import { type LayeredStation, totalServers } from "#src/core/engine/layered/layered-station.ts";
import type { OpenPoolSolution } from "#src/core/engine/layered/open-pool.ts";
import { type Accuracy, approximation } from "#src/core/engine/model/accuracy.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import { meanWaitMMc } from "#src/core/engine/queueing/erlang-formulas.ts";
import { fitWaitDistribution, type WaitMoments } from "#src/core/engine/queueing/wait-distribution.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { meanOf } from "../cpu-throttling.ts";
import { mixWeighted } from "../outcome.ts";
import type { StationState } from "../station-types.ts";

/** `typicalErrorPercent` was measured on random designs. See `tests/slow/blocking-workers.test.ts`. */
export const layeredAccuracy = approximation(
  "Layered queueing network with flow-equivalent servers",
  "Avi-Itzhak and Heyman 1973; Chandy, Herzog, and Woo 1975",
  4,
);

/**
 * The error is larger if service times aren't exponential or requests reuse a resource, because only means and
 * variances are modeled.
 */
export const twoMomentLayeredAccuracy: Accuracy = { ...layeredAccuracy, typicalErrorPercent: 12 };

/** Returns the accuracy of the queueing delay at a resource that's solved together with its calling pool. */
export function layeredAccuracyAt({ children }: LayeredStation, stations: readonly LayeredStation[]): Accuracy {
  const needsTwoMoments = stations.some(
    (station) => station.children === null && (Math.abs(station.scv - 1) > 0.1 || station.visits > 1.1),
  );
  return children === null && stations.length > 2 && needsTwoMoments ? twoMomentLayeredAccuracy : layeredAccuracy;
}

/** If a pool is saturated less often than this, its callees are solved as if its size were unlimited. */
export const MIN_SATURATED_FRACTION = 1e-6;

export const noWait: WaitMoments = { waitProbability: 0, conditionalMeanMs: 0, conditionalScv: 1 };
/** Queueing below this threshold is treated as zero delay. */
const MIN_WAIT = 1e-12;

/** Returns a station's queueing delay. `factor` scales the delay to correct for non-exponential times. */
export function waitFromMetrics(
  metrics: PopulationMetrics,
  { stationIndex, visits, serviceMs, scv, queueGroups, viaPool }: LayeredStation,
  factor: number,
): WaitMoments {
  const [flow = 0, waiting = 0, second = 0] = queueMetricsAt(metrics, stationIndex);
  const arrivals = throughputOf(metrics) * visits;
  if (!(flow > MIN_WAIT * arrivals && waiting > 0)) return noWait;
  const waitProbability = Math.min(1, flow / arrivals);
  const exponentialScv = Math.max(0, (second * flow) / (waiting * waiting) - 1);
  // The part of the delay's variability that comes from the time between completions, not from the number of requests
  // ahead.
  const departureScv = Math.min(exponentialScv, (flow * serviceMs) / (waiting * (queueGroups[0]?.servers ?? 1)));
  // At a resource that a nested pool shares, `factor` mostly reflects that pool's size, not the service time.
  const shapeFactor = viaPool === null ? factor : (1 + scv) / 2;
  return {
    waitProbability,
    conditionalMeanMs: (factor * waiting) / arrivals / waitProbability,
    conditionalScv: exponentialScv + departureScv * (1 - 1 / Math.max(0.5, shapeFactor)),
  };
}

/**
 * Returns a resource's mean queueing delay relative to that with random arrivals and exponential service times (M/M/c).
 * Null without a steady state.
 */
export function openVariabilityFactor(
  { solution, arrivalsPerSecond, meanServiceMs }: StationState,
  { queueGroups }: LayeredStation,
): number | null {
  const waitMs = solution?.meanWaitMs ?? null;
  const load = (arrivalsPerSecond * meanServiceMs) / 1000;
  const exponential = sumBy(
    queueGroups,
    ({ fraction, count, servers }) => fraction * count * meanWaitMMc(servers, fraction * load),
  );
  const isKnown = waitMs !== null && exponential > MIN_WAIT && Number.isFinite(exponential);
  return isKnown && (solution?.rejectedFraction ?? 0) < 1e-6 ? waitMs / (exponential * meanServiceMs) : null;
}

/** Caps the queueing delay at a pool's callee at the delay that it would have without the pool. */
export function capAtOpenWait({ solution }: StationState, wait: WaitMoments): WaitMoments {
  const maxMs = solution?.rejectedFraction === 0 ? (solution.meanWaitMs ?? null) : null;
  if (maxMs === null || meanOf(wait) <= maxMs) return wait;
  return { ...wait, conditionalMeanMs: maxMs / wait.waitProbability };
}

/**
 * Shortens the tail of the delay at a resource that requests call through a nested pool and then directly. The mean
 * stays the same.
 *
 * The network solution ignores call order, so it lets direct calls pile up. But each one starts only when a call from
 * the pool ends, and both kinds share one FIFO queue. So if c pool servers make the fraction f of the calls, about c/f
 * requests at most are at the resource, which limits the number of completions that a request waits for.
 */
export function withPacedTail(
  station: LayeredStation,
  stations: readonly LayeredStation[],
  wait: WaitMoments,
): WaitMoments {
  const { viaPool, serviceMs, scv, queueGroups } = station;
  const pool = stations[viaPool?.pool ?? -1];
  const servers = totalServers(station);
  if (viaPool?.isFirst !== true || pool === undefined || queueGroups[0]?.servers !== servers) return wait;
  const completions = Math.max(1, totalServers(pool) / viaPool.fraction - servers);
  const meanMs = meanOf(wait);
  if (!(meanMs > 0)) return wait;
  const completionMs = serviceMs / servers;
  // The time between completions varies like the service time at one server, and is nearly exponential at many.
  const completionScv = 1 + (scv - 1) / Math.sqrt(servers);
  const conditionalMeanMs = clamp(completions * completionMs, meanMs, wait.conditionalMeanMs);
  // A wait for N ≤ k completions has E[N²] ≤ k·E[N], which bounds the delay's second moment.
  const maxScv = ((completions + completionScv) * completionMs) / conditionalMeanMs - 1;
  return {
    waitProbability: meanMs / conditionalMeanMs,
    conditionalMeanMs,
    conditionalScv: clamp(completionScv / completions, maxScv, wait.conditionalScv),
  };
}

/** Sets the queueing delay of a pool's callee. The pool limits its concurrency, so it never rejects or overloads. */
export function withBoundedWait(state: StationState, wait: WaitMoments, accuracy = layeredAccuracy): StationState {
  const { solution, serviceDistribution, arrivalsPerSecond, meanServiceMs, servers } = state;
  if (solution === null || serviceDistribution === null) return state;
  const waitDistribution = fitWaitDistribution(wait);
  const meanWaitMs = meanOf(wait);
  const busy = (arrivalsPerSecond * meanServiceMs) / 1000 / servers;
  return {
    ...state,
    completedFraction: 1,
    rejectedFraction: 0,
    isBounded: true,
    solution: {
      ...solution,
      offeredUtilization: busy,
      utilization: Math.min(1, busy),
      saturated: false,
      rejectedFraction: 0,
      abandonedFraction: 0,
      abandonedWaitDistribution: null,
      backlogGrowthPerSecond: 0,
      acceptedPerSecond: arrivalsPerSecond,
      completedPerSecond: arrivalsPerSecond,
      waitProbability: wait.waitProbability,
      meanWaitMs,
      waitDistribution,
      servedWaitDistribution: waitDistribution,
      meanQueueLength: (arrivalsPerSecond * meanWaitMs) / 1000,
      sojournDistribution: meanWaitMs > 0 ? sequence([waitDistribution, serviceDistribution]) : serviceDistribution,
      exactness: accuracy,
    },
  };
}

/**
 * Corrects a pool's results, because requests block a server for less time below saturation.
 * @param saturatedState the pool solved as a simple queue, with the blocking time at saturation
 * @param holding the distribution of the blocking time
 */
export function withOpenPoolCorrection(
  saturatedState: StationState,
  pool: OpenPoolSolution,
  holding: LatencyDistribution,
  accuracy: Accuracy,
): StationState {
  const { solution, arrivalsPerSecond, servers } = saturatedState;
  if (solution === null) return saturatedState;
  const maxPerSecond = 1000 * throughputOf(pool.saturatedMetrics);
  const saturatedHoldMs = (1000 * servers) / maxPerSecond;
  const baseState = { ...saturatedState, serviceDistribution: holding, maxPerSecond, isBounded: true } as const;
  if (solution.saturated) return { ...baseState, solution: { ...solution, exactness: accuracy } };
  const { rejectedFraction: rejected, abandonedFraction: abandoned } = solution;
  const allBusyProbability = rejected + (1 - rejected) * solution.waitProbability;
  const factor = 1 / (allBusyProbability + (1 - allBusyProbability) * pool.idleOddsRatio);
  const rejectedFraction = factor * (rejected + abandoned);
  const acceptedFactor = (factor * (1 - rejected)) / (1 - factor * rejected);
  const completedPerSecond = arrivalsPerSecond * (1 - rejectedFraction);
  const meanServiceMs = Math.min(holding.meanMs, saturatedHoldMs);
  const meanWaitMs = acceptedFactor * (solution.meanWaitMs ?? 0);
  const served = scaleWaitProbability(
    solution.servedWaitDistribution,
    (factor - rejectedFraction) / (1 - rejectedFraction),
  );
  return withCorrelatedWait(pool.saturatedHoldMs, {
    ...baseState,
    meanServiceMs,
    completedFraction: 1 - rejectedFraction,
    rejectedFraction,
    serviceScv: holding.varianceMs2 / holding.meanMs ** 2,
    solution: {
      ...solution,
      offeredUtilization: (arrivalsPerSecond * meanServiceMs) / 1000 / servers,
      utilization: Math.min(1, (completedPerSecond * meanServiceMs) / 1000 / servers),
      waitProbability: Math.min(1, acceptedFactor * solution.waitProbability),
      rejectedFraction: factor * rejected,
      abandonedFraction: factor * abandoned,
      acceptedPerSecond: arrivalsPerSecond * (1 - factor * rejected),
      completedPerSecond,
      meanWaitMs,
      meanQueueLength: (arrivalsPerSecond * (1 - factor * rejected) * meanWaitMs) / 1000,
      waitDistribution: scaleWaitProbability(solution.waitDistribution, acceptedFactor),
      servedWaitDistribution: served,
      sojournDistribution: served === null ? null : sequence([served, holding]),
      exactness: accuracy,
    },
  });
}

function scaleWaitProbability(distribution: LatencyDistribution | null, factor: number): LatencyDistribution | null {
  if (distribution === null || !(factor < 1))
    return distribution === null || !(factor > 1) ? distribution : scaleDistribution(distribution, factor);
  return mixWeighted([
    { weight: 1 - factor, distribution: constantDistribution(0) },
    { weight: factor, distribution },
  ]);
}

/**
 * Lengthens the tail of the queueing delay, because a request that queued finds the pool saturated and so also blocks
 * its server longer (`saturatedHoldMs`). A rarer but longer delay, treated as independent, gives the same mean and tail
 * for the total time.
 */
export function withCorrelatedWait(saturatedHoldMs: number | undefined, state: StationState): StationState {
  const { servedWaitDistribution = null, waitProbability = 0 } = state.solution ?? {};
  const extraHoldMs = (saturatedHoldMs ?? 0) - state.meanServiceMs;
  if (servedWaitDistribution === null || waitProbability < MIN_WAIT || !(extraHoldMs > 1e-9 * state.meanServiceMs))
    return state;
  const { meanMs, varianceMs2 } = servedWaitDistribution;
  const waitMs = meanMs / waitProbability;
  const conditionalVarianceMs2 = (varianceMs2 + meanMs * meanMs) / waitProbability - waitMs * waitMs;
  if (!(waitMs > 0 && conditionalVarianceMs2 > 0)) return state;
  // Find how much to stretch the delay, by Newton's method. Making it 1 + x times longer and rarer multiplies the
  // probability of long delays by e^x/(1 + x).
  const height = extraHoldMs / waitMs;
  let x = height + Math.sqrt(2 * height);
  for (let step = 0; step < 5; step++) x -= ((x - Math.log1p(x) - height) * (1 + x)) / x;
  const conditionalMeanMs = waitMs * (1 + x);
  const correlatedWaitDistribution = fitWaitDistribution({
    waitProbability: Math.min(1, meanMs / conditionalMeanMs),
    conditionalMeanMs,
    conditionalScv: conditionalVarianceMs2 / (conditionalMeanMs * conditionalMeanMs),
  });
  return { ...state, correlatedWaitDistribution };
}
