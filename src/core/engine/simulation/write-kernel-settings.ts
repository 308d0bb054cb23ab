import type { CacheConfig } from "../caching/cache-config.ts";
import { balancedHyperexponential } from "../latency/service-moments.ts";
import { shapeParameters } from "../latency/time-shapes.ts";
import type { Autoscaling, CircuitBreaker, Limiter, TimeDistribution } from "../model/analysis-model.ts";
import { windowLimit } from "../rate-limiting/rate-limiter.ts";
import * as distributionType from "./kernel/time-distributions.ts";
import { arrivalCodes, evictionCodes, limiterCodes } from "./kernel-codes.ts";
import type { ArrivalPattern } from "./plan.ts";
import type { PlanWriter } from "./plan-writer.ts";

/**
 * Serializes a time distribution. Unless it has a shape, the coefficient of variation v selects its type:
 *
 * - v = 0: constant
 * - v < 1: gamma with shape 1/v²
 * - v = 1: exponential
 * - v > 1: two-phase hyperexponential with balanced means
 *
 * Throws a RangeError if the mean or v is negative or not finite.
 */
export function writeTimeDistribution(plan: PlanWriter, { meanMs, variability, shape }: TimeDistribution): void {
  if (
    !(meanMs >= 0 && variability >= 0 && meanMs < Number.POSITIVE_INFINITY && variability < Number.POSITIVE_INFINITY)
  ) {
    throw new RangeError(`Invalid time distribution: mean ${meanMs}, coefficient of variation ${variability}`);
  }
  plan.put(meanMs);
  const scv = variability * variability;
  if (variability === 0 || meanMs === 0) plan.put(distributionType.constant, meanMs, 0, 0);
  else if (shape?.family === "uniform")
    plan.put(distributionType.uniform, meanMs * shape.min, meanMs * (shape.max - shape.min), 0);
  else if (shape?.family === "pareto") {
    const { min, max, exponent } = shape;
    plan.put(distributionType.pareto, meanMs * min, exponent, -Math.expm1(exponent * Math.log(min / max)));
  } else if (shape !== undefined) {
    plan.put(distributionType.logNormal, meanMs, 0, 0);
    plan.putList(shapeParameters(shape));
  } else if (variability === 1) plan.put(distributionType.exponential, meanMs, 0, 0);
  else if (variability < 1) {
    const gammaShape = 1 / scv;
    plan.put(distributionType.gamma, meanMs / gammaShape, gammaShape, 0);
  } else {
    const { probabilities, means } = balancedHyperexponential(scv);
    plan.put(distributionType.hyperexponential, probabilities[0], meanMs * means[0], meanMs * means[1]);
  }
}

export function writeBreaker(plan: PlanWriter, breaker: CircuitBreaker): void {
  plan.put(breaker.windowMs, breaker.minimumCalls, breaker.failureRatio, breaker.openMs, breaker.halfOpenCalls);
  plan.put(breaker.failuresInRow ?? 0);
}

export function writeLimiter(plan: PlanWriter, limiter: Limiter): void {
  const limit = limiter.policy === "token-bucket" ? 0 : windowLimit(limiter);
  plan.put(limiterCodes[limiter.policy], limiter.ratePerSecond, limiter.windowMs, limiter.burst, limit);
}

export function writeKeyCache(plan: PlanWriter, content: CacheConfig): void {
  const { capacityKeys, keys, ttlMs, ttlRenewedByHits, eviction } = content;
  plan.put(capacityKeys, keys ?? Number.POSITIVE_INFINITY, ttlMs ?? Number.POSITIVE_INFINITY, ttlRenewedByHits);
  plan.put(evictionCodes[eviction]);
}

/** @param startInstances The instance count at time 0. */
export function writeAutoscaler(
  plan: PlanWriter,
  settings: Autoscaling,
  timing: { readonly metricWindowMs: number; readonly startUpMs: number },
  startInstances: number,
): void {
  plan.put(settings.minInstances, settings.maxInstances, settings.instanceServers, settings.targetUtilization);
  plan.put(timing.metricWindowMs, timing.startUpMs, startInstances);
}

/** @param ratePerSecond The mean rate at peak load (1×), 0 or more. Ignored for a recorded trace. */
export function writeArrivals(plan: PlanWriter, pattern: ArrivalPattern, ratePerSecond: number): void {
  plan.put(arrivalCodes[pattern.type], ratePerSecond / 1000);
  if (pattern.type === "bursty") plan.put(pattern.burstFactor, pattern.burstShare, pattern.meanBurstMs);
  else if (pattern.type === "daily") plan.put(pattern.peakFactor, pattern.periodMs);
  else if (pattern.type === "trace") {
    plan.put(pattern.periodMs);
    plan.putList(pattern.timesMs);
  }
}
