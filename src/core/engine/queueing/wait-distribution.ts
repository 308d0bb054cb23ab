import { constantDistribution, exponentialDistribution, gammaDistribution } from "../latency/basic-distributions.ts";
import { memoizeTransform } from "../latency/laplace-transform.ts";
import { mixture } from "../latency/mixture.ts";
import { hyperexponentialDistribution } from "../latency/service-time-distribution.ts";
import { smoothDistribution } from "../latency/smooth-distribution.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";

/** A squared coefficient of variation this close to 1 counts as exponential. */
const EXPONENTIAL_TOLERANCE = 1e-9;
/** Minimum squared coefficient of variation of a fitted delay. Below it, the CDF is effectively a step. */
const MIN_SCV = 1e-4;
/** A shorter delay counts as 0. Its variance would underflow, which makes it look infinitely narrow. */
const MIN_FITTED_MS = 1e-150;

/**
 * Queueing delay of an accepted request. With probability `waitProbability`, it has the given moments. Otherwise, it's
 * 0.
 */
export interface WaitMoments {
  readonly waitProbability: number;
  readonly conditionalMeanMs: number;
  readonly conditionalScv: number;
}

/**
 * Fits a delay distribution to a wait probability, mean, and variability (scv = variance / mean²). Nonzero delays have
 * a gamma (scv < 1), exponential, or balanced two-phase hyperexponential (scv > 1) distribution.
 *
 * For M/G/c with the conditional scv of M/G/1, latency percentiles are within 1–2% (scv ≤ 1) to 5% (hyperexponential)
 * of simulation. A single exponential is off by 3–10%.
 */
export function fitWaitDistribution({
  waitProbability,
  conditionalMeanMs,
  conditionalScv,
}: WaitMoments): LatencyDistribution {
  if (waitProbability === 0 || conditionalMeanMs < MIN_FITTED_MS) return constantDistribution(0);
  return mixture([
    { probability: 1 - waitProbability, distribution: constantDistribution(0) },
    { probability: waitProbability, distribution: fitTwoMoments(conditionalMeanMs, conditionalScv) },
  ]);
}

function fitTwoMoments(meanMs: number, scv: number): LatencyDistribution {
  if (Math.abs(scv - 1) < EXPONENTIAL_TOLERANCE) return exponentialDistribution(meanMs);
  return scv < 1 ? gammaDistribution(meanMs, Math.max(MIN_SCV, scv)) : hyperexponentialDistribution(meanMs, scv);
}

/**
 * Latency distribution if both the nonzero delay (rate d, probability C) and the service time (rate μ) are exponential,
 * as in M/M/c, GI/M/1, and GI/M/c. `serviceTimeMs` must be above 0.
 *
 * P(latency > t) = (1 − C)e^(−μt) + C(de^(−μt) − μe^(−dt))/(d − μ), computed with expm1 to stay accurate for d near μ.
 */
export function exponentialSojournDistribution(
  waitProbability: number,
  conditionalMeanMs: number,
  serviceTimeMs: number,
): LatencyDistribution {
  const waitRate = 1 / conditionalMeanMs;
  const serviceRate = 1 / serviceTimeMs;
  if (waitProbability === 0 || conditionalMeanMs === 0 || !Number.isFinite(waitRate))
    return exponentialDistribution(serviceTimeMs);
  const meanWaitMs = waitProbability * conditionalMeanMs;
  const transform = memoizeTransform((points, { re, im }) => {
    for (let k = 0; k < re.length; k += 1) {
      const x = points.re[k] ?? 0;
      const y = points.im[k] ?? 0;
      // Laplace transform of wait plus service: ((1 − C)sw + 1)/((1 + sw)(1 + sS)), for wait probability C, mean
      // nonzero wait w, and mean service time S.
      const a = 1 + (1 - waitProbability) * conditionalMeanMs * x;
      const b = (1 - waitProbability) * conditionalMeanMs * y;
      const p = 1 + conditionalMeanMs * x;
      const q = conditionalMeanMs * y;
      const u = 1 + serviceTimeMs * x;
      const v = serviceTimeMs * y;
      const c = p * u - q * v;
      const d = p * v + q * u;
      const normSquared = c * c + d * d;
      re[k] = (a * c + b * d) / normSquared;
      im[k] = (b * c - a * d) / normSquared;
    }
  });
  return smoothDistribution({
    meanMs: meanWaitMs + serviceTimeMs,
    varianceMs2: 2 * meanWaitMs * conditionalMeanMs - meanWaitMs * meanWaitMs + serviceTimeMs * serviceTimeMs,
    transform,
    tail: (ms) =>
      (1 - waitProbability) * Math.exp(-serviceRate * ms) + waitProbability * twoStageTail(waitRate, serviceRate, ms),
  });
}

/** P(X + Y > t) for exponential X and Y of the given rates, equal or not. */
function twoStageTail(oneRate: number, otherRate: number, ms: number): number {
  const slow = Math.min(oneRate, otherRate);
  const rateDifference = Math.max(oneRate, otherRate) - slow;
  // For equal rates, use the limit of (1 − e^(−xt))/x, which is t.
  const overlap = rateDifference * ms < 1e-12 ? ms : -Math.expm1(-rateDifference * ms) / rateDifference;
  return Math.exp(-slow * ms) * (1 + slow * overlap);
}
