import type { FailureImpact } from "#src/core/component-api/rules/failure-impact.ts";
import { degrades, fails } from "#src/core/component-api/rules/failure-impact.ts";
import { minErrorRate } from "#src/core/results/outage-report.ts";
import { once } from "#src/core/util/once.ts";
import { assessOutage } from "#src/core/what-if/assess-outage.ts";
import { computeBaseline } from "#src/core/what-if/baseline.ts";
import { failsRequests } from "#src/core/what-if/format-what-if.ts";
import { journeysDownAtBaseline } from "#src/core/what-if/journey-impact.ts";
import type { Outage } from "#src/core/what-if/outage.ts";
import { OutageCache } from "#src/core/what-if/outage-cache.ts";
import type { Consequence } from "#src/core/what-if/outage-impact-types.ts";
import { affectedByEffects } from "#src/core/what-if/scenario-analysis.ts";
import {
  type StructuralFinding,
  type StructuralRule,
  type StructureContext,
  searchIfNeeded,
} from "./structural-rule.ts";

/** Builds findings from rows of the outage table, so that the two agree. */
export function solveOutages(
  { analysis, catalog, report }: StructureContext,
  outages: readonly Outage[],
  describe: (consequence: Consequence) => StructuralFinding | null,
): ReturnType<StructuralRule["check"]> {
  const baseline = once(() => computeBaseline(analysis, catalog, report.load, report));
  const outageCache = once(() => new OutageCache(baseline()));
  const failing = once(() => journeysDownAtBaseline(baseline(), minErrorRate));
  const isFailing = (journey: string): boolean => failing().includes(journey);
  return searchIfNeeded(
    outages.map((outage) => () => {
      // If the journeys that the outage can affect already fail, it can't fail more requests.
      if ([...affectedByEffects(analysis, outage.effects).journeys.keys()].every(isFailing)) return null;
      const consequence = outageCache().recall(outage, () => assessOutage(baseline(), outage));
      return consequence && describe(consequence);
    }),
  );
}

export function hasErrors(consequence: Consequence): boolean {
  return consequence.journeys.length > 0 && failsRequests(consequence);
}

/** An outage that fails no journey's requests only delays work. */
export function outageImpact(journeys: Consequence["journeys"], minutesPerYear: number): FailureImpact {
  if (journeys.length === 0) return degrades(minutesPerYear);
  return fails(
    minutesPerYear,
    new Map(journeys.map((each) => [each.id, each.failedPerSecond / each.offeredPerSecond])),
  );
}
