import { firstInteger } from "#src/core/util/numbers.ts";
import { constantDistribution } from "../latency/basic-distributions.ts";
import { smoothDistribution } from "../latency/smooth-distribution.ts";
import type { ComplexVector, LatencyDistribution } from "../model/latency-distribution.ts";
import { poissonProbability } from "./erlang-formulas.ts";
import type { FiniteQueue } from "./mmck.ts";
import { scaledGeometricSum } from "./truncated-geometric.ts";

/**
 * Exact delay distribution of accepted requests in a bounded queue (M/M/c/K). With probability proportional to ρ^j for
 * j < queueLimit, a request waits for j + 1 departures at rate c / `serviceTimeMs`.
 * @param queue the result of `solveMMcK`
 * @param servers c, an integer of 1 or more
 * @param offeredLoad in erlangs, above 0
 * @param queueLimit an integer, 1 or more
 * @param serviceTimeMs above 0
 */
export function waitDistributionMMcK(
  queue: FiniteQueue,
  servers: number,
  offeredLoad: number,
  queueLimit: number,
  serviceTimeMs: number,
): LatencyDistribution {
  const { waitProbability, conditionalMeanWait, conditionalScv } = queue;
  if (1 - waitProbability === 1) return constantDistribution(0);
  const conditionalMeanMs = conditionalMeanWait * serviceTimeMs;
  const meanMs = waitProbability * conditionalMeanMs;
  const logRatio = Math.log1p((offeredLoad - servers) / servers);
  return smoothDistribution({
    meanMs,
    varianceMs2: waitProbability * conditionalMeanMs ** 2 * (1 + conditionalScv) - meanMs * meanMs,
    transform: waitTransform(waitProbability, servers, offeredLoad, queueLimit, serviceTimeMs),
    tail: (ms) => waitProbability * stagesTail((servers * ms) / serviceTimeMs, logRatio, queueLimit),
    atomAtZero: 1 - waitProbability,
  });
}

/**
 * Probability that a request is still queued after a time with `expected` mean departures: Σ Poisson(i)·P(stages > i).
 * The terms are positive and unimodal, so summing outward from the mode takes O(√queueLimit).
 */
function stagesTail(expected: number, logRatio: number, queueLimit: number): number {
  if (expected <= 0) return 1;
  const stageTail = (count: number): number => {
    const remaining = queueLimit - count;
    if (logRatio === 0) return remaining / queueLimit;
    const fraction = Math.expm1(-Math.abs(logRatio) * remaining) / Math.expm1(-Math.abs(logRatio) * queueLimit);
    return logRatio < 0 ? Math.exp(logRatio * count) * fraction : fraction;
  };
  const growth = (count: number): number => ((expected / (count + 1)) * stageTail(count + 1)) / stageTail(count);
  const low = firstInteger(0, queueLimit - 1, (count) => !(growth(count) >= 1));
  let probability = poissonProbability(low, expected);
  let sum = probability * stageTail(low);
  for (let i = low + 1, term = probability; i < queueLimit; i += 1) {
    term *= expected / i;
    const contribution = term * stageTail(i);
    sum += contribution;
    if (contribution <= sum * 1e-17) break;
  }
  for (let i = low; i > 0; i -= 1) {
    probability *= i / expected;
    const contribution = probability * stageTail(i - 1);
    sum += contribution;
    if (contribution <= sum * 1e-17) break;
  }
  return Math.min(1, sum);
}

function waitTransform(
  waitProbability: number,
  servers: number,
  offeredLoad: number,
  queueLimit: number,
  serviceTimeMs: number,
): (points: ComplexVector) => ComplexVector {
  const ratio = offeredLoad / servers;
  const logRatio = Math.log1p((offeredLoad - servers) / servers);
  // Normalizes queue length probabilities: Σ ρ^j at utilization ρ, divided by ρ^(queueLimit − 1) in overload.
  const norm = scaledGeometricSum(logRatio, queueLimit) * Math.max(1, ratio);
  return (points) => {
    const { length } = points.re;
    const re = new Float64Array(length);
    const im = new Float64Array(length);
    for (let k = 0; k < length; k += 1) {
      const x = servers + serviceTimeMs * (points.re[k] ?? 0);
      const y = serviceTimeMs * (points.im[k] ?? 0);
      const normSquared = x * x + y * y;
      const logDeparture = Math.log(servers) - Math.log(normSquared) / 2;
      const angleDeparture = -Math.atan2(y, x);
      // Sum over queue lengths j: Σ z^j with z = arrival rate / (total service rate + s). If |z| > 1, sum down from the
      // last term to avoid overflow.
      const large = offeredLoad * offeredLoad > normSquared;
      const sum = large
        ? powerSum((x - offeredLoad) / offeredLoad, y / offeredLoad, queueLimit)
        : powerSum(((offeredLoad - x) * x - y * y) / normSquared, (-offeredLoad * y) / normSquared, queueLimit);
      let logScale = logDeparture;
      let angle = angleDeparture;
      if (large) {
        logScale *= queueLimit;
        angle *= queueLimit;
      } else if (ratio > 1) {
        logScale -= (queueLimit - 1) * logRatio;
      }
      const scale = (waitProbability * Math.exp(logScale)) / norm;
      const cos = Math.cos(angle);
      const sin = Math.sin(angle);
      re[k] = 1 - waitProbability + scale * (sum.re * cos - sum.im * sin);
      im[k] = scale * (sum.re * sin + sum.im * cos);
    }
    return { re, im };
  };
}

/**
 * Sums the complex geometric series z^j for j < `count`, where z = 1 + u + iv and |z| ≤ 1. Stays accurate for z near 1.
 */
function powerSum(u: number, v: number, count: number): { readonly re: number; readonly im: number } {
  const normSquared = u * u + v * v;
  if (normSquared === 0) return { re: count, im: 0 };
  const logMagnitude = (count * Math.log1p(2 * u + normSquared)) / 2;
  const angle = count * Math.atan2(v, 1 + u);
  const half = Math.sin(angle / 2);
  const magnitude = Math.exp(logMagnitude);
  const re = Math.expm1(logMagnitude) - 2 * magnitude * half * half;
  const im = magnitude * Math.sin(angle);
  return { re: (re * u + im * v) / normSquared, im: (im * u - re * v) / normSquared };
}
