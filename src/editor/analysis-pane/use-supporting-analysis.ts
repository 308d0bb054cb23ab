import { useEffect } from "react";
import type { SupportingAnalysis } from "#src/core/metrics/supporting-analysis.ts";
import { currentSupportingAnalysis } from "#src/editor/session/background-analyses.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";

/** Debounces the analysis while the user types or drags the load slider. */
const debounceMs = 400;
/**
 * Above this many nodes, this analysis is slower than the main report. Changing the load then reruns it only if
 * suggested fixes are needed.
 */
const maxNodesForAutoRefresh = 50;

export interface SupportingAnalysisState {
  /** The latest result. It's for an older design or load if `isCurrent` is false. */
  readonly analysis: SupportingAnalysis | null;
  readonly isCurrent: boolean;
  readonly hasFailed: boolean;
  /** The load that an outdated result was computed for, if it won't update until `refresh` is called. */
  readonly staleLoad: number | null;
  refresh(): void;
}

/**
 * Finds the default values that most affect whether the design meets its SLOs, and optionally suggests fixes. Runs
 * while the calling component is mounted, after the metrics and findings are ready.
 */
export function useSupportingAnalysis(withFixes: boolean): SupportingAnalysisState {
  const session = useSessionCommands();
  const analysis = useSession((state) => state.backing.result?.value ?? null);
  const isCurrent = useSession(currentSupportingAnalysis) !== null && (!withFixes || analysis?.suggestedFixes != null);
  const revision = useSession((state) => state.modelRevision);
  const load = useSession((state) => state.load);
  const whatIfEffects = useSession((state) => state.whatIfEffects);
  const isSettled = useSession(
    (state) => state.report?.load === load && state.reportRevision === revision && state.pendingRiskChecks === 0,
  );
  const hasFailed = useSession((state) => state.backing.failure !== null);
  const staleLoad = useSession((state) => (withFixes ? null : findStaleLoad(state)));
  const isNeeded = isSettled && !isCurrent && staleLoad === null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: A new revision requires a new analysis.
  useEffect(() => {
    if (!isNeeded) return;
    const timer = setTimeout(() => {
      // Don't replace a running analysis, because a report export may have requested more results.
      if (withFixes || session.store.getState().backing.progress === null)
        session.startBackgroundAnalysis({ type: "backing", load, supposed: whatIfEffects, withFixes });
    }, debounceMs);
    return () => clearTimeout(timer);
  }, [session, isNeeded, revision, load, whatIfEffects, withFixes]);
  const refresh = () => session.startBackgroundAnalysis({ type: "backing", load, supposed: whatIfEffects, withFixes });
  return { analysis, isCurrent, hasFailed, staleLoad, refresh };
}

function findStaleLoad({ backing: { result, progress }, design, modelRevision, load, whatIfEffects }: SessionState) {
  if (design.nodes.size <= maxNodesForAutoRefresh || progress !== null) return null;
  if (result?.question.type !== "backing" || result.revision !== modelRevision) return null;
  return result.question.supposed === whatIfEffects && result.question.load !== load ? result.question.load : null;
}
