import type { ComparisonCell, QuestionOutcome } from "#src/analysis/comparison/option-comparison.ts";
import { checkSavedQuestion } from "#src/analysis/compile/check-saved-question.ts";
import {
  failsBelowLimit,
  formatLoadMultiple,
  maxLoadOf,
  unlimitedUpTo,
} from "#src/analysis/metrics/headline-metrics.ts";
import { formatShare, hasNegligibleErrors } from "#src/analysis/metrics/text/outcome-text.ts";
import { isOutage } from "#src/analysis/transient/timed-impact.ts";
import { computeBaseline } from "#src/analysis/what-if/baseline.ts";
import { searchFailurePairs } from "#src/analysis/what-if/combinations/search-failure-pairs.ts";
import { questionOf, savedQuestionTitle } from "#src/analysis/what-if/saved-questions.ts";
import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design, Scenario } from "#src/core/design/document.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { TimedImpact, TimedJourney, WhatIfAnswer } from "#src/core/results/what-if-answer.ts";
import { capitalize } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { required } from "#src/core/util/required.ts";
import { answerTimed } from "../what-if/answer-timed.ts";
import { count, duration } from "../what-if/estimate-text.ts";
import { failedShareOf, isMostlySlow, missedP99Slo, totalFailed } from "../what-if/timed-rows.ts";

type Steps<Value> = Generator<unknown, Value, undefined>;

/** Each question takes about as long as an analysis, for every column. */
export const maxComparedQuestions = 8;

/** A saved swap is an option itself, so it has no outcome to compare. */
export function comparableQuestions({ scenarios }: Design): readonly Scenario[] {
  return [...scenarios.values()].filter(({ question }) => question?.type !== "swap");
}

/** Returns a placeholder for each outcome, so that the table has its rows before the answers arrive. */
export function pendingOutcomes(design: Design): ReadonlyMap<string, QuestionOutcome> {
  const scenarios = comparableQuestions(design).slice(0, maxComparedQuestions);
  return new Map(scenarios.map((each) => [each.id, { title: savedQuestionTitle(design, each), text: "Computing…" }]));
}

/** Answers each saved scenario in a few words, without looking for fixes. */
export function* questionOutcomes(state: SolvedState): Steps<ReadonlyMap<string, QuestionOutcome>> {
  const outcomes = new Map<string, QuestionOutcome>();
  for (const scenario of comparableQuestions(state.design).slice(0, maxComparedQuestions)) {
    const cell = yield* outcomeOf(state, scenario);
    outcomes.set(scenario.id, { title: savedQuestionTitle(state.design, scenario), ...cell });
  }
  return outcomes;
}

const notApplicable = (reason: string): ComparisonCell => ({ text: "Doesn't apply", note: reason });

function* outcomeOf(state: SolvedState, scenario: Scenario): Steps<ComparisonCell> {
  const { design, catalog, report } = state;
  const problem = checkSavedQuestion(design, catalog, scenario);
  if (problem !== null) return notApplicable(scenario.deletedTargets ? "Its target is removed" : problem.message);
  const question = questionOf(scenario);
  if (question.type === "growth") return growthCell(report, question.multiple);
  if (!("effects" in question)) return yield* combinationsCell(state);
  // Only an outage is answered as if the overload were fixed.
  if (report.verdict.overloaded && !isOutage(question.effects)) return { text: "Overloaded", status: "bad" };
  const answer = yield* answerTimed(state, question, false);
  if (!answer.ok) return notApplicable(answer.problem.message);
  return timedCell(state, answer.value, isOutage(question.effects));
}

function growthCell(report: AnalysisReport, multiple: number): ComparisonCell {
  if (failsBelowLimit(report)) return { text: "Requests fail", status: "bad" };
  const maxLoad = maxLoadOf(report);
  if (maxLoad === 0) return { text: "Misses an SLO", status: "bad" };
  if (maxLoad !== null && maxLoad < multiple)
    return { text: `Limit at ${formatLoadMultiple(report, maxLoad)}`, status: "bad" };
  const checked = unlimitedUpTo(report) ?? multiple;
  if (checked < multiple) return { text: `No limit up to ${formatLoadMultiple(report, checked)}` };
  return { text: "Handles it", status: "good" };
}

function* combinationsCell({ analysis, catalog, report }: SolvedState): Steps<ComparisonCell> {
  const { pairs, singles, isPartial } = yield* searchFailurePairs(
    computeBaseline(analysis, catalog, report.load, report),
  );
  const note = singles.length > 0 ? formatQuantity(singles.length, "harmful single failure") : undefined;
  if (pairs.length === 0) return { text: isPartial ? "No pair found" : "No harmful pair", note };
  const years = 1 / (pairs[0]?.timesPerYear ?? 1);
  return { text: years < 1 ? "More than once a year" : `Every ${count(years)} years`, note };
}

/** The status is the answer's own outcome, and the text is the fact that the answer leads with. */
function timedCell(state: SolvedState, { impact, outcome: status }: WhatIfAnswer, isCounted: boolean): ComparisonCell {
  const known = required(impact, "timed impact");
  const { recoveryMs, journeys, isRelieved } = known;
  if (recoveryMs === null) return { text: "Never recovers", status };
  const down = journeys.filter(({ isDown }) => isDown).map(({ id }) => journeyLabel(state.design, id));
  if (down.length > 0) return { text: "Down", note: formatNameList(down, 2), status };
  const missesSlo = journeys.some((journey) => startsMissingSlo(state.report, journey));
  const text = formatImpact(known, isCounted, missesSlo);
  // Recovery with assumed capacity would look faster than that of a design that has only its own.
  if (isRelieved) return { text, note: "If the overload is fixed", status };
  const details = [
    // A failing cell needs no second reason.
    missesSlo && status !== "bad" && "misses a p99 SLO",
    recoveryMs >= 1000 && `recovers in ${duration(recoveryMs)}`,
  ].filter((detail) => detail !== false);
  return { text, note: details.length > 0 ? capitalize(details.join(", ")) : undefined, status };
}

function startsMissingSlo(report: AnalysisReport, { id, p99Ms }: TimedJourney): boolean {
  const before = itemById(report.journeys, id);
  return before !== undefined && p99Ms !== null && missedP99Slo(before, p99Ms)?.met === true;
}

function formatImpact(impact: TimedImpact, isCounted: boolean, missesSlo: boolean): string {
  const { journeys, after, failedRequests, slowRequests, lostMessages, deadLetters, peakBacklog } = impact;
  const isSlow = !isCounted && isMostlySlow(impact);
  const hasErrors = failedRequests > 1 && (isCounted || !hasNegligibleErrors(impact));
  if (hasErrors && !isSlow)
    return isCounted ? `${count(totalFailed(impact))} requests fail` : `${formatShare(failedShareOf(impact))} fail`;
  if (lostMessages + deadLetters > 1) return "Loses messages";
  if (journeys.some(({ p99Ms }) => p99Ms === null)) return "Times out";
  if (isSlow) return `${formatShare(sharesOf(after).slow)} slow`;
  return missesSlo || slowRequests > 1 || peakBacklog > 0 ? "Delays, no errors" : "Survives";
}
