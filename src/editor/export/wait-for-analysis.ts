import { analysisStatusOf } from "#src/editor/session/analysis-status.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { waitForState } from "#src/editor/session/wait-for-state.ts";
import { withExportProgress } from "#src/editor/ui-store/export-wait.ts";

const hasEnded = (state: SessionState): boolean => analysisStatusOf(state) !== "computing";

/**
 * Resolves when the analysis of the design and load on screen is done. Until then, the editor shows progress. Rejects
 * if the analysis fails or the user cancels.
 */
export async function waitForAnalysis(session: Session): Promise<void> {
  if (!hasEnded(session.getState())) await withExportProgress(session, waitForState(session, hasEnded));
  const state = session.getState();
  if (analysisStatusOf(state) === "failed") throw new Error(state.analysisFailure ?? "");
}

/** For an export of the diagram, which has metrics only if the canvas shows them. */
export async function waitForShownMetrics(session: Session): Promise<void> {
  if (shouldShowMetrics(session.getState())) await waitForAnalysis(session);
}
