import { clamp } from "#src/core/util/numbers.ts";
import { constantDistribution, exponentialDistribution } from "../latency/basic-distributions.ts";
import { mixture } from "../latency/mixture.ts";
import { balancedHyperexponential } from "../latency/service-moments.ts";
import { smoothDistribution } from "../latency/smooth-distribution.ts";
import type { ComplexVector, LatencyDistribution } from "../model/latency-distribution.ts";
import { meanWaitMG1, secondMomentOfWaitMG1 } from "./mg1.ts";
import { departureWeights } from "./mg1k.ts";

/**
 * Exact queueing delay distribution of one server (M/G/1), from the Pollaczek–Khinchine transform W*(s) = (1 − ρ)/(1 −
 * ρR*(s)), where R is the remaining service time. Hyperexponential service gives two exponentials. Constant service
 * uses the tail of Franx 2001.
 * @param utilization ρ, above 0 and below 1
 * @param variability coefficient of variation of the service time, 0 or more
 * @param serviceTimeMs above 0
 */
export function waitDistributionMG1(
  utilization: number,
  variability: number,
  serviceTimeMs: number,
): LatencyDistribution {
  // The utilization is so low that the wait probability rounds to 0.
  if (1 - utilization === 1) return constantDistribution(0);
  if (variability === 1) return delayed(utilization, exponentialDistribution(serviceTimeMs / (1 - utilization)));
  if (variability > 1) return hyperexponentialWait(utilization, variability, serviceTimeMs);
  const mean = meanWaitMG1(utilization, variability);
  const variance = secondMomentOfWaitMG1(utilization, variability) - mean * mean;
  const spec = {
    meanMs: mean * serviceTimeMs,
    varianceMs2: variance * serviceTimeMs * serviceTimeMs,
    transform: pollaczekKhinchine(utilization, variability * variability, serviceTimeMs),
    atomAtZero: 1 - utilization,
  };
  if (variability > 0) return smoothDistribution(spec);
  const tail = waitTailMD1(utilization);
  return smoothDistribution({ ...spec, tail: (ms) => tail(ms / serviceTimeMs) });
}

function delayed(probability: number, distribution: LatencyDistribution): LatencyDistribution {
  return mixture([
    { probability: 1 - probability, distribution: constantDistribution(0) },
    { probability, distribution },
  ]);
}

function hyperexponentialWait(utilization: number, variability: number, serviceTimeMs: number): LatencyDistribution {
  return mixture([
    { probability: 1 - utilization, distribution: constantDistribution(0) },
    ...hyperexponentialWaitPhases(utilization, variability).map(({ weight, rate }) => ({
      probability: weight,
      distribution: exponentialDistribution(serviceTimeMs / rate),
    })),
  ]);
}

/**
 * Queueing delay of one server with highly variable (balanced hyperexponential) service times: P(wait > t) = Σ
 * weight·e^(−rate·t), with t in mean service times. The residual service is in either phase with probability ½, and the
 * terms follow by partial fractions.
 * @param utilization ρ, above 0 and below 1
 * @param variability coefficient of variation, above 1
 */
export function hyperexponentialWaitPhases(
  utilization: number,
  variability: number,
): readonly { readonly weight: number; readonly rate: number }[] {
  const { means } = balancedHyperexponential(variability * variability);
  const [fast, slow] = [1 / means[0], 1 / means[1]];
  const product = fast * slow;
  const half = ((fast + slow) * (1 - utilization / 2)) / 2;
  const root = Math.sqrt(Math.max(0, half * half - product * (1 - utilization)));
  const fastRate = half + root;
  const slowRate = (product * (1 - utilization)) / fastRate;
  const residue =
    (utilization * (1 - utilization) * (product - (slowRate * (fast + slow)) / 2)) / (fastRate - slowRate);
  const weight = fastRate > slowRate ? clamp(residue / slowRate, 0, utilization) : utilization;
  return [
    { weight, rate: slowRate },
    { weight: utilization - weight, rate: fastRate },
  ];
}

