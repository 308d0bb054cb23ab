import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { AnalysisEngine } from "#src/editor/session/ports.ts";

/** A design's analysis report at peak load, or the reason that there isn't one. */
export type VersionAnalysis =
  /** `hasAllRisks` is true once all risk checks have finished. */
  | { readonly report: AnalysisReport; readonly hasAllRisks: boolean }
  | { readonly report: null; readonly unavailableReason: string };

interface VersionAnalyzer {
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
  let queue: Promise<unknown> = Promise.resolve();

  function runAnalysis(design: Design, onMetrics: (analysis: VersionAnalysis) => void): Promise<VersionAnalysis> {
    return new Promise((resolve) => {
      const finish = (analysis: VersionAnalysis): void => {
        unsubscribe();
        resolve(analysis);
      };
      const unsubscribe = engine.onResponse((response) => {
        if (response.type === "problem") finish({ report: null, unavailableReason: "the design can't be analyzed" });
        if (response.type === "failure") finish({ report: null, unavailableReason: response.message });
        if (!("report" in response)) return;
        const analysis = { report: response.report, hasAllRisks: response.pending === 0 };
        if (analysis.hasAllRisks) finish(analysis);
        else onMetrics(analysis);
      });
      engine.analyze({ revision: 0, design, load: 1, withCurve: false, refinesFirst: true });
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
