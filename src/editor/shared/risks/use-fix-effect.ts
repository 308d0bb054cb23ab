import { useEffect, useState } from "react";
import type { FixPreview } from "#src/analysis/advice/fix-preview.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import { currentResult, queryFor } from "#src/editor/session/background-analyses.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";

interface PreviewState {
  /** The latest result. If `isCurrent` is false, it's for an older design or load. */
  readonly effect: FixPreview | null;
  readonly failure: string | null;
  readonly isCurrent: boolean;
  readonly retry: () => void;
}

type Outcome = Pick<PreviewState, "effect" | "failure"> & { readonly key?: string };

const noOutcome: Outcome = { effect: null, failure: null };

/**
 * Analyzes the effect of an edit while the caller is mounted. The session runs one such analysis at a time, so callers
 * take turns and keep their own results.
 */
export function useFixEffect(edit: DesignEdit): PreviewState {
  const session = useSessionCommands();
  const key = useSession((state) => JSON.stringify([edit, state.modelRevision, state.load, state.whatIfEffects]));
  const [outcome, setOutcome] = useState<Outcome>(noOutcome);
  const isCurrent = outcome.key === key;
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` stands for the edit and the state that it applies to.
  useEffect(() => {
    if (isCurrent) return;
    const query = { ...queryFor("fix", session.getState()), edit };
    let phase: "waiting" | "running" | "done" = "waiting";
    function start(): void {
      const { fix, isEditing } = session.getState();
      if (phase !== "waiting" || fix.progress !== null || isEditing) return;
      session.startBackgroundAnalysis(query);
      phase = "running";
    }
    function advance(state: SessionState): void {
      if (phase === "done" || state.fix.progress !== null) return;
      const [effect, failure] = [currentResult(state, query) ?? null, phase === "running" ? state.fix.failure : null];
      // An edit cancels the analysis without a result.
      phase = effect === null && failure === null ? "waiting" : "done";
      if (phase === "done") setOutcome({ key, effect, failure });
      // No analysis may start in the middle of a store update.
      else queueMicrotask(start);
    }
    advance(session.getState());
    const unsubscribe = session.store.subscribe(advance);
    return () => {
      unsubscribe();
      const wasRunning = phase === "running";
      phase = "done";
      if (wasRunning) session.stopBackgroundAnalysis("fix");
    };
  }, [session, key, isCurrent]);
  return { ...outcome, isCurrent, retry: () => setOutcome(noOutcome) };
}
