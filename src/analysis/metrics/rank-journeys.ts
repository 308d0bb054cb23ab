import { hasSteadyState } from "#src/analysis/compile/results/slo-verdict.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import type { SloResult } from "#src/core/results/verdict-report.ts";
import { appendTo, descending } from "#src/core/util/collections.ts";
import { limitsOf } from "./headline-metrics.ts";
import { sloUsage, sortWorstFirst } from "./text/format-verdict.ts";
import { selectedOrWorstJourney } from "./worst-journey.ts";

export interface RankedJourney {
  readonly journey: JourneyReport;
  /** Worst first. */
  readonly slos: readonly SloResult[];
}

/** Returns the journeys in the order of every table and chart: those that fail first, then by SLO use and traffic. */
export function rankJourneys({ report }: { readonly report: AnalysisReport }): readonly RankedJourney[] {
  const slosByJourney = new Map<string, SloResult[]>();
  for (const slo of sortWorstFirst(report.verdict.slos)) {
    if (slo.type !== "budget") appendTo(slosByJourney, slo.journey, slo);
  }
  const badness = ({ journey, slos: [worst] }: RankedJourney): number => {
    if (!hasSteadyState(journey)) return Number.POSITIVE_INFINITY;
    return worst === undefined || journey.offeredPerSecond === 0 ? 0 : sloUsage(worst);
  };
  return report.journeys
    .map((journey) => ({ journey, slos: slosByJourney.get(journey.id) ?? [] }))
    .sort((a, b) => badness(b) - badness(a) || b.journey.offeredPerSecond - a.journey.offeredPerSecond);
}

/** Ranks the journeys with traffic, starting with the one that sets the headline p99 latency. */
export function latencyJourneys(context: { readonly report: AnalysisReport }): readonly JourneyReport[] {
  const headline = selectedOrWorstJourney(context.report, null, "latency");
  return rankJourneys(context)
    .flatMap(({ journey }) => (journey.offeredPerSecond > 0 ? journey : []))
    .sort(descending(({ id }) => Number(id === headline?.id)));
}

const maxChartedJourneys = 3;

/** Returns the journey that limits max throughput and those closest to their SLOs. Only these need a load curve. */
export function chartedJourneys(context: { readonly report: AnalysisReport }): readonly JourneyReport[] {
  const isLimiting = ({ id }: JourneyReport) => Number(id === limitsOf(context.report).loadLimit?.journey);
  return latencyJourneys(context).toSorted(descending(isLimiting)).slice(0, maxChartedJourneys);
}
