import type { CallSite, Limiter } from "#src/core/engine/model/analysis-model.ts";
import { memoize } from "#src/core/util/memoize.ts";
import type { PreparedModel } from "./prepared-model.ts";
import { isUnsolved, type SolvedFlows, scaleTraffic, solveFlows } from "./solve-flows.ts";
import { stageBudget } from "./solver-budget.ts";

export type Flows = Pick<SolvedFlows, "traffic" | "conditions">;

/** The rate limits that the user chose, by index. A shaper is a station. */
export interface OwnLimits {
  readonly limiters: readonly number[];
  readonly shapers: readonly number[];
}

/**
 * Solves the traffic equations with no queues and no rate limits but the user's own. A call that is slow or fails even
 * then still causes retries, hedges, fallbacks, and open circuit breakers.
 */
export function uncongestedFlows(prepared: PreparedModel, load: number, limits: OwnLimits): Flows {
  const hasLimits = limits.limiters.length + limits.shapers.length > 0;
  const hasBreakers = prepared.model.calls.some(({ circuitBreaker }) => circuitBreaker !== null);
  const limited = hasLimits || hasBreakers ? solveWithoutQueues(prepared, load, limits) : null;
  if (limited !== null) return limited;
  const { unthrottled, conditions } = withNormalTraffic(prepared);
  return { traffic: scaleTraffic(unthrottled, load), conditions };
}

/** Adds the retries, hedges, and fallbacks of calls that are slow without any queueing. They scale with load. */
export const withNormalTraffic = memoize((prepared: PreparedModel): PreparedModel => {
  const isTimed = prepared.model.calls.some(dependsOnLatency);
  const timed = isTimed ? solveWithoutQueues(prepared, 1, { limiters: [], shapers: [] }) : null;
  return timed === null ? prepared : { ...prepared, unthrottled: timed.traffic, conditions: timed.conditions };
});

function dependsOnLatency({ timeoutMs, hedgeAfterMs }: CallSite): boolean {
  return timeoutMs !== null || hedgeAfterMs !== null;
}

/** Returns null if there's no steady state, or if finding it takes too much computation. */
function solveWithoutQueues(prepared: PreparedModel, load: number, limits: OwnLimits): Flows | null {
  const { model, steps, stations } = prepared;
  const limiters = model.limiters.map((each, index) => (limits.limiters.includes(index) ? each : unlimited(each)));
  const journeys = model.journeys.map(({ bursts: _, ...journey }) => journey);
  // A station that the solver skips serves every request at once.
  const withoutQueues: PreparedModel = {
    ...prepared,
    model: { ...model, limiters, journeys },
    nonBlockingStations: limits.shapers,
    steps: steps.map((step) => ({ ...step, blockingStations: [] })),
    stations: stations.map((usage) => ({ ...usage, holds: [] })),
    outerPools: [],
  };
  const flows = stageBudget(prepared).run(() => solveFlows(withoutQueues, load));
  if (flows === undefined || isUnsolved(flows)) return null;
  return { traffic: flows.traffic, conditions: flows.conditions };
}

function unlimited(limiter: Limiter): Limiter {
  return { ...limiter, policy: "token-bucket", ratePerSecond: Number.POSITIVE_INFINITY };
}
