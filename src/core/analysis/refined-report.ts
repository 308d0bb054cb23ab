import { applyRefinement, computeRefinement } from "#src/core/compile/refinement/compute-refinement.ts";
import { findModelGaps } from "#src/core/compile/refinement/find-model-gaps.ts";
import { markEstimates } from "#src/core/compile/refinement/model-gap.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { SolvedState } from "#src/core/what-if/affected-subgraph.ts";
import { startRiskChecks } from "./full-report.ts";

/**
 * Returns the report to show to a user. Where no formula comes close, it has metrics from a short simulation, and its
 * verdict and risks use them. Compare variants of a design with the analytic report instead, which is fast.
 * `report` comes from `fullReportAt`, and is returned as is if it needs no refinement.
 */
export function refinedReport({
  analysis,
  catalog,
  report,
}: Pick<SolvedState, "analysis" | "catalog" | "report">): AnalysisReport {
  const gaps = findModelGaps(analysis, report.load);
  const steps = computeRefinement(analysis, catalog, report, gaps);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  if (step.value === null) return markEstimates(analysis, report, gaps);
  const checks = startRiskChecks(analysis, catalog, applyRefinement(analysis, report, step.value));
  while (!checks.step());
  return markEstimates(analysis, checks.report(), gaps);
}
