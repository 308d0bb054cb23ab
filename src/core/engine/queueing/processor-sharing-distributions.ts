import { constantDistribution } from "../latency/basic-distributions.ts";
import { mixture } from "../latency/mixture.ts";
import { sequence } from "../latency/sequence.ts";
import { balancedHyperexponential } from "../latency/service-moments.ts";
import { hyperexponentialDistribution, serviceTimeDistribution } from "../latency/service-time-distribution.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { hyperexponentialWaitPhases } from "./mg1-wait-distribution.ts";
import {
  type ExponentialMixture,
  exponentialMixtureDistribution,
  type ProcessorSharingQueue,
  sojournProcessorSharing,
} from "./mmc-processor-sharing.ts";
import { fitWaitDistribution } from "./wait-distribution.ts";

interface ProcessorSharingStats extends ProcessorSharingQueue {
  /** Arrival rate times mean service time. For non-Poisson arrivals, it's the Poisson load with the same `slowdown`. */
  readonly offeredLoad: number;
  /** Mean sojourn time over mean service time (1 or more). It doesn't depend on request size. */
  readonly slowdown: number;
  /** Probability that an arrival finds all servers busy. */
  readonly busyProbability: number;
  /** Coefficient of variation of the service time. */
  readonly variability: number;
}

interface ProcessorSharingDistributions {
  /** Extra latency from sharing servers with other requests. It's correlated with the service time. */
  readonly added: LatencyDistribution;
  readonly sojourn: LatencyDistribution;
}

/**
 * Returns the total and extra latency if all requests share the servers (processor sharing). Exact for exponential
 * service. For other service with Poisson arrivals, only the mean is exact (Sakata, Noguchi, and Oizumi 1971;
 * insensitivity: Kelly 1979).
 *
 * The variance is then that of M/M/c, scaled by the single-server ratio for the service distribution (Yashkov 1983).
 * Low-variability service is fitted as the service time plus an independent delay. Hyperexponential service is fitted
 * with two moments per phase.
 * @param serviceTimeMs above 0
 */
export function processorSharingDistributions(
  queue: ProcessorSharingStats,
  serviceTimeMs: number,
): ProcessorSharingDistributions {
  const { slowdown, variability } = queue;
  const service = serviceTimeDistribution(serviceTimeMs, variability);
  const addedMean = slowdown - 1;
  if (addedMean <= MIN_SLOWDOWN) return { added: constantDistribution(0), sojourn: service };
  const mixed = exponentialSojourn(queue);
  // Utilization at which a single server would slow requests down by the same factor.
  const utilization = Math.min(MAX_UTILIZATION, addedMean / slowdown);
  const spread = Math.max(0, varianceOf(mixed) - slowdown * slowdown) / sharingVariance(utilization, 1);
  const variance = spread * sharingVariance(utilization, variability);
  const scv = variability * variability;
  const added = (secondMoment: number): LatencyDistribution => {
    const probability = Math.min(1, addedProbability(queue, utilization));
    return fitWaitDistribution({
      waitProbability: probability,
      conditionalMeanMs: (addedMean / probability) * serviceTimeMs,
      conditionalScv: Math.max(0, (secondMoment * probability) / (addedMean * addedMean) - 1),
    });
  };
  const square = addedMean * addedMean;
  return {
    added: added(variance + (1 + scv) * square),
    sojourn:
      variability === 1
        ? exponentialMixtureDistribution(mixed, serviceTimeMs)
        : variability < 1
          ? sequence([service, added(variance + scv * (slowdown * slowdown - 1) + square)])
          : hyperexponentialSojourn(queue, utilization, spread, serviceTimeMs),
  };
}

/** Caps the utilization so that the sojourn time variances stay finite. Only their ratio is used. */
const MAX_UTILIZATION = 1 - 1e-9;
/** Less extra latency than this, in service times, is only rounding error. */
const MIN_SLOWDOWN = 1e-12;
/**
 * If the load is too close to saturation to solve, the distribution at this utilization is rescaled to the correct
 * mean.
 */
const HEAVY_TRAFFIC_UTILIZATION = 0.99;

function exponentialSojourn(shared: ProcessorSharingStats): ExponentialMixture {
  const { servers, offeredLoad, queueLimit, scalability, instances, slowdown } = shared;
  const queue: ProcessorSharingQueue = { servers, offeredLoad, queueLimit, scalability, instances };
  const heavy: ProcessorSharingQueue = {
    ...queue,
    offeredLoad: HEAVY_TRAFFIC_UTILIZATION * servers,
    queueLimit: null,
    scalability: null,
  };
  const solved = sojournProcessorSharing(queue) ?? sojournProcessorSharing(heavy);
  if (solved === null) return { weights: [1], means: [slowdown] };
  const mean = solved.weights.reduce((sum, weight, k) => sum + weight * (solved.means[k] ?? 0), 0);
  return { weights: solved.weights, means: solved.means.map((termMean) => (termMean * slowdown) / mean) };
}

