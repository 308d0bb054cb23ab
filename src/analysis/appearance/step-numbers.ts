import {
  formatStepDuration,
  formatStepLatency,
  type JourneySteps,
  journeySteps,
} from "#src/analysis/metrics/steps/journey-steps.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import {
  directCalls,
  type JourneySequence,
  type SequenceItem,
  sequenceCalls,
} from "#src/core/results/journey-sequence.ts";
import { addTo } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { throughputMetric } from "./card-appearance.ts";
import type { DesignFacts } from "./card-facts.ts";
import type { NumberRow } from "./card-numbers.ts";
import { groupStep } from "./group-appearance.ts";

/**
 * Returns one journey's rate at a card, and the latency that the card adds to it. Async work adds none, so it shows the
 * time of one call, as in the sequence view.
 * @param ids The card's components. A collapsed group has the rate of the first that the journey calls.
 */
export function stepNumbers(
  report: AnalysisReport | null,
  path: JourneySteps,
  ids: readonly string[],
  noun: DesignFacts["rateNoun"],
): NumberRow {
  const journeys = report?.journeys.flatMap((each) => [each, ...(each.services ?? [])]);
  const journey = journeys?.find(({ flow }) => flow !== undefined && journeySteps(flow) === path);
  if (journey?.flow === undefined) return [null, null];
  const { sequence } = journey.flow;
  const call = sequenceCalls(sequence.items).find(({ target }) => ids.includes(target));
  const step = groupStep(path, ids);
  const visitsByNode = countVisits(sequence).byNode;
  // A very long sequence omits calls.
  const visits = call === undefined ? step?.visits : visitsByNode.get(call.target);
  const latency =
    step === undefined ? call?.latency && formatStepDuration(call.latency.eachMs) : formatStepLatency(step);
  return [
    visits ? throughputMetric(visits * journey.offeredPerSecond, noun) : null,
    latency ? { value: latency, label: "" } : null,
  ];
}

type Visits = Readonly<Record<"byNode" | "byEdge", ReadonlyMap<string, number>>>;

/** Counts the calls per request. It goes backward, so that a repeat adds to the call that it repeats. */
export const countVisits = memoize((sequence: JourneySequence): Visits => {
  const byEdge = new Map<string, number>();
  const [byNode, repeats] = [new Map<string, number>(), new Map<string, number>()];
  function count(siblings: readonly SequenceItem[], scale: number): void {
    for (const { edge, caller, target, operation, visits, omitted, items } of directCalls(siblings).toReversed()) {
      const key = `${operation} ${target}`;
      if (target !== caller) addTo(byNode, target, scale * visits);
      addTo(byEdge, edge, scale * visits);
      if (omitted === "repeat") addTo(repeats, key, scale * visits);
      if (items.length === 0 || visits === 0) continue;
      const repeated = repeats.get(key) ?? 0;
      repeats.delete(key);
      count(items, scale + repeated / visits);
    }
  }
  count(sequence.items, 1);
  return { byNode, byEdge };
});
