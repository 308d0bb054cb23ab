import { rowAnalysisOf } from "#src/analysis/paths/service-reports.ts";
import { parseRowId } from "#src/core/design/ids.ts";
import { journeyName, serviceRequestsName } from "#src/core/design/names.ts";
import { isDown, sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import { groupBy, idsOf } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { assessOutage } from "./assess-outage.ts";
import { type Baseline, computeBaseline } from "./baseline.ts";
import type { Consequence, DownRows, JourneyConsequence } from "./outage-impact-types.ts";

const rowBaselineOf = memoize(({ analysis, catalog, load }: Baseline): Baseline | null => {
  const rows = rowAnalysisOf(analysis, catalog);
  return rows && computeBaseline(rows, catalog, load);
});

function failsPartly({ before, after }: JourneyConsequence): boolean {
  return !isDown(after) && sharesOf(after).failed > sharesOf(before).failed;
}

/** Adds the rows of the journey table that an outage takes down. A journey's total would dilute a small row. */
export function withDownRows(baseline: Baseline, consequence: Consequence): Consequence {
  const partial = new Set(idsOf(consequence.journeys.filter(failsPartly)));
  const rowBaseline = partial.size === 0 ? null : rowBaselineOf(baseline);
  if (rowBaseline === null) return consequence;
  const impact = assessOutage(rowBaseline, consequence.loss, { isOneOff: true, mergesFailovers: true });
  const down = new Set(idsOf(impact?.journeys.filter(({ after }) => isDown(after)) ?? []));
  const { design } = baseline.analysis.compiled.resolved;
  const rowsByService = groupBy(rowBaseline.analysis.compiled.model.journeyIds, (id) => parseRowId(id).serviceId);
  const downRows = [...rowsByService].flatMap(([serviceId, all]): readonly DownRows[] => {
    const ids = all.filter((id) => down.has(id) && partial.has(parseRowId(id).journeyId));
    if (serviceId === null || ids.length === 0) return [];
    if (all.every((id) => down.has(id))) return [{ name: serviceRequestsName(design, serviceId), ids }];
    return ids.map((id) => ({ name: journeyName(design, id), ids: [id] }));
  });
  return downRows.length === 0 ? consequence : { ...consequence, downRows };
}
