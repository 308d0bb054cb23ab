import type { CacheConfig } from "#src/core/engine/caching/cache-config.ts";
import type {
  Autoscaling,
  CircuitBreaker,
  Dispatch,
  Limiter,
  RoutingPolicy,
  TimeDistribution,
} from "#src/core/engine/model/analysis-model.ts";
import type { ArrivalProcess } from "#src/core/engine/simulation/kernel/arrival-process.ts";
import { createArrivalProcess } from "#src/core/engine/simulation/kernel/arrivals.ts";
import { AutoscalerState } from "#src/core/engine/simulation/kernel/autoscaler.ts";
import { BreakerState } from "#src/core/engine/simulation/kernel/breaker.ts";
import { Dispatcher } from "#src/core/engine/simulation/kernel/dispatcher.ts";
import { KeyCache } from "#src/core/engine/simulation/kernel/key-cache.ts";
import { PlanReader } from "#src/core/engine/simulation/kernel/plan-reader.ts";
import type { RandomStream } from "#src/core/engine/simulation/kernel/random-stream.ts";
import { RateLimiter } from "#src/core/engine/simulation/kernel/rate-limiter.ts";
import { TimeSampler } from "#src/core/engine/simulation/kernel/time-sampler.ts";
import { policyCodes } from "#src/core/engine/simulation/kernel-codes.ts";
import type { ArrivalPattern } from "#src/core/engine/simulation/plan.ts";
import { PlanWriter } from "#src/core/engine/simulation/plan-writer.ts";
import {
  writeArrivals,
  writeAutoscaler,
  writeBreaker,
  writeKeyCache,
  writeLimiter,
  writeTimeDistribution,
} from "#src/core/engine/simulation/write-kernel-settings.ts";
import { assertWeights } from "#src/core/engine/simulation/write-stations.ts";

// Builds a serialized plan for one simulator mechanism, such as a circuit breaker, which reads its settings from it.

function serializeSettings(write: (plan: PlanWriter) => void): PlanReader {
  const plan = new PlanWriter({ seed: 0, replication: 0 });
  write(plan);
  return new PlanReader(plan.values);
}

export function breakerOf(settings: CircuitBreaker): BreakerState {
  return new BreakerState(serializeSettings((plan) => writeBreaker(plan, settings)));
}

export function rateLimiterOf(limiter: Limiter): RateLimiter {
  return new RateLimiter(serializeSettings((plan) => writeLimiter(plan, limiter)));
}

export function autoscalerOf(
  settings: Autoscaling,
  timing: { readonly metricWindowMs: number; readonly startUpMs: number },
  startInstances: number,
): AutoscalerState {
  return new AutoscalerState(serializeSettings((plan) => writeAutoscaler(plan, settings, timing, startInstances)));
}

export function keyCacheOf(config: CacheConfig, stream: RandomStream): KeyCache {
  return new KeyCache(
    serializeSettings((plan) => writeKeyCache(plan, config)),
    stream,
  );
}

export function arrivalsOf(pattern: ArrivalPattern, ratePerSecond: number, stream: RandomStream): ArrivalProcess {
  return createArrivalProcess(
    serializeSettings((plan) => writeArrivals(plan, pattern, ratePerSecond)),
    stream,
  );
}

export function samplerOf(distribution: TimeDistribution): TimeSampler {
  return new TimeSampler(serializeSettings((plan) => writeTimeDistribution(plan, distribution)));
}

/** @param weights Pass null for equal weights. */
export function dispatcherOf(
  policy: Dispatch | RoutingPolicy,
  weights: readonly number[] | null,
  count: number,
  stream: RandomStream,
): Dispatcher {
  const dispatcher = new Dispatcher(policyCodes[policy], count, stream);
  if (weights !== null) {
    assertWeights(weights, count);
    dispatcher.setWeights(Float64Array.from(weights));
  }
  return dispatcher;
}
