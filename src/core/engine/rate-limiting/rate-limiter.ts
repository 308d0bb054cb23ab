import { assertNever } from "#src/core/util/assert-never.ts";
import type { Accuracy } from "../model/accuracy.ts";
import type { Limiter } from "../model/analysis-model.ts";
import { fixedWindowRejectionRate } from "./fixed-window.ts";
import { slidingCounterRejectionRate } from "./sliding-counter.ts";
import { slidingLogRejectionRate } from "./sliding-log.ts";
import { tokenBucketRejectionRate } from "./token-bucket.ts";

/** Requests allowed per window, as an integer of at least 1. */
export function windowLimit({ ratePerSecond, windowMs }: Limiter): number {
  const limit = (ratePerSecond * windowMs) / 1000;
  // Absorb rounding error: 0.1 × 30,000 / 1,000 must give 3.
  return Math.max(1, Math.floor(limit * (1 + 1e-12)));
}

export function limitPerSecond(limiter: Limiter): number {
  return limiter.policy === "token-bucket" ? limiter.ratePerSecond : (windowLimit(limiter) * 1000) / limiter.windowMs;
}

/** Fraction of Poisson arrivals that the limiter rejects. */
export function limiterRejectionRate(limiter: Limiter, offeredPerSecond: number): number {
  const meanArrivals = (offeredPerSecond * limiter.windowMs) / 1000;
  switch (limiter.policy) {
    case "token-bucket":
      return tokenBucketRejectionRate(offeredPerSecond / limiter.ratePerSecond, limiter.burst);
    case "fixed-window":
      return fixedWindowRejectionRate(meanArrivals, windowLimit(limiter));
    case "sliding-log":
      return slidingLogRejectionRate(meanArrivals, windowLimit(limiter));
    case "sliding-counter":
      return slidingCounterRejectionRate(meanArrivals, windowLimit(limiter));
    default:
      return assertNever(limiter.policy, "limiter policy");
  }
}

/**
 * Maximum requests admitted in any interval of `windowMs`. A token bucket allows its burst plus the refill. A sliding
 * log allows its limit, and a fixed window allows twice its limit across a boundary. A sliding counter assumes that the
 * previous window filled evenly, so it allows almost twice its limit if that traffic came at the end.
 */
export function maxAdmittedPerWindow(limiter: Limiter): number {
  switch (limiter.policy) {
    case "token-bucket":
      return limiter.burst + Math.floor((limiter.ratePerSecond * limiter.windowMs) / 1000);
    case "fixed-window":
      return 2 * windowLimit(limiter);
    case "sliding-log":
      return windowLimit(limiter);
    case "sliding-counter":
      return 2 * windowLimit(limiter) - 1;
    default:
      return assertNever(limiter.policy, "limiter policy");
  }
}

export function limiterExactness({ policy }: Limiter): Accuracy {
  switch (policy) {
    case "token-bucket":
      return exact("Token bucket as M/D/1/b", "Berger and Whitt 1992");
    case "fixed-window":
      return exact("Poisson count over a fixed window", "Hadley and Whitin 1963");
    case "sliding-log":
      return exact("Erlang's loss formula (M/D/N/N)", "Erlang 1917");
    case "sliding-counter":
      return {
        kind: "approximation",
        model: "Hayward's approximation of a sliding counter",
        source: "Fredericks 1980",
        typicalErrorPercent: 5,
      };
    default:
      return assertNever(policy, "limiter policy");
  }
}

function exact(model: string, source: string): Accuracy {
  return { kind: "exact", model, source, typicalErrorPercent: null };
}
