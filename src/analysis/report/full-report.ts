import { type PreparedAnalysis, type ReportOptions, reportAt } from "#src/analysis/compile/analyze.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { withOmissions } from "#src/analysis/compile/results/omissions.ts";
import { withRisks } from "#src/analysis/metrics/slow-recoveries.ts";
import { RiskSearch } from "#src/analysis/risks/risk-search.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { type SolverReport, withSolverFields } from "#src/core/results/solver-report.ts";

/** Returns the complete report at a load, including all findings. The CLI prints this report. */
export function fullReportAt(
  analysis: PreparedAnalysis,
  catalog: Catalog,
  load: number,
  options: ReportOptions = {},
): SolverReport {
  return withSolverFields(withCheckedRisks(analysis, catalog, reportAt(analysis, load, options)));
}

/** Returns a faster report for checking a change. It omits paths, and skips expensive rules that aren't in `rules`. */
export function reportForRules(
  analysis: PreparedAnalysis,
  catalog: Catalog,
  load: number,
  rules: ReadonlySet<string>,
): AnalysisReport {
  const report = reportAt(analysis, load, { mayBePending: true, pathsOf: [], isTrial: true });
  return withCheckedRisks(analysis, catalog, report, rules);
}

/** Adds the findings to a report. Of the rules that solve variants, it runs only `rules`, which defaults to all. */
export function withCheckedRisks(
  analysis: PreparedAnalysis,
  catalog: Catalog,
  report: AnalysisReport,
  rules?: ReadonlySet<string>,
): AnalysisReport {
  const search = new RiskSearch(analysis, catalog, report);
  if (rules !== undefined) search.keepOnly(rules);
  while (!search.step());
  return withSearchedRisks(analysis, report, search);
}

function withSearchedRisks(analysis: PreparedAnalysis, report: AnalysisReport, search: RiskSearch): AnalysisReport {
  const omitted = search.isPartial ? [{ what: "risks" } as const] : [];
  return withOmissions(analysis.compiled.resolved.design, withRisks(report, search.risks()), omitted);
}

/** A report that gains findings as each variant of the design is solved. */
export interface IncrementalReport {
  /** Returns the report with the findings computed so far. */
  report(): AnalysisReport;
  /** Solves one more variant. Returns true if no work remains. */
  step(): boolean;
  /** Returns the number of failure scenarios left to evaluate. */
  pending(): number;
}

/** Computes the metrics and most findings immediately. Each call to `step` evaluates more findings. */
export function incrementalReportAt(
  analysis: PreparedAnalysis,
  catalog: Catalog,
  load: number,
  options: ReportOptions = {},
): IncrementalReport {
  return startRiskChecks(analysis, catalog, reportAt(analysis, load, options));
}

/** Runs the rules that need no extra solving on a report without findings. */
export function startRiskChecks(
  analysis: PreparedAnalysis,
  catalog: Catalog,
  report: AnalysisReport,
): IncrementalReport {
  const search = new RiskSearch(analysis, catalog, report);
  return {
    report: () => withSearchedRisks(analysis, report, search),
    step: () => search.step(),
    pending: () => search.pending,
  };
}
