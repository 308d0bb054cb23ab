import type { SessionState } from "./session.ts";

/** "done" includes a design that has errors, or whose metrics an interview hides. It has no report then. */
type AnalysisStatus = "computing" | "failed" | "done";

/** True unless the report, or the list of errors, describes the design, load, and what-if effects on screen. */
export function isReportOutdated(state: SessionState): boolean {
  const { report, analysisProblems, redaction } = state;
  if (state.reportRevision !== state.modelRevision) return true;
  if (state.reportWhatIfEffects !== state.whatIfEffects) return true;
  if (report !== null) return report.load !== state.load;
  return analysisProblems.length === 0 && redaction === null;
}

/** The analysis is done when its report is current and has the max throughput and every risk. */
export function analysisStatusOf(state: SessionState): AnalysisStatus {
  const isPartial = state.pendingRiskChecks > 0 || state.report?.isMaxLoadWithinTargetsPending === true;
  if (!isPartial && !isReportOutdated(state)) return "done";
  return state.analysisFailure === null ? "computing" : "failed";
}
