import { exceedsTarget, rounding, saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import type { LimitBasis } from "./verdict-report.ts";

/**
 * `idle`: it has no traffic.
 * `ok`: it's within the utilization target.
 * `busy`: it's above the target, and keeps up.
 * `overloaded`: its demand reaches its capacity or exceeds a vendor's quota, or its own queue grows without bound.
 * `throttled`: its demand reaches a rate limit that the user chose or Plimsoll estimated, or is exactly at a quota.
 * `blocked`: it would keep up, but its threads or connections wait for another component.
 * `down`: the scenario takes it out.
 */
export type ComponentState = "idle" | "ok" | "busy" | "overloaded" | "throttled" | "blocked" | "down";

/** The load on a component, or on one resource such as a shard or a pool. */
export interface StateFacts {
  /** Demand divided by capacity. */
  readonly utilization: number;
  /** Needed only for a component without a capacity. */
  readonly hasTraffic?: boolean;
  readonly isDown?: boolean;
  readonly isBlocked?: boolean;
  /** Its queue grows without bound, which a retry storm can cause at any utilization. */
  readonly fallsBehind?: boolean;
  /** A fixed number of users can keep it at 100% without overloading it. */
  readonly isSelfLimiting?: boolean;
  /** Set if `utilization` is that of a rate limit. */
  readonly limitBasis?: LimitBasis | undefined;
}

/** Decides a component's state for every solver. No other code compares a utilization with 100%. */
export function componentState(facts: StateFacts): ComponentState {
  const { utilization, limitBasis, hasTraffic = utilization > 0 } = facts;
  if (facts.isDown) return "down";
  if (!hasTraffic) return "idle";
  if (lacksCapacity(facts)) return "overloaded";
  if (facts.isBlocked) return "blocked";
  if (facts.fallsBehind) return "overloaded";
  if (limitBasis !== undefined && saturates(utilization)) return "throttled";
  return exceedsTarget(utilization) ? "busy" : "ok";
}

/** With random arrivals, a queue at exactly 100% has no steady state. A quota has no queue. */
function lacksCapacity({ utilization, limitBasis, isSelfLimiting }: StateFacts): boolean {
  if (limitBasis === undefined) return saturates(utilization) && !isSelfLimiting;
  return limitBasis === "quota" && utilization > 1 + rounding;
}
