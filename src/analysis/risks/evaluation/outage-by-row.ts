import { nameRows } from "#src/analysis/paths/name-rows.ts";
import { rowAnalysisOf } from "#src/analysis/paths/service-reports.ts";
import type { DesignFacts, JourneyFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import { journeyName } from "#src/core/design/names.ts";
import { type JourneyOutcome, outcomeOf, sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import type { OutageImpact } from "#src/core/results/finding.ts";
import { descending, findById, groupBy, lookUpAll, sumBy } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import type { StructureContext } from "./structural-rule.ts";

interface OutageOfRows {
  readonly design: Pick<DesignFacts, "journeys">;
  readonly outage: OutageImpact;
}

interface Row {
  readonly facts: JourneyFacts;
  readonly errorRate: number;
  /** The outcome during the outage, if it was solved for this whole journey. */
  readonly outcome?: JourneyOutcome | undefined;
}

/** The structure explains a solved outage if their error rates differ by at most this much. */
const maxDifference = 0.02;

/**
 * Restates a single point of failure for the rows of the journey table, so that text can say which requests stop. A
 * journey stays whole if the outage also fails requests that don't need the component, as an overload does.
 */
export function outageByRow(context: StructureContext, nodeId: string, outage: OutageImpact): OutageOfRows {
  const { analysis, catalog, design, report, resolved } = context;
  const split = rowAnalysisOf(analysis, catalog);
  const point = split?.loadIndependent.outages.details().singlePoints.find(({ node }) => node === nodeId);
  if (!split || point === undefined) return { design, outage };
  const { journeyIds, journeys: entries } = split.compiled.model;

  function rowsOf(journey: JourneyFacts): readonly Row[] {
    const rows = journeyIds.flatMap((id, index) => {
      if (id === journey.id || journeyIdOf(id) !== journey.id) return [];
      const offeredPerSecond = report.load * (entries[index]?.ratePerSecond ?? 0);
      const outcome = outcomeOf(offeredPerSecond, sharesOf(journey.outcome));
      const facts = { ...journey, id, name: journeyName(resolved.design, id), offeredPerSecond, outcome };
      return { facts, errorRate: point?.errorRates.get(id) ?? 0 };
    });
    const failed = sumBy(rows, ({ facts, errorRate }) => facts.offeredPerSecond * errorRate);
    const expected = findById(outage.journeys, journey.id)?.errorRate ?? 0;
    return Math.abs(failed / journey.offeredPerSecond - expected) <= maxDifference ? rows : [];
  }

  const rows = design.journeys.flatMap((journey) => {
    const own = rowsOf(journey);
    const { errorRate = 0, outcome } = findById(outage.journeys, journey.id) ?? {};
    return own.length > 0 ? own : [{ facts: journey, errorRate, outcome }];
  });
  const named = mergeOperations(context, rows);
  const failing = named.flatMap(({ facts: { id }, errorRate, outcome }) =>
    errorRate > 0 || outcome ? { id, errorRate, ...(outcome && { outcome }) } : [],
  );
  return {
    design: { journeys: named.map(({ facts }) => facts) },
    outage: { ...outage, journeys: failing.sort(descending(({ errorRate }) => errorRate)) },
  };
}

/** Names a service once if all of its rows fare the same. */
function mergeOperations({ resolved }: StructureContext, rows: readonly Row[]): readonly Row[] {
  const byId = new Map(rows.map((row) => [row.facts.id, row]));
  const alike = groupBy(rows, ({ errorRate, outcome }) => (outcome ? sharesOf(outcome).failed : errorRate));
  const groups = [...alike.values()].flatMap((own) =>
    nameRows(
      resolved.design,
      own.map(({ facts }) => facts.id),
    ),
  );
  return groups.map(({ name, ids }): Row => {
    const own = lookUpAll(byId, ids);
    const first = required(own[0], "row");
    if (own.length === 1) return { ...first, facts: { ...first.facts, name } };
    const offeredPerSecond = sumBy(own, ({ facts }) => facts.offeredPerSecond);
    const outcome = outcomeOf(offeredPerSecond, sharesOf(first.facts.outcome));
    return { errorRate: first.errorRate, facts: { ...first.facts, name, offeredPerSecond, outcome } };
  });
}
