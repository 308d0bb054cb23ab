import { type Dimension, dimensions } from "../questions/question.ts";
import type { RubricScore } from "../round/assessment.ts";
import { formatSources, formatTally, type ReviewItem } from "./review-item.ts";
import { dimensionRubrics } from "./rubric.ts";

/** An automatically suggested score for one dimension. A person sets the final score. */
export interface ScoreSuggestion {
  readonly dimension: Dimension;
  /** Null if there isn't enough evidence. */
  readonly score: RubricScore | null;
  readonly sentence: string;
  readonly items: readonly ReviewItem[];
}

/** The minimum number of observations needed to suggest a score. */
const minObservations = 3;

export const isExpected = ({ standing }: ReviewItem): boolean => standing === "wanted" || standing === "highest";

export function suggestScores(all: readonly ReviewItem[]): readonly ScoreSuggestion[] {
  const isOverloaded = all.some(({ cause, isMet }) => cause === "overload" && isMet === false);
  return dimensions.map((dimension) => {
    const items = all.filter((item) => item.dimension === dimension);
    return { dimension, items, ...suggestScore(dimension, items, isOverloaded) };
  });
}

function suggestScore(
  dimension: Dimension,
  items: readonly ReviewItem[],
  isOverloaded: boolean,
): Pick<ScoreSuggestion, "score" | "sentence"> {
  const { caveat } = dimensionRubrics[dimension];
  const checks = items.filter((item) => isExpected(item) && item.isMet !== null);
  const passing = checks.filter(({ isMet }) => isMet);
  const hintCount = passing.filter(({ isHelped }) => isHelped).length;
  const count = summarizeChecks(checks, hintCount);
  if (checks.length < minObservations)
    return {
      score: null,
      sentence: checks.length === 0 ? "Not assessed." : `${count} Too few to suggest a score.`,
    };
  const goesBeyond = items.some(
    ({ standing, isMet, isHelped }) => isMet === true && !isHelped && (standing === "beyond" || standing === "highest"),
  );
  const isPerfect = passing.length === checks.length && hintCount === 0;
  const isMostlyPassing = 5 * passing.length >= 4 * checks.length && 2 * hintCount < passing.length;
  // An overloaded design can't exceed expectations in any dimension.
  const step =
    isPerfect && goesBeyond && !isOverloaded && caveat === undefined
      ? 4
      : isMostlyPassing
        ? 3
        : 2 * passing.length >= checks.length
          ? 2
          : 1;
  const more = step === 4 ? " A higher-level check was also met." : "";
  const isHighest = !items.some(({ standing }) => standing === "beyond");
  return { score: step, sentence: [count + (isHighest ? "" : more), caveat ?? ""].join(" ").trim() };
}

/** Summarizes the results, such as "4 of 6 checks met (computed), 2 after a hint." */
function summarizeChecks(checks: readonly ReviewItem[], hintCount: number): string {
  return `${formatTally(checks)} (${formatSources(checks)})${hintCount === 0 ? "" : `, ${hintCount} after a hint`}.`;
}
