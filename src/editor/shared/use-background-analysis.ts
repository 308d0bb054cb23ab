import { useEffect, useRef } from "react";
import { currentResult } from "../session/background-analyses.ts";
import type { BackgroundAnalysisQuery, BackgroundAnalysisType, BackgroundResults } from "../session/ports.ts";
import { useSession, useSessionCommands } from "../ui-store/use-session.ts";

/** Restarting an analysis replaces its worker, so wait for the user to finish typing the query. */
const restartDelayMs = 200;

/**
 * Runs an analysis while the caller is mounted, and again when the user pauses after a change. Returns undefined until
 * there's a result for this query and the current design.
 */
export function useBackgroundAnalysis<Type extends BackgroundAnalysisType>(
  query: BackgroundAnalysisQuery & { readonly type: Type },
  isEnabled = true,
): BackgroundResults[Type] | undefined {
  const session = useSessionCommands();
  const result = useSession((state) => currentResult<Type>(state, query));
  const isDue = useSession(({ isEditing }) => isEnabled && result === undefined && !isEditing);
  const hasStarted = useRef(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: its JSON stands for the query.
  useEffect(() => {
    if (!isDue) return;
    const timer = setTimeout(session.startBackgroundAnalysis, hasStarted.current ? restartDelayMs : 0, query);
    hasStarted.current = true;
    return () => {
      clearTimeout(timer);
      session.stopBackgroundAnalysis(query.type);
    };
  }, [session, isDue, JSON.stringify(query)]);
  return result;
}
