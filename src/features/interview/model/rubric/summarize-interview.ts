import { joinNonEmpty } from "#src/core/util/collections.ts";
import { listMissedPoints, type MissedPoints } from "../deep-dives/self-assessment.ts";
import type { RecordingAnalysis } from "../evaluation/analyze-recording.ts";
import { describeCorrections } from "../evaluation/confirmations.ts";
import { rankGaps } from "../evaluation/rank-gaps.ts";
import { isCandidateCopy, isOwnPrompt } from "../questions/question.ts";
import { type Feedback, listFeedback } from "../recording/feedback.ts";
import type { Recording } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { type Area, type AreaId, measureAreas } from "./areas.ts";
import { collectItems } from "./collect-items.ts";
import { type GivenLevel, listGivenLevels } from "./given-level.ts";
import { findNextSteps, type NextStep } from "./next-steps.ts";
import type { ReviewItem } from "./review-item.ts";

/** The content that leads the review, the report, and the command line's output. */
export interface InterviewSummary extends Pick<RecordingAnalysis, "roles"> {
  readonly areas: readonly Area[];
  /** The areas with checks that the candidate's copy of the question leaves out. */
  readonly partialAreas: readonly AreaId[];
  /** The limits of the assessment, any help that the candidate took, and any corrections. */
  readonly basis: string;
  readonly givenLevels: readonly GivenLevel[];
  readonly feedback: readonly Feedback[];
  readonly nextSteps: readonly NextStep[];
  /** Self-assessed, so no score or level depends on them. */
  readonly missedPoints: readonly MissedPoints[];
  readonly items: readonly ReviewItem[];
}

const partialBasis = "Scope and Diagram count only the general checks. The interviewer has the others.";
const customBasis =
  "A custom prompt has only the general checks, so nothing checks that the design solves this problem.";

/** `hidesRatings` leaves out the interviewers' ratings and levels. */
export function summarizeInterview(
  full: Recording,
  analysis: RecordingAnalysis,
  hidesRatings = false,
): InterviewSummary {
  const recording = { ...full, events: full.events.filter(({ type }) => !hidesRatings || type !== "checked") };
  const items = collectItems(recording, analysis);
  const areas = measureAreas(items, recording);
  const isPartial = hidesRatings && isCandidateCopy(recording.question);
  return {
    areas,
    partialAreas: isPartial ? ["scope", "diagram"] : [],
    basis: joinNonEmpty([isPartial && partialBasis, describeBasis(recording, items)], " "),
    givenLevels: listGivenLevels(recording),
    feedback: listFeedback(full),
    missedPoints: listMissedPoints(full),
    roles: analysis.roles,
    nextSteps: findNextSteps(items, areas, rankGaps(analysis, recording.level), lastDesign(recording)),
    items,
  };
}

function describeBasis(recording: Recording, items: readonly ReviewItem[]): string {
  const explanations = items.some(({ source }) => source === "interviewer")
    ? "Explanations weren't scored, except for those that an interviewer rated."
    : "Explanations weren't scored: Plimsoll checks choices, numbers, and the diagram, but doesn't read prose.";
  const help = items.find(({ kind, isMet }) => kind === "hints" && isMet === false);
  return joinNonEmpty(
    [explanations, help?.evidence, isOwnPrompt(recording.question) && customBasis, ...describeCorrections(recording)],
    " ",
  );
}
