import { useEffect } from "react";
import type { WhatIf } from "#src/analysis/what-if/what-if.ts";
import { currentResult, queryFor } from "../session/background-analyses.ts";
import { useSession, useSessionCommands } from "../ui-store/use-session.ts";

interface WhatIfAnalysisState {
  /** The latest result. If `isCurrent` is false, it's for an older design or load. */
  readonly whatIf: WhatIf | null;
  readonly isCurrent: boolean;
  /** False until every outage has been analyzed. */
  readonly isComplete: boolean;
}

/**
 * Analyzes the impact of each outage while the caller is mounted, after the design and load stop changing. An analysis
 * that the user stopped restarts only if the caller needs the complete result.
 */
export function useWhatIf({ needsWhole: needsComplete = false } = {}): WhatIfAnalysisState {
  const session = useSessionCommands();
  const result = useSession((state) => state.whatIf.result);
  const isCurrent = useSession((state) => currentResult(state, queryFor("whatIf", state)) !== undefined);
  const isComplete = result?.isComplete ?? false;
  const isDue = useSession(({ whatIf, report, reportRevision, modelRevision, isEditing }) => {
    const isSufficient = isCurrent && (isComplete || whatIf.progress !== null || !needsComplete);
    return (
      report !== null && reportRevision === modelRevision && !isEditing && !isSufficient && whatIf.failure === null
    );
  });
  useEffect(() => {
    if (isDue) session.startBackgroundAnalysis(queryFor("whatIf", session.store.getState()));
  }, [session, isDue]);
  return { whatIf: result?.value ?? null, isCurrent, isComplete };
}
