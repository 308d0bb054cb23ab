import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { withSolverFields } from "#src/core/results/solver-report.ts";
import { sumBy } from "#src/core/util/collections.ts";

/**
 * Returns the req/s summed over all components, which determines the cost of a simulation. Without a report, assumes
 * that each request reaches half of the components.
 */
export function totalArrivalRate({ journeys, nodes }: Design, report: AnalysisReport | null, load: number): number {
  if (report !== null) {
    const analyzed = sumBy(withSolverFields(report).nodes, ({ arrivalsPerSecond }) => arrivalsPerSecond);
    // The report lags behind the load slider.
    return (analyzed * load) / report.load;
  }
  let perSecond = 0;
  for (const { ratePerSecond = 0 } of journeys.values()) perSecond += ratePerSecond;
  return (load * perSecond * nodes.size) / 2;
}
