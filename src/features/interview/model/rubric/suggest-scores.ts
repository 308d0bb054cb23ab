import { type Dimension, dimensions } from "../questions/question.ts";
import type { Evidence } from "./evidence.ts";
import { dimensionRubrics, type RubricScore } from "./rubric.ts";

/** An automatically suggested score for one dimension. A person sets the final score. */
export interface ScoreSuggestion {
  readonly dimension: Dimension;
  /** Null if there isn't enough evidence. */
  readonly score: RubricScore | null;
  readonly sentence: string;
  readonly evidence: readonly Evidence[];
}

/** The minimum number of observations needed to suggest a score. */
const minObservations = 3;

const isExpected = ({ standing }: Evidence): boolean => standing === "wanted" || standing === "highest";

export function suggestScores(all: readonly Evidence[]): readonly ScoreSuggestion[] {
  const isOverloaded = all.some(({ cause }) => cause === "overload");
  return dimensions.map((dimension) => {
    const evidence = all.filter((item) => item.dimension === dimension);
    return { dimension, evidence, ...suggestScore(dimension, evidence, isOverloaded) };
  });
}

function suggestScore(
  dimension: Dimension,
  evidence: readonly Evidence[],
  isOverloaded: boolean,
): Pick<ScoreSuggestion, "score" | "sentence"> {
  const { caveat } = dimensionRubrics[dimension];
  if (dimension === "communication") return { score: null, sentence: caveat ?? "" };
  const checks = evidence.filter((item) => isExpected(item) && item.holds !== null);
  const passing = checks.filter(({ holds }) => holds);
  const hintCount = passing.filter(({ isHelped }) => isHelped).length;
  const count = summarizeChecks(checks, hintCount);
  if (checks.length < minObservations)
    return {
      score: null,
      sentence: checks.length === 0 ? "No evidence." : `${count} Not enough evidence to suggest a score.`,
    };
  const goesBeyond = evidence.some(
    ({ standing, holds, isHelped }) => holds === true && !isHelped && (standing === "beyond" || standing === "highest"),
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
  const more = step === 4 ? " A higher-level check also passed." : "";
  const isHighest = !evidence.some(({ standing }) => standing === "beyond");
  return { score: step, sentence: [count + (isHighest ? "" : more), caveat ?? ""].join(" ").trim() };
}

/** Summarizes the results, such as "4 of 6 checks passed, 2 after a hint," and names the first failure. */
function summarizeChecks(checks: readonly Evidence[], hintCount: number): string {
  const [missed, ...others] = checks.filter(({ holds }) => !holds);
  const passing = checks.filter(({ holds }) => holds).length;
  const count = `${passing} of ${checks.length} ${checks.length === 1 ? "check" : "checks"} passed${hintCount === 0 ? "" : `, ${hintCount} after a hint`}.`;
  if (missed === undefined || passing === 0) return count;
  const subject = `${subjectPrefixes.get(missed.kind) ?? ""}“${missed.says.replace(/\.$/, "")}”`;
  return `${count} ${others.length === 0 ? "Missed" : "First miss"}: ${subject}.`;
}

const subjectPrefixes = new Map([
  ["question", "the answer to "],
  ["number", "the estimate for "],
  ["curve ball", "the curveball "],
]);

/** The maximum number of failed checks to list, so that the feedback stays readable. */
const maxUnmetConditions = 5;

/**
 * Returns the checks that the final design fails at the candidate's seniority level, one per root cause. The interview
 * question's own checks come first.
 */
export function findUnmetConditions(evidence: readonly Evidence[]): readonly Evidence[] {
  const missed = evidence.filter((item) => item.kind === "condition" && isExpected(item) && item.holds === false);
  const causes = missed.map(({ cause, found }) => cause ?? found);
  return missed.filter((_, index) => causes.indexOf(causes[index] ?? "") === index).slice(0, maxUnmetConditions);
}
