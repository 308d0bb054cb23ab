import type { PreparedAnalysis } from "#src/analysis/compile/analyze.ts";
import type { DesignFacts, JourneyFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import { journeyWording } from "#src/core/design/names.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { definedFields, indexById } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { required } from "#src/core/util/required.ts";

export function journeyFacts(
  analysis: PreparedAnalysis,
  report: AnalysisReport,
  totals?: DesignFacts,
): readonly JourneyFacts[] {
  const { design } = analysis.compiled.resolved;
  const reads = indexById(report.data.journeys);
  return report.journeys.map((journey) => {
    const { id, outcome } = journey;
    const definition = required(design.journeys.get(id), `journey "${id}"`);
    const total = totals && itemById(totals.journeys, journeyIdOf(id));
    const { phrase, isPlural } = journeyWording(design, id);
    return {
      name: phrase,
      isPlural,
      ...journey,
      total: total ?? journey,
      // An SLO also says how long the users of each row expect to wait, and how often it can fail.
      targets: (total ?? journey).targets,
      definition: { ...definition, ...definedFields({ availabilityTarget: total?.definition.availabilityTarget }) },
      operation: definition.operation ?? "read",
      consistency: definition.consistency ?? "eventual",
      outcome: required(outcome, "outcome of a solved journey"),
      staleSources: reads.get(id)?.sources ?? [],
      keepsConsistency: reads.get(id)?.keepsConsistency ?? true,
    };
  });
}
