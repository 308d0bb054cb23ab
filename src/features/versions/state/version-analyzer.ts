import { withOmissions } from "#src/core/compile/results/omissions.ts";
import type { Design } from "#src/core/design/document.ts";
import { withRisks } from "#src/core/findings/slow-recoveries.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { AnalysisEngine } from "#src/editor/session/ports.ts";

/** A design's analysis report at peak load, or the reason that there isn't one. */
export type VersionAnalysis =
  /** `hasAllRisks` is true once all risk checks have finished. */
  | { readonly report: AnalysisReport; readonly hasAllRisks: boolean }
  | { readonly report: null; readonly unavailableReason: string };

export interface VersionAnalyzer {
  /**
   * Analyzes designs one at a time. Resolves to null if `isNeeded` returns false when the design's turn starts.
   * `onMetrics` receives the report early if risk checks are still pending.
   */
  analyze(
    design: Design,
    isNeeded: () => boolean,
    onMetrics: (analysis: VersionAnalysis) => void,
  ): Promise<VersionAnalysis | null>;
}

/** @param engine An analysis engine that nothing else uses, because each request cancels the previous one. */
export function createVersionAnalyzer(engine: AnalysisEngine): VersionAnalyzer {
  let requestCount = 0;
  let queue: Promise<unknown> = Promise.resolve();

  function runAnalysis(design: Design, onMetrics: (analysis: VersionAnalysis) => void): Promise<VersionAnalysis> {
    requestCount += 1;
    const revision = requestCount;
    let report: AnalysisReport | null = null;
    return new Promise((resolve) => {
      const unsubscribe = engine.onResponse((response) => {
        if (response.revision !== revision) return;
        if (response.type === "report") report = response.report;
        if (response.type === "report" && (response.pending ?? 0) > 0) {
          onMetrics({ report: response.report, hasAllRisks: false });
          return;
        }
        if (response.type === "report") resolve({ report: response.report, hasAllRisks: true });
        else if (response.type === "risks" && response.pending === 0 && report !== null)
          resolve({
            report: withOmissions(design, withRisks(report, response.risks), response.omitted),
            hasAllRisks: true,
          });
        else if (response.type === "problem")
          resolve({ report: null, unavailableReason: "the design can't be analyzed" });
        else if (response.type === "failure") resolve({ report: null, unavailableReason: response.message });
        else return;
        unsubscribe();
      });
      engine.analyze({ revision, design, load: 1, withCurve: false });
    });
  }

  return {
    analyze(design, isNeeded, onMetrics) {
      const response = queue.then(() => (isNeeded() ? runAnalysis(design, onMetrics) : null));
      queue = response;
      return response;
    },
  };
}
