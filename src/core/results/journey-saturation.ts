import type { AnalysisReport, JourneyReport, SaturationPointReport } from "./analysis-report.ts";

/** Returns the saturation point of a journey's own bottleneck, if it has one. */
export function saturationOf(report: AnalysisReport, { bottleneck }: JourneyReport): SaturationPointReport | undefined {
  return report.breakingLoads.find(({ node }) => node === bottleneck);
}
