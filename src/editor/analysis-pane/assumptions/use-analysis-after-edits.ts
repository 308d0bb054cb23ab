import { useEffect } from "react";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";

/** Returns the report once the user has paused and the main analysis has ended. */
function settledReport(state: SessionState): AnalysisReport | null {
  const { report, reportRevision, modelRevision, load, pendingRiskChecks, isRefining, isEditing } = state;
  const isCurrent = report?.load === load && reportRevision === modelRevision;
  return isCurrent && pendingRiskChecks === 0 && !isRefining && !isEditing ? report : null;
}

/** Starts a background analysis if it's needed, when it doesn't compete for CPU. `start` must be a stable function. */
export function useAnalysisAfterEdits(isNeeded: boolean, start: (session: Session) => void): void {
  const session = useSessionCommands();
  const report = useSession((state) => (isNeeded ? settledReport(state) : null));
  useEffect(() => {
    if (report !== null) start(session);
  }, [session, report, start]);
}