/**
 * Laplace transform of one server's queueing delay for gamma service times. `scv` is their variance / mean² (0 if
 * constant).
 */
function pollaczekKhinchine(
  utilization: number,
  scv: number,
  serviceTimeMs: number,
): (points: ComplexVector) => ComplexVector {
  return (points) => {
    const { length } = points.re;
    const re = new Float64Array(length);
    const im = new Float64Array(length);
    for (let k = 0; k < length; k += 1) {
      const x = serviceTimeMs * (points.re[k] ?? 0);
      const y = serviceTimeMs * (points.im[k] ?? 0);
      // Log of the service time's Laplace transform S*(s): −ln(1 + scv·s)/scv.
      const logMagnitude = scv === 0 ? -x : -Math.log1p(scv * (2 * x + scv * (x * x + y * y))) / (2 * scv);
      const angle = scv === 0 ? -y : -Math.atan2(scv * y, 1 + scv * x) / scv;
      // 1 minus the service time's Laplace transform, without precision loss near s = 0.
      const half = Math.sin(angle / 2);
      const magnitude = Math.exp(logMagnitude);
      const u = -Math.expm1(logMagnitude) + 2 * magnitude * half * half;
      const v = -magnitude * Math.sin(angle);
      // Denominator of the delay's Laplace transform: 1 − ρ(1 − S*(s))/s at utilization ρ.
      const norm = x * x + y * y;
      const a = norm === 0 ? 1 - utilization : 1 - (utilization * (u * x + v * y)) / norm;
      const b = norm === 0 ? 0 : (-utilization * (v * x - u * y)) / norm;
      const scale = (1 - utilization) / (a * a + b * b);
      re[k] = scale * a;
      im[k] = -scale * b;
    }
    return { re, im };
  };
}

/**
 * Exact probability that the wait W exceeds t at one server with constant service times (M/D/1), with t in service
 * times.
 *
 * For k − 1 ≤ t < k, P(W ≤ t) = Σ Q(k − 1 − j) e^(−λ(k−t)) (λ(k−t))^j/j! over j = 0 … k − 1, where Q is the CDF of the
 * queue length (Franx 2001, "A simple solution for the M/D/c waiting time distribution"). This function computes the
 * complement. Unlike in the classical alternating sum, all terms are positive. Long queues are geometric, so the far
 * tail decays by a constant factor per service time.
 * @param utilization ρ, above 0 and below 1
 */
export function waitTailMD1(utilization: number): (serviceTimes: number) => number {
  const departures = departureWeights(utilization, 0);
  if (departures === null) throw new RangeError(`waitTailMD1: ${utilization} is not a utilization below 1`);
  const { head, logRatio } = departures;
  const ratio = Math.exp(logRatio);
  // Element m is the probability that more than m requests are queued.
  const queueTail: number[] = [];
  let above = ((1 - utilization) * (head[head.length - 1] ?? 0) * ratio) / -Math.expm1(logRatio);
  for (let n = head.length - 1; n >= 1; n -= 1) {
    queueTail[n - 1] = above;
    above += (1 - utilization) * (head[n] ?? 0);
  }
  const last = queueTail.length;
  const moreThan = (count: number): number => {
    if (count < 0) return 1;
    return count < last ? (queueTail[count] ?? 0) : (queueTail[last - 1] ?? 0) * ratio ** (count - last + 1);
  };

  const exact = (serviceTimes: number): number => {
    const k = Math.floor(serviceTimes) + 1;
    const mean = utilization * (k - serviceTimes);
    let term = Math.exp(-mean);
    let sum = term * moreThan(k - 1);
    for (let j = 1; j < k || term > sum * 1e-17; j += 1) {
      term *= mean / j;
      sum += term * moreThan(k - 1 - j);
    }
    return Math.min(utilization, sum);
  };
  return (serviceTimes) => {
    if (serviceTimes <= 0) return utilization;
    const extraPeriods = Math.floor(serviceTimes) - last;
    if (extraPeriods <= 0) return exact(serviceTimes);
    return exact(serviceTimes - extraPeriods) * Math.exp(logRatio * extraPeriods);
  };
}
