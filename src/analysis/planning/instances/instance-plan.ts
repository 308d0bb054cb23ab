import type { Settings } from "#src/core/design/document.ts";
import type { Verdict } from "#src/core/results/verdict-report.ts";
import type { LatencyContributor } from "../scaling/latency-breakdown.ts";

export interface PlanOptions {
  /** Multiple of the peak load to plan for. Default 1. */
  readonly load?: number;
  /**
   * Fraction of each component's capacity to leave spare, in [0, 1). Default 0.3, which matches the 70% utilization
   * target.
   */
  readonly headroom?: number;
  /**
   * Also removes unneeded instances, without exceeding any limit that the design meets. Redundant components keep at
   * least two instances to avoid a single point of failure. Default false.
   */
  readonly mayReduce?: boolean;
}

/** The instance counts that meet the sizing policy and every achievable SLO, and no more. */
export interface InstancePlan {
  readonly load: number;
  readonly headroom: number;
  readonly changes: readonly PlannedChange[];
  readonly unitChanges: readonly PlannedUnits[];
  /** Components that stay above the utilization target because they can't scale out enough. */
  readonly stuck: readonly StuckNode[];
  readonly targets: readonly PlannedTarget[];
  readonly before: PlanMetrics;
  readonly after: PlanMetrics;
}

export interface PlannedChange {
  readonly node: string;
  readonly from: number;
  readonly to: number;
  /** The settings to apply. Null if auto-sizing gives this count at the planned load. */
  readonly settings: Settings | null;
  /** The constraint that one fewer instance would violate. */
  readonly because: PlanViolation | null;
  /** Utilization at the planned load. Null if unbounded. */
  readonly utilizationBefore: number | null;
  readonly utilizationAfter: number | null;
}

/** Lists the changes that need an edit. */
export function changesToApply({ changes, unitChanges }: InstancePlan): readonly Omit<PlannedUnits, "title">[] {
  return [...unitChanges, ...changes.flatMap(({ node, settings }) => (settings === null ? [] : { node, settings }))];
}

/** More of a managed service's units, or a higher quota. */
export interface PlannedUnits {
  readonly node: string;
  /** "Scale Clicks to 8 shards" */
  readonly title: string;
  readonly settings: Settings;
}

export type PlanViolation =
  | { readonly of: "headroom"; readonly node: string; readonly utilization: number | null }
  | {
      readonly of: "latency";
      readonly journey: string;
      readonly percentile: number;
      readonly ms: number;
      readonly actualMs: number | null;
    }
  | { readonly of: "availability"; readonly journey: string; readonly target: number; readonly actual: number }
  /** Any other limit, such as memory, storage, or the capacity with one instance down. */
  | { readonly of: "limit"; readonly node: string; readonly description: string };

interface StuckNode {
  readonly node: string;
  readonly utilization: number | null;
  readonly reason: string;
}

export interface PlannedTarget {
  readonly journey: string;
  readonly percentile: number;
  readonly ms: number;
  /** Null if there is no steady state. */
  readonly beforeMs: number | null;
  readonly afterMs: number | null;
  /** The latency percentile with no queueing: only service time, fixed delay, and network time. */
  readonly floorMs: number | null;
  /**
   * `impossible`: the SLO is missed even with no queueing. `stuck`: it's missed because of queueing at components that
   * can't scale out.
   */
  readonly outcome: "met" | "impossible" | "stuck";
  /** For a missed SLO, the mean latency per request by component, largest first. */
  readonly contributors: readonly LatencyContributor[];
}

export interface PlanMetrics {
  /** Total instances of the components that journeys visit. */
  readonly instances: number;
  readonly maxLoad: number | null;
  readonly verdict: Verdict;
  /** Total cost in US dollars at the planned load. Null if no component has a price. */
  readonly monthlyCost: number | null;
  readonly costDigits?: number;
  readonly limitDigits?: number;
}
