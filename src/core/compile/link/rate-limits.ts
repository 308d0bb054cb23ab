import type { RateLimit } from "#src/core/component-api/kind.ts";
import type { Limiter, Program, Station } from "#src/core/engine/model/analysis-model.ts";

/** A node's rate limit: a `limiter` that rejects excess requests, or a `shaper` (leaky bucket) that queues them. */
export type RateLimitRef =
  | { readonly type: "limiter"; readonly limiter: number }
  | { readonly type: "shaper"; readonly station: number; readonly limit: RateLimit };

/** Builds a limiter that rejects excess requests. Returns null for a leaky bucket, which queues them instead. */
export function limiterOf(node: number, limit: RateLimit): Limiter | null {
  const { policy, ratePerSecond, burst, windowMs } = limit;
  return policy === "leaky-bucket" ? null : { node, policy, ratePerSecond, burst, windowMs };
}

/**
 * Models a leaky bucket as a queue that releases one request every 1/rate and contains at most `burst` requests
 * (M/D/1/b).
 */
export function shaperOf(node: number, { ratePerSecond, burst, isPacer }: RateLimit): Station {
  return {
    node,
    edge: null,
    servers: 1,
    queues: 1,
    dispatch: "shared-queue",
    queueFractions: null,
    queueLimit: burst - 1,
    nominalServiceMs: 1000 / ratePerSecond,
    discipline: "first-come",
    patienceMs: null,
    scalability: null,
    ...(isPacer && { isPacer }),
  };
}

/** Returns the step that applies a rate limit before a request is served. */
export function limitProgram(ref: RateLimitRef): Program {
  return ref.type === "limiter"
    ? { op: "limit", limiter: ref.limiter }
    : { op: "work", station: ref.station, demand: { meanMs: 1000 / ref.limit.ratePerSecond, variability: 0 } };
}
