import type { RemedyText } from "#src/analysis/remedies/remedy.ts";
import type { Resource } from "#src/analysis/remedies/usages.ts";
import type { Design } from "#src/core/design/document.ts";
import type { NodeLoad } from "#src/core/results/loads-report.ts";
import type { FailingTimeout } from "#src/core/results/verdict-report.ts";

export const defaultScalingLoad = 100;

export interface ScalingOptions {
  /** Multiple of the peak load to plan for, at least 1. Default 100. */
  readonly load?: number;
  /** Fraction of each component's capacity to leave spare, in [0, 1). Default 0.3. */
  readonly headroom?: number;
}

/** The changes that keep a design within its SLOs and utilization target as its load grows. */
export interface ScalingPlan {
  readonly load: number;
  readonly headroom: number;
  /** Never empty. The first step starts at 1× load, and each later one starts where the previous one ends. */
  readonly steps: readonly ScalingStep[];
  /** Why the last step ends before `load`, such as a hot key. Null if the plan reaches `load`. */
  readonly stop: ScalingStop | null;
  /** Facts about the whole plan, such as its traffic mix and the single points of failure that remain. */
  readonly notes: readonly PlanNote[];
  /** Today's design at 1× and at `load`, and the last step at its end. Absent if the design has no traffic. */
  readonly metrics?: Readonly<Record<"today" | "unchanged" | "planned", PlanMetrics>>;
  /** IDs of the components whose default capacity is already overloaded at 1×, so that their sizes are doubtful. */
  readonly toMeasure: readonly string[];
}

export interface PlanNote {
  readonly title: string;
  readonly text: string;
}

type PlannedCost = Pick<ScalingStep, "monthlyCost" | "isCostLowerBound" | "costDigits">;

export interface PlanMetrics extends PlannedCost, Pick<ScalingStep, "p99Ms"> {
  readonly ratePerSecond: number;
  readonly nodes: readonly NodeLoad[];
}

/** One architecture and the range of loads that it serves. Loads are multiples of today's peak. */
export interface ScalingStep {
  readonly fromLoad: number;
  readonly toLoad: number;
  /** Days until traffic reaches `fromLoad`. Null unless the requirements set a growth rate. */
  readonly neededInDays: number | null;
  /** What forces the change. Null if the step keeps today's architecture. */
  readonly bottleneck: Bottleneck | null;
  readonly change: ScalingChange;
  /** The capacities and vendor limits to confirm for the whole plan. Only its first sized step has them. */
  readonly checks?: readonly string[];
  /** Counts that differ from the previous step's or grow within this step. */
  readonly sizes: readonly SizeRange[];
  /** US dollars per month at `toLoad`. Null if no component has a price. */
  readonly monthlyCost: number | null;
  /** True if the cost leaves out an item whose price or quantity is unknown. */
  readonly isCostLowerBound?: boolean;
  readonly costDigits?: number | undefined;
  /** The same at `fromLoad`, with the design sized for that load. */
  readonly startingMonthlyCost: number | null;
  /** p99 latency of the slowest journey at `toLoad`. Null if there's no traffic. */
  readonly p99Ms: number | null;
  /** The ID of that journey. */
  readonly slowestJourney?: string | undefined;
  /** The whole design, sized for `toLoad`. It keeps today's traffic, so analyze it with `toLoad` as the load. */
  readonly design: Design;
  /** The designs whose auto counts follow the load: before any other count grows, and at `toLoad`. A notice has none. */
  readonly drafts?: Readonly<Record<"start" | "end", Design>>;
}

interface ScalingChange {
  /**
   * - `instances`: today's architecture, in which only counts grow.
   * - `architecture`: the changes in `moves`.
   * - `add-traffic`: the design has no traffic, so the plan has no other step.
   * - `review-slo`: no move meets the SLO or prevents the retry storm in `bottleneck`. Later steps ignore it.
   */
  readonly type: "instances" | "architecture" | "add-traffic" | "review-slo";
  /** In the order that they're needed. Empty unless `type` is `architecture`. */
  readonly moves: readonly PlannedMove[];
}

export interface PlannedMove extends RemedyText {
  /** The load by which the move must be in place, estimated from utilization. */
  readonly neededAtLoad: number;
}

export type Bottleneck =
  /** A resource passes the utilization target. `utilization` is its value at the load in question. */
  | { readonly type: "utilization"; readonly node: string; readonly resource: Resource; readonly utilization: number }
  /** `node` adds the most latency to the journey. `actualMs` is null if latency is unbounded. */
  | {
      readonly type: "latency";
      readonly node: string | null;
      readonly journey: string;
      readonly percentile: number;
      readonly targetMs: number;
      readonly actualMs: number | null;
      /** Set if timeouts fail too many requests to reach the percentile. */
      readonly timeout?: FailingTimeout;
    }
  /** `causes` has the IDs of the components with the most downtime. */
  | {
      readonly type: "availability";
      readonly causes?: readonly string[];
      readonly journey: string;
      readonly target: number;
      readonly actual: number;
    }
  /** Retries can keep `node` overloaded after a random burst. That happens after `meanSeconds` on average. */
  | { readonly type: "retry-storm"; readonly node: string; readonly meanSeconds: number };

/** A managed service has no machines to count, so it has `units`, a `concurrency` limit, or a `capacity` in req/s. */
export type SizeType =
  | "instances"
  | "max-instances"
  | "concurrency"
  | "capacity"
  | "units"
  | "vcpus"
  | "replicas"
  | "shards"
  | "partitions"
  | "pool-size"
  | "rate-limit"
  | "bandwidth";

export interface SizeRange {
  readonly node: string;
  readonly type: SizeType;
  /** The size in the previous step, or today. 0 for a new component. */
  readonly before: number;
  /** The size at the step's `fromLoad`. */
  readonly from: number;
  /** The size at the step's `toLoad`. */
  readonly to: number;
  /** The singular and plural name of a vendor's `units`. */
  readonly nouns?: readonly [singular: string, plural?: string];
  /** An action that the size requires, such as a quota request. */
  readonly prerequisite?: string;
  /** The instance types for a range of vCPUs, if the component names its machine. */
  readonly machines?: { readonly from: string; readonly to: string };
}

export interface ScalingStop {
  /** The highest load that the plan reaches. */
  readonly load: number;
  readonly bottleneck: Bottleneck;
  /** Why no move helps and what to do instead, as one or two sentences. */
  readonly reason: string;
}

/** One step's architecture, sized for a load within the step. */
export interface SizedStep extends PlannedCost {
  readonly load: number;
  readonly design: Design;
}

export const defaultHeadroom = 0.3;
