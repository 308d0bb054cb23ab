import { useEffect } from "react";
import type { WhatIf } from "#src/core/what-if/what-if.ts";
import { useSession, useSessionCommands } from "../ui-store/use-session.ts";

/** Debounces the background analysis while the user edits. */
const debounceMs = 500;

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
  const answer = useSession((state) => state.whatIf.result);
  const revision = useSession((state) => state.modelRevision);
  const load = useSession((state) => state.load);
  const whatIfEffects = useSession((state) => state.whatIfEffects);
  const isAnalyzed = useSession((state) => state.report !== null && state.reportRevision === state.modelRevision);
  const { question } = answer ?? {};
  const isCurrent =
    answer?.revision === revision &&
    question?.type === "what-if" &&
    question.load === load &&
    question.whatIfEffects === whatIfEffects;
  const isRunning = useSession((state) => state.whatIf.progress !== null);
  const isComplete = answer?.isComplete ?? false;
  const isSufficient = isCurrent && (isComplete || isRunning || !needsComplete);
  const hasFailed = useSession((state) => state.whatIf.failure !== null) && !isRunning;
  const isNeeded = isAnalyzed && !isSufficient && !hasFailed;
  // biome-ignore lint/correctness/useExhaustiveDependencies: each new revision restarts the timer.
  useEffect(() => {
    if (!isNeeded) return;
    const timer = setTimeout(
      () => session.startBackgroundAnalysis({ type: "what-if", load, whatIfEffects }),
      debounceMs,
    );
    return () => clearTimeout(timer);
  }, [session, isNeeded, revision, load, whatIfEffects]);
  return { whatIf: answer?.value ?? null, isCurrent, isComplete };
}
