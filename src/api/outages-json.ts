// Derives the released fields of outage results. Their `failedPerSecond` is an increase, and includes slow requests.
import { type PreparedAnalysis, solutionAt } from "#src/analysis/compile/analyze.ts";
import type { Consequence, Interruption } from "#src/analysis/what-if/outage-impact-types.ts";
import { addedHarmPerSecond, isUnusable, offeredRateOf } from "#src/analysis/what-if/outcome-change.ts";
import type { WhatIf } from "#src/analysis/what-if/what-if.ts";
import { type OutcomeChange, sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import { minErrorRate } from "#src/core/results/outage-report.ts";
import type { FailureCombinations, HarmfulFailure } from "#src/core/results/what-if-answer.ts";
import { sumBy } from "#src/core/util/collections.ts";

export function outagesJson(analysis: PreparedAnalysis, { alreadyDown: _, ...whatIf }: WhatIf) {
  const { journeys } = solutionAt(analysis, whatIf.load).solution;
  const lostBefore = analysis.compiled.model.journeyIds.filter((_id, index) => {
    const outcome = journeys[index]?.outcome;
    return outcome != null && isUnusable(outcome);
  });
  return { ...whatIf, lostBefore, consequences: whatIf.consequences.map(consequenceJson) };
}

export function consequenceJson(consequence: Consequence) {
  const { interruption, transition } = consequence;
  return {
    ...consequence,
    ...rateFields(consequence),
    interruption: interruption && interruptionJson(interruption),
    ...(transition && { transition: interruptionJson(transition) }),
  };
}

function interruptionJson(interruption: Interruption): Interruption & { readonly failedPerSecond: number } {
  const { phases } = interruption;
  return { ...interruption, ...rateFields(interruption), ...(phases && { phases: phases.map(interruptionJson) }) };
}

function rateFields({ journeys }: Consequence | Interruption) {
  return {
    failedPerSecond: sumBy(journeys, addedHarmPerSecond),
    journeys: journeys.map((journey) => ({
      ...journey,
      offeredPerSecond: offeredRateOf(journey.after),
      failedPerSecond: addedHarmPerSecond(journey),
      ...(stalls(journey) && { stalls: true }),
    })),
  };
}

function stalls({ after }: OutcomeChange): boolean {
  return sharesOf(after).slow > minErrorRate;
}

export function combinationsJson(combinations: FailureCombinations) {
  const { pairs, singles } = combinations;
  return { ...combinations, pairs: pairs.map(failureJson), singles: singles.map(failureJson) };
}

function failureJson({ journeys, ...failure }: HarmfulFailure) {
  return {
    ...failure,
    failedPerSecond: sumBy(journeys, addedHarmPerSecond),
    journeys: journeys.map((each) => ({ ...each, errorRate: addedHarmPerSecond(each) / offeredRateOf(each.after) })),
    stalls: journeys.some(stalls),
  };
}
