import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { analysisStatusOf } from "#src/editor/session/analysis-status.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";

/** Returns null until the analysis of the design and load on screen is done, so that no preview has old metrics. */
export function useFinishedReport(): AnalysisReport | null {
  return useSession((state) => (analysisStatusOf(state) === "done" ? state.report : null));
}

const notes = {
  computing: "Waiting for the analysis…",
  failed: "This export needs the analysis.",
  done: null,
};

/** Returns why a text export has no text yet, or null if it can be written. */
export function useUnfinishedNote(hasMetrics: boolean): string | null {
  return useSession((state) => (hasMetrics ? notes[analysisStatusOf(state)] : null));
}
