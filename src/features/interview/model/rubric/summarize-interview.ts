import { joinNonEmpty } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import type { RecordingAnalysis } from "../evaluation/analyze-recording.ts";
import { describeCorrections } from "../evaluation/confirmations.ts";
import { hasOwnJourneys } from "../questions/question.ts";
import type { Recording } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { collectItems } from "./collect-items.ts";
import { type Criterion, evaluateCriteria, findLevel, type LevelResult } from "./criteria.ts";
import { findNextSteps, type NextStep } from "./next-steps.ts";
import { isPending, type ReviewItem } from "./review-item.ts";

/** The content that leads the review, the report, and the command line's output. */
export interface InterviewSummary extends LevelResult, Pick<RecordingAnalysis, "roles"> {
  /** The goals of the next level. */
  readonly explanation: string;
  /** The kinds of evidence, and any corrections. */
  readonly basis: string;
  readonly criteria: readonly Criterion[];
  readonly nextSteps: readonly NextStep[];
  readonly items: readonly ReviewItem[];
}

const basis = "Based on the diagram, deep dives, and failures. This is practice feedback, not a hiring prediction.";

const customBasis =
  "A custom prompt has only the general checks, so nothing checks that the design solves this problem.";

const hiddenLevel = {
  level: null,
  label: "Not shared",
  explanation: "Only your interviewer sees the level.",
  gaps: [],
  criteria: [],
} as const;

/** `hidesLevel` also hides the interviewer's ratings, which would give the level away. */
export function summarizeInterview(
  recording: Recording,
  analysis: RecordingAnalysis,
  hidesLevel = false,
): InterviewSummary {
  const events = recording.events.filter(({ type }) => !hidesLevel || type !== "checked");
  const items = collectItems({ ...recording, events }, analysis);
  const criteria = evaluateCriteria(items, recording);
  const result = findLevel(criteria);
  return {
    ...result,
    explanation: analysis.isAttempted
      ? explainLevel(result)
      : `The interview ended before the design was ${recording.question.kind === "repair" ? "changed" : "drawn"}, so there's no level yet.`,
    basis: joinNonEmpty(
      [basis, hasOwnJourneys(recording.question) && customBasis, ...describeCorrections(recording)],
      " ",
    ),
    roles: analysis.roles,
    criteria,
    nextSteps: findNextSteps(criteria, recording.level, lastDesign(recording)),
    items,
    ...(hidesLevel && hiddenLevel),
  };
}

function explainLevel({ gaps }: LevelResult): string {
  const next = gaps[0]?.level;
  if (next === undefined) return "The criteria of every level are met.";
  const goals = joinWithAnd(gaps.flatMap(({ goal }) => goal || []));
  if (gaps.some(({ isMet }) => isMet === false)) return `To reach ${next}, ${goals}.`;
  if (gaps.some(({ goal }) => goal === "")) return `This question doesn't have the checks that ${next} level requires.`;
  const pending = gaps.flatMap(({ items }) => items).find(isPending);
  return `${capitalize(next)} level is undecided. ${pending?.evidence ?? `To reach it, ${goals}.`}`;
}
