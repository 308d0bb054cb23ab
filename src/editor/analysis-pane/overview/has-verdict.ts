import type { AnalysisReport } from "#src/core/results/analysis-report.ts";

/** A report has no pass or fail result if there's no traffic or the analysis didn't converge. */
export function hasVerdict({ isUnsolved, journeys }: AnalysisReport): boolean {
  return isUnsolved !== true && journeys.some(({ offeredPerSecond }) => offeredPerSecond > 0);
}
