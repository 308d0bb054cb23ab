import { useEffect, useRef, useState } from "react";
import type { FixEffect } from "#src/core/advice/fix-effect.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";

/** Debounces the analysis while the user types or drags the load slider. */
const debounceMs = 250;

interface FixPreview {
  /** The latest result. If `isCurrent` is false, it's for an older design or load. */
  readonly effect: FixEffect | null;
  readonly failure: string | null;
  readonly isCurrent: boolean;
}

interface Outcome extends Omit<FixPreview, "isCurrent"> {
  readonly key: string;
}

const keyOf = (edit: DesignEdit, revision: number, load: number, effects: SessionState["whatIfEffects"]): string =>
  JSON.stringify([edit, revision, load, effects]);

/**
 * Analyzes the effect of an edit while the caller is mounted. The session runs one such analysis at a time, so callers
 * take turns and keep their own results.
 */
export function useFixEffect(edit: DesignEdit): FixPreview {
  const session = useSessionCommands();
  const revision = useSession((state) => state.modelRevision);
  const load = useSession((state) => state.load);
  const whatIfEffects = useSession((state) => state.whatIfEffects);
  const key = keyOf(edit, revision, load, whatIfEffects);
  const [outcome, setOutcome] = useState<Outcome | null>(null);
  const hasStarted = useRef(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` stands for the edit and the state that it applies to.
  useEffect(() => {
    let phase: "debouncing" | "waiting" | "running" | "done" = "debouncing";
    function finish(): void {
      const { result, failure } = session.store.getState().fix;
      const query = result?.question;
      const isMatch =
        result !== null &&
        query?.type === "fix" &&
        keyOf(query.edit, result.revision, query.load, query.whatIfEffects) === key;
      const hasFailed = phase === "running" && failure !== null;
      if (isMatch || hasFailed)
        setOutcome({ key, effect: isMatch ? result.value : null, failure: isMatch ? null : failure });
      // An edit cancels the analysis without a result.
      phase = isMatch || hasFailed ? "done" : "waiting";
    }
    function advance(): void {
      const { fix, modelRevision } = session.store.getState();
      if (phase !== "waiting" || fix.progress !== null || modelRevision !== revision) return;
      finish();
      if (phase !== "waiting") return;
      session.startBackgroundAnalysis({ type: "fix", edit, load, whatIfEffects });
      phase = "running";
    }
    const timer = setTimeout(
      () => {
        phase = "waiting";
        advance();
      },
      hasStarted.current ? debounceMs : 0,
    );
    hasStarted.current = true;
    // Check later, so that no analysis starts in the middle of a store update.
    const unsubscribe = session.store.subscribe((state, previous) => {
      if (state.fix === previous.fix || state.fix.progress !== null) return;
      if (phase === "running") finish();
      queueMicrotask(advance);
    });
    return () => {
      clearTimeout(timer);
      unsubscribe();
      const wasRunning = phase === "running";
      phase = "done";
      if (wasRunning) session.stopBackgroundAnalysis("fix");
    };
  }, [session, key]);
  return { effect: outcome?.effect ?? null, failure: outcome?.failure ?? null, isCurrent: outcome?.key === key };
}
