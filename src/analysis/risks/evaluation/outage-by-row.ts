import { rowAnalysisOf } from "#src/analysis/paths/service-reports.ts";
import type { DesignFacts, JourneyFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { journeyIdOf, parseRowId } from "#src/core/design/ids.ts";
import { journeyName, serviceRequestsName } from "#src/core/design/names.ts";
import { outcomeOf, sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import type { OutageImpact } from "#src/core/results/finding.ts";
import { descending, findById, groupBy, sumBy } from "#src/core/util/collections.ts";
import type { StructureContext } from "./structural-rule.ts";

interface OutageOfRows {
  readonly design: Pick<DesignFacts, "journeys">;
  readonly outage: OutageImpact;
}

interface Row {
  readonly facts: JourneyFacts;
  readonly errorRate: number;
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

  const rows = mergeOperations(context, design.journeys.flatMap(rowsOf));
  const isSplit = (id: string): boolean => design.journeys.some((each) => each.id === id && rowsOf(each).length > 0);
  const failing = rows.flatMap(({ facts, errorRate }) => (errorRate > 0 ? { id: facts.id, errorRate } : []));
  const journeys = [...outage.journeys.filter(({ id }) => !isSplit(id)), ...failing];
  return {
    design: { journeys: [...design.journeys.filter(({ id }) => !isSplit(id)), ...rows.map(({ facts }) => facts)] },
    outage: { ...outage, journeys: journeys.sort(descending(({ errorRate }) => errorRate)) },
  };
}

/** Names a service once if all of its rows fare the same. */
function mergeOperations({ resolved }: StructureContext, rows: readonly Row[]): readonly Row[] {
  return [...groupBy(rows, ({ facts }) => parseRowId(facts.id).serviceId ?? "")].flatMap(([serviceId, own]) => {
    const [first] = own;
    if (first === undefined || own.some(({ errorRate }) => errorRate !== first.errorRate)) return own;
    const offeredPerSecond = sumBy(own, ({ facts }) => facts.offeredPerSecond);
    const outcome = outcomeOf(offeredPerSecond, sharesOf(first.facts.outcome));
    const name = serviceRequestsName(resolved.design, serviceId);
    return [{ ...first, facts: { ...first.facts, name, offeredPerSecond, outcome } }];
  });
}
