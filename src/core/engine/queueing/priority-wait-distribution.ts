import { smoothDistribution } from "../latency/smooth-distribution.ts";
import type { ComplexVector, LatencyDistribution } from "../model/latency-distribution.ts";
import { fitWaitDistribution } from "./wait-distribution.ts";

interface CobhamClass {
  /** Probability that all servers are busy. It's the same for every class. */
  readonly waitProbability: number;
  /** Mean and squared coefficient of variation of the time until a server frees up, given that all are busy. */
  readonly residualMs: number;
  readonly residualScv: number;
  /** Utilization from higher-priority classes. `cumulativeUtilization` adds this class. Both must be below 1. */
  readonly higherUtilization: number;
  readonly cumulativeUtilization: number;
  /** The value of `residualMs` for the higher-priority classes only. */
  readonly higherResidualMs: number;
}

/**
 * Queueing delay distribution of a priority class. Its mean is waitProbability · residualMs / ((1 −
 * higherUtilization)(1 − cumulativeUtilization)) (Cobham 1954).
 *
 * A request waits for queued work of equal or higher priority, plus the busy periods of higher-priority arrivals (Kella
 * and Yechiali 1985). Exact for M/M/c with a common service time. Otherwise, the queued work is fitted to two moments,
 * and higher-priority arrivals are modeled as exponential with matching moments.
 */
export function cobhamWaitDistribution(priorityClass: CobhamClass): LatencyDistribution {
  const { waitProbability, residualMs, residualScv, higherUtilization, cumulativeUtilization, higherResidualMs } =
    priorityClass;
  const queuedWork = fitWaitDistribution({
    waitProbability,
    conditionalMeanMs: residualMs / (1 - cumulativeUtilization),
    conditionalScv: cumulativeUtilization + (1 - cumulativeUtilization) * residualScv,
  });
  const smooth = queuedWork.pieces[0]?.smooth ?? null;
  if (higherUtilization === 0 || smooth === null) return queuedWork;
  const atomAtZero = 1 - waitProbability;
  return smoothDistribution({
    meanMs: queuedWork.meanMs / (1 - higherUtilization),
    varianceMs2:
      queuedWork.varianceMs2 / (1 - higherUtilization) ** 2 +
      (2 * queuedWork.meanMs * higherUtilization * higherResidualMs) / (1 - higherUtilization) ** 3,
    atomAtZero,
    transform: (points) => {
      const { re, im } = smooth(busyPeriodPoints(points, higherUtilization, higherResidualMs));
      return { re: re.map((value) => value + atomAtZero), im };
    },
  });
}

/**
 * Shifts the Laplace transform's points s to account for higher-priority arrivals: θ = s + λ(1 − B(s)), where B is
 * their M/M/1 busy period. θ solves mθ² + (1 − σ − ms)θ − s = 0 with θ(0) = 0, for m = `meanMs` and σ = `utilization`.
 */
function busyPeriodPoints(points: ComplexVector, utilization: number, meanMs: number): ComplexVector {
  const re = new Float64Array(points.re.length);
  const im = new Float64Array(re.length);
  for (let k = 0; k < re.length; k++) {
    const x = meanMs * (points.re[k] ?? 0);
    const y = meanMs * (points.im[k] ?? 0);
    // Take the complex square root of (1 + σ + ms)² − 4σ from its two factors, which are both in the right half-plane.
    const near = x + (1 - Math.sqrt(utilization)) ** 2;
    const far = x + (1 + Math.sqrt(utilization)) ** 2;
    const magnitude = Math.sqrt(Math.hypot(near, y) * Math.hypot(far, y));
    const angle = (Math.atan2(y, near) + Math.atan2(y, far)) / 2;
    // Compute the shifted point as s(1 + 2σ / (1 − σ + ms + root)) to avoid losing precision.
    const a = 1 - utilization + x + magnitude * Math.cos(angle);
    const b = y + magnitude * Math.sin(angle);
    const factor = (2 * utilization) / (a * a + b * b);
    re[k] = (x + factor * (x * a + y * b)) / meanMs;
    im[k] = (y + factor * (y * a - x * b)) / meanMs;
  }
  return { re, im };
}
