import { changeScopeOf } from "#src/core/design/change-scope.ts";
import type { Design } from "#src/core/design/document.ts";
import { withoutImages } from "#src/core/design/images.ts";
import { descending, unique } from "#src/core/util/collections.ts";
import { type Recording, specOf } from "../recording/recording.ts";
import { createReplay, lastDesign } from "../recording/replay.ts";
import { eventsOf, type InterviewEvent } from "../round/events.ts";
import { analyzeRequest } from "./analyze-request.ts";
import { readingOf } from "./analyzed-design.ts";
import { conditionsOf, type EvaluatedCondition, evaluateCondition, isConstraint } from "./conditions.ts";
import { confirmationsOf, repairsOf } from "./confirmations.ts";
import { evaluationHeadline } from "./evaluate-design.ts";
import { findUnconnectedJourney } from "./evaluate-test.ts";
import { isJourneyConnected } from "./node-queries.ts";
import { findFairRisks, type Gap } from "./rank-gaps.ts";
import type { SketchReading } from "./sketch-reading.ts";

export interface ConditionHistory extends EvaluatedCondition {
  /**
   * The interview time since which the design has passed this check. Zero if the initial design passed, and null if the
   * final design fails.
   */
  readonly sinceMs: number | null;
}

/** The evaluation of an interview's final design and its history. */
export interface RecordingAnalysis extends SketchReading {
  /**
   * The fraction of design snapshots evaluated so far. They're evaluated newest first, so the time since which a check
   * has passed can only move earlier.
   */
  readonly progress: number;
  readonly headline: string;
  /** True if the candidate made an edit that affects the metrics and at least one journey is connected. */
  readonly isAttempted: boolean;
  /** The pass/fail checks for every seniority level. */
  readonly conditions: readonly ConditionHistory[];
  readonly risks: readonly Gap[];
  /**
   * The highest load that the design could handle at each time, as a multiple of the required load. It's null while a
   * journey isn't connected or there's no limit.
   */
  readonly loadLimits: readonly { readonly atMs: number; readonly load: number | null }[];
}

function isAttempted({ events }: Recording, design: Design): boolean {
  return (
    [...design.journeys.keys()].some((id) => isJourneyConnected(design, id)) &&
    eventsOf(events, "design").some(({ cause, change }) => cause === undefined && changeScopeOf(change) === "metrics")
  );
}

export function analyzeRecording(
  recording: Recording,
  onProgress: (analysis: RecordingAnalysis) => void = () => {},
): RecordingAnalysis {
  const spec = specOf(recording);
  const designAt = createReplay(recording);
  const snapshotTimes = unique([0, ...stableSnapshotTimes(recording.events)]).toReversed();
  const { question } = recording;
  // Earlier snapshots use the final confirmations, because the candidate confirms a path after drawing it.
  const confirmations = confirmationsOf(recording, lastDesign(recording));
  const repairs = repairsOf(recording, lastDesign(recording));
  const analyzeAt = (atMs: number) =>
    analyzeRequest({ design: withoutImages(designAt(atMs)), question, spec, confirmations, repairs });
  const last = analyzeAt(Number.POSITIVE_INFINITY);
  const [failure] = eventsOf(recording.events, "curve-ball");
  const [fixed = null, given = null] = failure && question.kind === "repair" ? [failure.atMs, 0].map(analyzeAt) : [];
  let analysis: RecordingAnalysis = {
    ...readingOf(last),
    progress: 0,
    headline: evaluationHeadline(last),
    isAttempted: isAttempted(recording, lastDesign(recording)),
    conditions: conditionsOf(question, spec, last).map((condition) => {
      const beforeFailure = evaluateCondition(condition, fixed);
      if (beforeFailure.holds && isConstraint(condition, given))
        return { ...condition, result: beforeFailure, sinceMs: 0 };
      const result = evaluateCondition(condition, last);
      return { ...condition, result, sinceMs: result.holds === true ? (snapshotTimes[0] ?? 0) : null };
    }),
    risks: findFairRisks(last, question),
    loadLimits: [],
  };
  for (const [index, atMs] of snapshotTimes.entries()) {
    const analyzed = index === 0 ? last : analyzeAt(atMs);
    const load =
      analyzed === null || findUnconnectedJourney(analyzed) !== null ? null : (analyzed.report.loadLimit?.load ?? null);
    analysis = {
      ...analysis,
      progress: (index + 1) / snapshotTimes.length,
      conditions: analysis.conditions.map((condition) =>
        condition.sinceMs === snapshotTimes[index - 1] && evaluateCondition(condition, analyzed).holds === true
          ? { ...condition, sinceMs: atMs }
          : condition,
      ),
      loadLimits: [{ atMs, load }, ...analysis.loadLimits],
    };
    if (analysis.progress < 1) onProgress(analysis);
  }
  return analysis;
}

/** A design that stays unchanged for this long counts as intentional rather than mid-edit. */
const minStableMs = 5000;
/** The maximum number of snapshots to analyze. A longer interview uses its longest-lived snapshots. */
const maxSnapshots = 80;

/**
 * Returns the times of the design versions to evaluate. A version qualifies if it stayed unchanged for a while, was
 * current during an event other than an edit, or is the final one.
 */
export function stableSnapshotTimes(events: readonly InterviewEvent[]): readonly number[] {
  const snapshots: { atMs: number; unchangedMs: number }[] = [];
  for (const event of events) {
    const before = snapshots.at(-1);
    if (event.type !== "design") {
      if (before !== undefined) before.unchangedMs = Number.MAX_VALUE;
    } else if (changeScopeOf(event.change) !== "drawing" && before?.atMs !== event.atMs) {
      if (before?.unchangedMs === Number.POSITIVE_INFINITY) before.unchangedMs = event.atMs - before.atMs;
      snapshots.push({ atMs: event.atMs, unchangedMs: Number.POSITIVE_INFINITY });
    }
  }
  const last = snapshots.pop();
  const longest = snapshots
    .filter(({ unchangedMs }) => unchangedMs >= minStableMs)
    .toSorted(descending(({ unchangedMs }) => unchangedMs))
    .slice(0, maxSnapshots - 1);
  return [...longest, ...(last === undefined ? [] : [last])].map(({ atMs }) => atMs).sort((a, b) => a - b);
}