function varianceOf({ weights, means }: ExponentialMixture): number {
  let mean = 0;
  let second = 0;
  for (const [k, weight] of weights.entries()) {
    mean += weight * (means[k] ?? 0);
    second += 2 * weight * (means[k] ?? 0) ** 2;
  }
  return second - mean * mean;
}

/**
 * Probability that a request is slowed at all. With one server, that happens unless it's alone for its whole service.
 */
function addedProbability(queue: ProcessorSharingStats, utilization: number): number {
  const { servers, busyProbability, variability, scalability, slowdown } = queue;
  // Contention slows every request, not only those that find all servers busy.
  if (servers > 1) return scalability === null ? busyProbability : Math.max(busyProbability, Math.min(1, slowdown - 1));
  const scv = variability * variability;
  const noArrivalProbability = scv === 0 ? Math.exp(-utilization) : (1 + scv * utilization) ** (-1 / scv);
  return 1 - (1 - busyProbability) * noArrivalProbability;
}

/**
 * Fits the latency separately for short and long requests (hyperexponential service). Each group's service time is
 * exponential, so the fit can assume a decreasing density.
 */
function hyperexponentialSojourn(
  { slowdown, variability }: ProcessorSharingStats,
  utilization: number,
  spread: number,
  serviceTimeMs: number,
): LatencyDistribution {
  const { probabilities, means } = balancedHyperexponential(variability * variability);
  const variances = sharingVarianceByPhase(utilization, variability);
  return mixture(
    ([0, 1] as const).map((phase) => {
      const mean = slowdown * means[phase];
      const scv = 1 + (spread * variances[phase]) / (mean * mean);
      return {
        probability: probabilities[phase],
        distribution: hyperexponentialDistribution(mean * serviceTimeMs, scv),
      };
    }),
  );
}

/**
 * Variance that sharing one server adds to the latency T (M/G/1 processor sharing): E[Var(T | x)] over the service time
 * x, in squared mean service times. Exact for constant, exponential, and balanced hyperexponential service. Gamma
 * service is interpolated linearly in c² between the first two.
 *
 * Var(T | x) = 2/(1 − ρ)² ∫ (x − u)·P(W > u) du from 0 to x, where W is the same queue's FCFS delay (Yashkov 1983; Ott
 * 1984).
 * @param utilization ρ, above 0 and below 1
 * @param variability coefficient of variation of the service time, 0 or more
 */
function sharingVariance(utilization: number, variability: number): number {
  const slowdown = 1 / (1 - utilization);
  const scv = variability * variability;
  if (scv > 1) {
    const { probabilities } = balancedHyperexponential(scv);
    const [shortVariance, longVariance] = sharingVarianceByPhase(utilization, variability);
    return probabilities[0] * shortVariance + probabilities[1] * longVariance;
  }
  const exponential = (2 * utilization) / (2 - utilization);
  return slowdown * slowdown * (scv * exponential + (1 - scv) * constantService(utilization));
}

/**
 * Variance term for constant service times. Uses P(wait > u) = 1 − (1 − ρ)e^(ρu) at utilization ρ, valid for u below
 * the service time (Erlang 1909).
 */
function constantService(utilization: number): number {
  // Sum the series for (e^ρ − 1 − ρ)/ρ², because the direct form loses precision at low utilization ρ.
  let term = 0.5;
  let sum = term;
  for (let k = 3; term > 1e-17 * sum; k += 1) {
    term *= utilization / k;
    sum += term;
  }
  return 2 * (0.5 - (1 - utilization) * sum);
}

/**
 * Returns `sharingVariance` separately for short and long requests (hyperexponential phases): 2/(1 − ρ)² Σ cₖm/(κₖ +
 * 1/m), where P(W > u) = Σ cₖe^(−κₖu) and m is the phase's mean.
 * @param variability above 1
 */
function sharingVarianceByPhase(utilization: number, variability: number): readonly [number, number] {
  const slowdown = 1 / (1 - utilization);
  const phases = hyperexponentialWaitPhases(utilization, variability);
  const phaseVariance = (mean: number): number =>
    2 * slowdown * slowdown * phases.reduce((sum, { weight, rate }) => sum + (weight * mean) / (rate + 1 / mean), 0);
  const { means } = balancedHyperexponential(variability * variability);
  return [phaseVariance(means[0]), phaseVariance(means[1])];
}
