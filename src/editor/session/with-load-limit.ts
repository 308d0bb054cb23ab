import type { AnalysisReport } from "#src/core/results/analysis-report.ts";

/** Adds the load limit to a report that the worker sent before computing that limit. */
export function withLoadLimit(
  { isMaxLoadWithinTargetsPending: _, ...report }: AnalysisReport,
  { loadLimit, maxLoadWithinTargets }: Pick<AnalysisReport, "loadLimit" | "maxLoadWithinTargets">,
): AnalysisReport {
  return { ...report, loadLimit, maxLoadWithinTargets };
}
