import type { ScenarioEffect } from "#src/core/design/document.ts";
import { minuteMs } from "#src/core/util/time-units.ts";

/** All on-call durations are in simulated time, which advances in ticks. */
export const tickMs = 5000;
export const maxExerciseMs = 30 * minuteMs;
export const metricCheckMs = 30_000;
export const repairMs = minuteMs;
/** The incident is resolved after the system stays healthy for this long. */
export const resolvedAfterMs = 2 * minuteMs;
/** Simulated seconds per wall-clock second. */
export const exerciseSpeed = 10;

export const onCallMetrics = ["use", "errors", "waits", "queue"] as const;
export type OnCallMetric = (typeof onCallMetrics)[number];

/**
 * One node's metrics for one sampling interval. `waits` is the mean time in ms that a request spends in the node
 * itself. A value is null if no request arrived or completed.
 */
export type NodeSample = Readonly<Record<OnCallMetric, number | null>> & {
  readonly perSecond: number;
  /** The fraction of the node's requests that didn't succeed, regardless of the cause. */
  readonly unanswered: number | null;
  /** Null unless the node is a cache. */
  readonly hitRatio: number | null;
};

export interface JourneySample {
  /** The fraction of requests that failed. */
  readonly errorRate: number;
  readonly p99Ms: number | null;
}

/** The measurements from one simulation time step. */
export interface Sample {
  readonly journeys: ReadonlyMap<string, JourneySample>;
  readonly nodes: ReadonlyMap<string, NodeSample>;
}

/** A journey's error rate and p99 latency limits. Exceeding either means that users are affected. */
export interface JourneyLimits {
  readonly errorRate: number;
  readonly p99Ms: number;
}

export const exceedsLimits = ({ errorRate, p99Ms }: JourneySample, limits: JourneyLimits): boolean =>
  errorRate > limits.errorRate || (p99Ms ?? 0) > limits.p99Ms;

export interface OnCallReading {
  readonly nodeId: string;
  readonly metric: OnCallMetric;
  readonly atMs: number;
  /** A brief label to show on the node. */
  readonly label: string;
  readonly text: string;
  readonly isAnomalous: boolean;
}

export type OnCallAction =
  | { readonly type: "wait" | "give-up" }
  | { readonly type: "look"; readonly nodeId: string; readonly metric: OnCallMetric }
  /** `target` is the ID of a node, group, or edge. */
  | { readonly type: "repair"; readonly target: string }
  | { readonly type: "take-out" | "put-back"; readonly target: string }
  /** Sheds load by admitting only `tenths` out of every 10 requests. */
  | { readonly type: "let-in"; readonly tenths: number };

export type ExerciseEnding = "held" | "time" | "given-up" | "swamped";

export interface Postmortem {
  readonly ending: ExerciseEnding;
  readonly fault: ScenarioEffect;
  /** IDs of the nodes where the fault was observable. */
  readonly nodeIds: readonly string[];
  /** A summary of the incident, without a trailing period. */
  readonly headline: string;
  readonly sections: readonly { readonly title: string; readonly text: string }[];
}

/** The state that the on-call engineer can see. It doesn't reveal the fault until the exercise ends. */
export interface OnCallView {
  readonly nowMs: number;
  /** The load as a fraction of peak load. */
  readonly load: number;
  readonly journeys: readonly {
    readonly id: string;
    readonly limits: JourneyLimits;
    readonly samples: readonly JourneySample[];
  }[];
  readonly headline: string;
  /** The time since which the system has been healthy, or null if it's unhealthy. */
  readonly healthySinceMs: number | null;
  readonly readings: readonly OnCallReading[];
  readonly repairs: readonly { readonly target: string; readonly atMs: number }[];
  readonly disabledIds: readonly string[];
  readonly admittedTenths: number;
  readonly postmortem: Postmortem | null;
}

/** Formats a duration as minutes and seconds, such as "4:05". */
export const formatClockTime = (ms: number): string =>
  `${Math.floor(ms / minuteMs)}:${String(Math.floor((ms % minuteMs) / 1000)).padStart(2, "0")}`;
