import { useEffect } from "react";
import { hasRanges } from "#src/core/assumptions/sensitivity/factors.ts";
import type { SensitivityResult } from "#src/core/assumptions/sensitivity/sensitivity-result.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";

/** Debounces the analysis while the user edits the design. */
const debounceMs = 500;

export interface SensitivityState {
  /** The latest result. It's for an older design or load if `isCurrent` is false. */
  readonly sensitivity: SensitivityResult | null;
  readonly isCurrent: boolean;
}

/** Returns the latest sensitivity result without starting an analysis. */
export function useCachedSensitivity(): SensitivityState {
  const answer = useSession((state) => state.certainty.result);
  const isCurrent = useSession(
    ({ certainty: sensitivity, modelRevision: revision, load }) =>
      sensitivity.result !== null &&
      sensitivity.result.revision === revision &&
      sensitivity.result.question.load === load,
  );
  return { sensitivity: answer?.value ?? null, isCurrent };
}

/** Reruns the sensitivity analysis after each design or load change while the calling component is mounted. */
export function useSensitivity(isEnabled: boolean): SensitivityState {
  const session = useSessionCommands();
  const cached = useCachedSensitivity();
  const revision = useSession((state) => state.modelRevision);
  const load = useSession((state) => state.load);
  const isAnalyzed = useSession((state) => state.report !== null && state.reportRevision === state.modelRevision);
  const isNeeded = isEnabled && isAnalyzed && !cached.isCurrent;
  // biome-ignore lint/correctness/useExhaustiveDependencies: A new revision or load requires a new analysis.
  useEffect(() => {
    if (!isNeeded) return;
    const timer = setTimeout(() => session.startBackgroundAnalysis({ type: "certainty", load }), debounceMs);
    return () => clearTimeout(timer);
  }, [session, isNeeded, revision, load]);
  return cached;
}

/** Returns true if any input in the design is a range. */
export function useHasRanges(): boolean {
  return useSession((state) => hasRanges(state.design));
}
