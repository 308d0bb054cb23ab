import { useEffect } from "react";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";

/** Debounces the analysis while the user types or drags the load slider. */
const debounceMs = 400;

function isMainAnalysisDone({ report, reportRevision, modelRevision, load, pendingRiskChecks }: SessionState): boolean {
  return report?.load === load && reportRevision === modelRevision && pendingRiskChecks === 0;
}

/**
 * Starts a background analysis if it's needed, after the main analysis ends, so that the two don't compete for CPU.
 * `start` must be a stable function.
 */
export function useAnalysisAfterEdits(isNeeded: boolean, start: (session: Session) => void): void {
  const session = useSessionCommands();
  // The value is constant while no analysis is needed, so that the load slider doesn't cause renders.
  const revision = useSession((state) => (isNeeded && isMainAnalysisDone(state) ? state.modelRevision : null));
  useEffect(() => {
    if (revision === null) return;
    const timer = setTimeout(start, debounceMs, session);
    return () => clearTimeout(timer);
  }, [session, revision, start]);
}
