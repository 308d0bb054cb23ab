import { reportAt } from "#src/core/compile/analyze.ts";
import {
  applyRefinement,
  computeRefinement,
  type Refinement,
} from "#src/core/compile/refinement/compute-refinement.ts";
import { findModelGaps } from "#src/core/compile/refinement/find-model-gaps.ts";
import { type ModelGap, markEstimates } from "#src/core/compile/refinement/model-gap.ts";
import { rowAnalysisOf, withServices } from "#src/core/paths/service-reports.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { type SolverReport, withSolverFields } from "#src/core/results/solver-report.ts";
import { runToEnd } from "#src/core/util/collections.ts";
import type { SolvedState } from "#src/core/what-if/affected-subgraph.ts";
import { withCheckedRisks } from "./full-report.ts";

type Solved = Pick<SolvedState, "analysis" | "catalog" | "report">;

/**
 * Returns the report to show to a user. Where no formula comes close, it has metrics from a short simulation, and its
 * verdict and risks use them. Compare variants of a design with the analytic report instead, which is fast.
 * `report` comes from `fullReportAt`, and is returned as is if it needs no refinement.
 */
export function refinedReport(solved: Solved, { gaps, refinement } = refineMetrics(solved)): SolverReport {
  const { analysis, catalog, report } = solved;
  const refined = refinement && withCheckedRisks(analysis, catalog, applyRefinement(analysis, report, refinement));
  const shown = markEstimates(analysis, refined ?? report, gaps);
  const rows = rowsReport(solved, gaps.length > 0);
  return withSolverFields(rows === null ? shown : withServices(shown, rows));
}

/** Returns the metrics of the journey table's rows, or null if each journey is one row. */
function rowsReport({ analysis: whole, catalog, report: totals }: Solved, hasGaps: boolean): AnalysisReport | null {
  const analysis = rowAnalysisOf(whole, catalog);
  if (analysis === null) return null;
  const withFlows = totals.journeys.some(({ flow }) => flow !== undefined);
  const report = reportAt(analysis, totals.load, { mayBePending: true, pathsOf: [], isTrial: true, withFlows });
  return hasGaps ? refineMetrics({ analysis, catalog, report }).metrics() : report;
}

export interface RefinedMetrics {
  readonly gaps: readonly ModelGap[];
  readonly refinement: Refinement | null;
  /** Like `refinedReport`, but the risks aren't checked again. */
  metrics(): AnalysisReport;
}

export function refineMetrics(
  { analysis, catalog, report }: Solved,
  { skipsBackgroundDelays = false, gaps = findModelGaps(analysis, report.load) } = {},
): RefinedMetrics {
  const isSkipped = skipsBackgroundDelays && gaps.every(({ isBackgroundDelay }) => isBackgroundDelay);
  const refinement = isSkipped ? null : runToEnd(computeRefinement(analysis, catalog, report, gaps));
  const metrics = (): AnalysisReport =>
    markEstimates(analysis, refinement === null ? report : applyRefinement(analysis, report, refinement), gaps);
  return { gaps, refinement, metrics };
}
