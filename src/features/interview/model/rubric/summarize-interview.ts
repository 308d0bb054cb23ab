import { joinWithAnd } from "#src/core/util/intl-text.ts";
import type { RecordingAnalysis } from "../evaluation/analyze-recording.ts";
import { appliesAtLevel, type Level, levels } from "../questions/question.ts";
import type { Recording } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { type AreaLevel, findAreaLevels, findLevel, type LevelResult } from "./area-levels.ts";
import { unconfirmedCause } from "./assess-design.ts";
import { collectItems } from "./collect-items.ts";
import { type Criterion, evaluateCriteria, meetsCriteria } from "./criteria.ts";
import { findNextSteps, type NextStep } from "./next-steps.ts";
import { formatSources, formatTally, isUnanswered, type ReviewItem } from "./review-item.ts";
import { scorersOf } from "./scorers.ts";

/** The content that leads the review, the report, and the command line's output. */
export interface InterviewSummary extends LevelResult {
  /** How the result compares with the practiced level, and what the next level takes. */
  readonly explanation: string;
  /** How many checks were met, and how many of them are self-assessed. */
  readonly basis: string;
  readonly criteria: readonly Criterion[];
  readonly areas: readonly AreaLevel[];
  readonly nextSteps: readonly NextStep[];
  readonly items: readonly ReviewItem[];
}

export const disclaimer = "This is practice feedback, not a hiring prediction.";

export function summarizeInterview(recording: Recording, analysis: RecordingAnalysis): InterviewSummary {
  const items = collectItems(recording, analysis);
  const criteria = evaluateCriteria(items, recording.question);
  const result = findLevel((level) => meetsCriteria(criteria.filter((criterion) => criterion.level === level)));
  return {
    ...result,
    explanation: analysis.isAttempted
      ? explainLevel(result.level, recording.level, criteria)
      : `The interview ended before you ${recording.question.kind === "repair" ? "changed the" : "drew a"} design, so there's no level yet.`,
    basis: describeBasis(items),
    criteria,
    areas: findAreaLevels(items, criteria, scorersOf(recording)),
    nextSteps: findNextSteps(items, criteria, recording.level, lastDesign(recording)),
    items,
  };
}

function explainLevel(reached: Level | null, practiced: Level, criteria: readonly Criterion[]): string {
  const next = reached === null ? "junior" : levels[levels.indexOf(reached) + 1];
  if (next === undefined) return "You met the criteria of every level.";
  const comparison =
    reached === practiced
      ? "That's the level you practiced for."
      : reached !== null && appliesAtLevel(practiced, reached)
        ? `That's above the ${practiced} level you practiced for.`
        : `You practiced for ${practiced} level.`;
  const missing = criteria.filter(({ level, isMet, isRequired }) => level === next && isRequired && isMet !== true);
  return `${comparison} ${describeGap(next, missing, next === practiced)}`;
}

function describeGap(next: Level, missing: readonly Criterion[], isPracticed: boolean): string {
  const target = isPracticed ? "it" : `${next} level`;
  const isOnlyUnanswered = ({ isMet, items }: Criterion) =>
    isMet === null &&
    items.some(isUnanswered) &&
    items.some((item) => item.source === "computed" && item.isMet && item.kind === "step");
  if (missing.every(isOnlyUnanswered)) return `Finish the checklists to see if you reached ${target}.`;
  if (missing.some(({ items }) => items.some(({ cause }) => cause === unconfirmedCause)))
    return "The design can't be assessed, because not every journey's path was confirmed.";
  const possible = missing.filter(({ items }) => items.length > 0);
  if (possible.length === 0) return `This recording doesn't have the checks that ${next} level requires.`;
  return `To reach ${target}, ${joinWithAnd(possible.map(({ goal }) => goal))}.`;
}

function describeBasis(items: readonly ReviewItem[]): string {
  const unassessed = items.filter(({ isMet }) => isMet === null).length;
  if (unassessed === items.length) return "No checks were assessed.";
  const sources = formatSources(items);
  const rest = unassessed === 0 ? "" : ` ${unassessed} not assessed.`;
  return `${formatTally(items)} (${/^\d/.test(sources) ? sources : `all ${sources}`}).${rest}`;
}
