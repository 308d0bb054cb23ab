import type { IncrementalReport } from "#src/core/analysis/full-report.ts";
import type { PreparedAnalysis } from "#src/core/compile/analyze.ts";
import type { AnalysisReport, LoadCurvePoint } from "#src/core/results/analysis-report.ts";
import type { LoadsReport } from "#src/core/results/loads-report.ts";
import type { GenerationalCache } from "#src/core/util/generational-cache.ts";
import type { LoadRequest } from "#src/editor/session/ports.ts";

export interface CurveJob {
  readonly revision: number;
  readonly steps: Generator<undefined, readonly LoadCurvePoint[], undefined>;
}

export interface ReportRefiner {
  /** Replaces metrics of an analytic report with those of a short simulation, or marks them as estimates. */
  readonly apply: (report: AnalysisReport) => AnalysisReport;
  /** `pending` until the simulation ends. */
  readonly stage: "pending" | "final";
}

export interface PreparedDesign {
  readonly revision: number;
  readonly analysis: PreparedAnalysis;
  /** Cached reports, keyed by load and by the journeys whose request paths they include (`pathsOf`). */
  readonly reports: GenerationalCache<CheckedReport>;
  /** By load. An entry is null if the analytic report is final. */
  readonly refinements: GenerationalCache<ReportRefiner | null, number>;
  /** True once the worker has started computing the metrics across a range of loads (the load curve). */
  hasCurve: boolean;
  /** The latest complete report. While the load slider moves, it supplies the details that aren't on screen. */
  detailsSource: AnalysisReport | null;
}

export interface ReportJob {
  readonly preparedDesign: PreparedDesign;
  readonly reportRequest: LoadRequest;
  readonly steps: Generator<undefined, AnalysisReport, undefined>;
  /**
   * Until this time, the job searches for the highest load that the design can handle, before it computes the report.
   */
  readonly searchUntilMs: number;
  readonly areDetailsDeferred: boolean;
  /** Utilization metrics to send early if the full report is slow. Null once they've been sent. */
  loads: LoadsReport | null;
}

export interface CheckedReport {
  report: AnalysisReport;
  /** Returns the risk checks that haven't run yet, and starts them on the first call. Null once all have run. */
  remainingChecks: (() => IncrementalReport) | null;
}

export interface RuleCheckJob {
  readonly revision: number;
  readonly load: number;
  readonly checkedReport: CheckedReport;
  lastSentMs: number;
}

export function cacheKeyOf({ refinements }: PreparedDesign, { load, pathsOf = [] }: LoadRequest): string {
  return [load, refinements.peek(load)?.stage ?? "analytic", ...pathsOf].join(" ");
}
