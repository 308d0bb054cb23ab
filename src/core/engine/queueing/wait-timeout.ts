import { constantDistribution } from "../latency/basic-distributions.ts";
import { completedWithin } from "../latency/completed-within.ts";
import { mixture } from "../latency/mixture.ts";
import { sequence } from "../latency/sequence.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import type { StationSolution } from "./solve-station.ts";

/** A timeout this many times longer than the mean delay of queued requests almost never fires. */
const SAFE_MULTIPLE = 30;

/**
 * Applies a fixed limit on the queueing delay to a stable queue. If a fraction p of requests would wait longer without
 * the limit, (1 − ρ)·p / (1 − ρ·p) time out, and the others have the original delay cut off at the limit. This is exact
 * for M/M/c and M/G/1 (Boots and Tijms 1999).
 */
export function withWaitTimeout(
  solution: StationSolution,
  maxWaitMs: number,
  service: LatencyDistribution | null,
): StationSolution {
  const { meanWaitMs, waitProbability, servedWaitDistribution, utilization, completedPerSecond } = solution;
  if (meanWaitMs === null || servedWaitDistribution === null || service === null) return solution;
  if (SAFE_MULTIPLE * meanWaitMs <= waitProbability * maxWaitMs) return solution;
  const { probability, distribution: served } = completedWithin(servedWaitDistribution, maxWaitMs);
  const late = 1 - probability;
  const lost = ((1 - utilization) * late) / (1 - utilization * late);
  if (!(lost > 0 && lost < 1)) return solution;
  const timedOut = constantDistribution(maxWaitMs);
  const waitDistribution = mixture([
    { probability: 1 - lost, distribution: served },
    { probability: lost, distribution: timedOut },
  ]);
  return {
    ...solution,
    utilization: utilization * (1 - lost),
    abandonedFraction: lost * (1 - solution.rejectedFraction),
    completedPerSecond: completedPerSecond * (1 - lost),
    meanWaitMs: waitDistribution.meanMs,
    meanQueueLength: (solution.acceptedPerSecond * waitDistribution.meanMs) / 1000,
    waitDistribution,
    servedWaitDistribution: served,
    abandonedWaitDistribution: timedOut,
    sojournDistribution: sequence([served, service]),
  };
}
