import type { ScenarioEffect } from "#src/core/design/document.ts";

/** A design that fails, and three fixes to try. It stores no outcome, so the engine decides which fix works. */
export interface Lesson {
  /** Part of the lesson's route. */
  readonly id: string;
  readonly topic: string;
  /** Names the symptom, and never the fix. */
  readonly title: string;
  readonly situation: string;
  /** In text syntax. */
  readonly design: string;
  /** Without an event, the design fails at its normal load. */
  readonly event?: LessonEvent;
  readonly metrics: readonly LessonMetric[];
  readonly fixes: readonly [LessonFix, LessonFix, LessonFix];
}

export type LessonEvent =
  /** A what-if scenario. */
  | { readonly type: "scenario"; readonly effects: readonly ScenarioEffect[] }
  /** Something that only the simulator has, such as the expiry of a cached key. Metrics are for its worst second. */
  | { readonly type: "simulation" };

export interface LessonFix {
  readonly title: string;
  /** The lines of a proposal block, in text syntax. */
  readonly edit: string;
  /** Explains the result. It may quote the design's settings, but no computed number. */
  readonly why: string;
}

/** A row of the lesson's table. Those with a limit form its goal. */
export type LessonMetric = MetricSubject & { readonly label: string; readonly atMost?: number };

/** Journeys and nodes are IDs. */
export type MetricSubject =
  /** Counts all journeys, unless one is given. */
  | { readonly type: "failed"; readonly journey?: string }
  | { readonly type: "p99" | "staleReads"; readonly journey: string }
  /** The busiest node counts. A node that only a fix adds is skipped until then. */
  | { readonly type: "utilization"; readonly nodes: readonly string[] }
  | { readonly type: "hitRatio" | "rate" | "idleInstances" | "quorumMiss"; readonly node: string }
  | { readonly type: "backlog" | "movedKeys" | "poolUtilization" };
