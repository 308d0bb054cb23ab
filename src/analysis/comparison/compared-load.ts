import { journeyPeakRate } from "#src/analysis/compile/peak-rates.ts";
import { peakRateOf } from "#src/analysis/metrics/headline-metrics.ts";
import type { Design, Journey } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { passesAsRead, type Verdict } from "#src/core/results/verdict-report.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { formatRateOf } from "#src/core/util/format.ts";

/** A smaller difference, such as an added nightly job, moves no displayed metric. */
const trafficTolerance = 0.01;

const differs = (one: number, other: number): boolean =>
  Math.abs(one - other) > trafficTolerance * Math.max(one, other);

/** Whether the total traffic or a shared journey's traffic differs, so that equal load multiples aren't equal loads. */
export function changesTraffic(before: Design, after: Design): boolean {
  const trafficOf = (design: Design, journey: Journey): number => journey.users ?? journeyPeakRate(design, journey);
  const totalOf = (design: Design): number => sumBy([...design.journeys.values()], (each) => trafficOf(design, each));
  if (differs(totalOf(before), totalOf(after))) return true;
  return [...after.journeys.values()].some((journey) => {
    const earlier = before.journeys.get(journey.id);
    return earlier !== undefined && differs(trafficOf(before, earlier), trafficOf(after, journey));
  });
}

/** Returns the verdict without the availability SLOs and the budget, which don't decide if a design handles a load. */
export function loadVerdict({ verdict }: AnalysisReport): Verdict {
  return { ...verdict, slos: verdict.slos.filter(({ type }) => type === "latency") };
}

export const failsAtLoad = (report: AnalysisReport): boolean => !passesAsRead(loadVerdict(report));

export const formatOfferedRate = (report: AnalysisReport): string => formatRateOf(report.load * peakRateOf(report));
