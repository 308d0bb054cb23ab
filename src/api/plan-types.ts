// The public API's capacity and scaling plans.

import type { Design, Verdict } from "./result-types.ts";

export interface Plan {
  readonly format: "plimsoll-plan";
  readonly version: 1;
  /** Changes to the instance count, with the settings to apply. Those are null if auto-sizing makes the change. */
  readonly changes: readonly Readonly<{
    node: string;
    from: number;
    to: number;
    settings: Record<string, unknown> | null;
  }>[];
  /** More units or a higher quota for managed services, with the settings to apply. */
  readonly unitChanges: readonly Readonly<{ node: string; title: string; settings: Record<string, unknown> }>[];
  /** Components whose problem can't be fixed by adding instances. */
  readonly stuck: readonly { readonly node: string; readonly reason: string }[];
  readonly before: Plan["after"];
  readonly after: Readonly<{ instances: number; maxLoad: number | null; monthlyCost: number | null; verdict: Verdict }>;
}

/** The fields that `steps` adds to a `Plan`, whose own fields still describe adding only instances and units. */
export interface ScalingSteps {
  readonly steps: readonly ScalingStep[];
  /** Why the plan ends before its load, such as a hot key. Null if it gets there. */
  readonly stop: Readonly<{ load: number; bottleneck: ScalingBottleneck; reason: string }> | null;
  /** Facts about the whole plan, such as its traffic mix and the single points of failure that remain. */
  readonly notes: readonly Readonly<{ title: string; text: string }>[];
}

/** One architecture and the loads that it serves, as multiples of the peak load. */
export interface ScalingStep {
  readonly fromLoad: number;
  readonly toLoad: number;
  /** Days until traffic reaches `fromLoad`. Null unless the requirements set a growth rate. */
  readonly neededInDays: number | null;
  /** The limit that forces the change. Null if the step keeps today's architecture. */
  readonly bottleneck: ScalingBottleneck | null;
  readonly change: {
    /** `review-slo` means that no change meets an SLO even at today's load, so later steps ignore that SLO. */
    readonly type: "instances" | "architecture" | "add-traffic" | "review-slo";
    readonly title: string;
    readonly moves: readonly ScalingMove[];
  };
  /** Capacities and vendor limits to confirm before spending. Only the first sized step has them. */
  readonly checks?: readonly string[];
  /** Counts, such as instances or shards, before the step, at `fromLoad`, and at `toLoad`. */
  readonly sizes: readonly Readonly<{
    node: string;
    type: string;
    before: number;
    from: number;
    to: number;
    nouns?: readonly [string, string?];
    prerequisite?: string;
  }>[];
  /** US dollars per month at `toLoad`. Null if no component has a price. */
  readonly monthlyCost: number | null;
  /** p99 latency of the slowest journey at `toLoad`. */
  readonly p99Ms: number | null;
  /** The ID of that journey. */
  readonly slowestJourney?: string | undefined;
  /** The whole design, sized for `toLoad`. It keeps today's traffic, so analyze it with `toLoad` as the load. */
  readonly design: Design;
}

export interface ScalingBottleneck {
  readonly type: "utilization" | "latency" | "availability" | "retry-storm" | "cost";
  readonly node?: string | null;
  readonly journey?: string;
  readonly description: string;
}

export interface ScalingMove {
  /** Such as "cache", "read-replicas", or "shards". */
  readonly type: string;
  readonly node: string;
  readonly title: string;
  /** The load by which the change must be in place. */
  readonly neededAtLoad: number;
  readonly tradeOff: string;
  readonly assumptions: readonly string[];
}
