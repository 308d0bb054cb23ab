import { constantDistribution } from "../latency/basic-distributions.ts";
import { smoothDistribution } from "../latency/smooth-distribution.ts";
import type { ComplexVector, LatencyDistribution } from "../model/latency-distribution.ts";
import { poissonProbability } from "./erlang-formulas.ts";
import { fitWaitDistribution } from "./wait-distribution.ts";

/**
 * Distribution of the queue length that an arriving user finds. Element k is the probability that all servers are busy
 * and at least k users are queued. The values never increase.
 */
export type ArrivalTail = Float64Array;

/**
 * Probability, mean, and mean square of the queueing delay. The time unit is service time / servers, the mean time
 * between completions if all servers are busy.
 */
interface ArrivalWaitMoments {
  readonly waitProbability: number;
  readonly mean: number;
  readonly secondMoment: number;
}

/**
 * Computes the mean and mean square of the queueing delay, Σ tail[k] and Σ 2(k + 1)·tail[k]. With exponential service
 * times, a user behind k others waits for k + 1 completions.
 */
export function waitMomentsFromTail(tail: ArrivalTail): ArrivalWaitMoments {
  let mean = 0;
  let secondMoment = 0;
  for (let k = 0; k < tail.length; k++) {
    const probability = tail[k] ?? 0;
    mean += probability;
    secondMoment += 2 * (k + 1) * probability;
  }
  return { waitProbability: tail[0] ?? 0, mean, secondMoment };
}

/** A queueing probability or mean delay below this counts as no queueing. */
const MIN_WAIT = 1e-12;
/** For longer queues, the exact delay distribution is too expensive, and fitting two moments is just as accurate. */
const MAX_TAIL_LENGTH = 1024;

/**
 * Converts a queue length distribution (`tail`) to a queueing delay distribution. The result, a mixture of Erlang
 * distributions, is exact for exponential service times. `departureMs` is the mean time between completions. If `tail`
 * has more than 1,024 elements, the result matches only the queueing probability, mean, and variance.
 */
export function waitDistributionFromTail(tail: ArrivalTail, departureMs: number): LatencyDistribution {
  const { waitProbability, mean, secondMoment } = waitMomentsFromTail(tail);
  if (waitProbability < MIN_WAIT || mean < MIN_WAIT || !(departureMs > 0)) return constantDistribution(0);
  let tailLength = tail.length;
  while (tailLength > 1 && (tail[tailLength - 1] ?? 0) < 1e-18) tailLength--;
  const conditionalMeanMs = (mean / waitProbability) * departureMs;
  if (tailLength > MAX_TAIL_LENGTH) {
    const conditionalScv = Math.max(0, (secondMoment * waitProbability) / (mean * mean) - 1);
    return fitWaitDistribution({ waitProbability: Math.min(1, waitProbability), conditionalMeanMs, conditionalScv });
  }
  return smoothDistribution({
    meanMs: mean * departureMs,
    varianceMs2: Math.max(0, secondMoment - mean * mean) * departureMs * departureMs,
    transform: waitTransform(tail, tailLength, departureMs),
    tail: (ms) => waitTailProbability(tail, tailLength, ms / departureMs),
    atomAtZero: Math.max(0, Math.min(1 - MIN_WAIT, 1 - waitProbability)),
  });
}

/** Returns the probability of queueing for longer than t: Σ P(k requests complete by time t)·tail[k]. */
function waitTailProbability(tail: ArrivalTail, tailLength: number, expected: number): number {
  if (expected <= 0) return tail[0] ?? 0;
  // Terms near the expected number of completions dominate, so sum outward from there.
  const mode = Math.min(tailLength - 1, Math.floor(expected));
  const modeProbability = poissonProbability(mode, expected);
  let sum = 0;
  for (let k = mode, term = modeProbability; k < tailLength; k++, term *= expected / k) {
    sum += term * (tail[k] ?? 0);
    if (term < 1e-20) break;
  }
  for (let k = mode - 1, term = (modeProbability * mode) / expected; k >= 0; k--) {
    sum += term * (tail[k] ?? 0);
    term *= k / expected;
    if (term < 1e-22) break;
  }
  return Math.min(1, sum);
}

/**
 * Laplace transform of the queueing delay, evaluated by Horner's method: (1 − T₀) + Σ(T_k − T_{k+1})z^{k+1}, where T_k
 * is `tail[k]` and z = 1/(1 + s·departureMs).
 */
function waitTransform(tail: ArrivalTail, tailLength: number, departureMs: number) {
  return (points: ComplexVector): ComplexVector => {
    const { length } = points.re;
    const re = new Float64Array(length);
    const im = new Float64Array(length);
    for (let point = 0; point < length; point++) {
      const x = 1 + departureMs * (points.re[point] ?? 0);
      const y = departureMs * (points.im[point] ?? 0);
      const size = x * x + y * y;
      const a = x / size;
      const b = -y / size;
      let u = 0;
      let v = 0;
      for (let k = tailLength - 1; k >= 0; k--) {
        const p = u + (tail[k] ?? 0) - (k + 1 < tailLength ? (tail[k + 1] ?? 0) : 0);
        u = p * a - v * b;
        v = p * b + v * a;
      }
      re[point] = 1 - (tail[0] ?? 0) + u;
      im[point] = v;
    }
    return { re, im };
  };
}
