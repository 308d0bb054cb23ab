import { hasRanges } from "#src/core/assumptions/sensitivity/factors.ts";
import type { SensitivityResult } from "#src/core/assumptions/sensitivity/sensitivity-result.ts";
import type { Session } from "#src/editor/session/session.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { useAnalysisAfterEdits } from "./use-analysis-after-edits.ts";

export interface SensitivityState {
  /** The latest result. It's outdated if `isCurrent` is false. */
  readonly sensitivity: SensitivityResult | null;
  readonly isCurrent: boolean;
}

/** Returns the latest result without starting an analysis. It's current only if it's for the current load. */
export function useCachedSensitivity(): SensitivityState {
  const answer = useSession((state) => state.certainty.result);
  const isCurrent = useSession(
    ({ certainty: { result }, modelRevision, load }) =>
      result?.revision === modelRevision && result.value.load === load,
  );
  return { sensitivity: answer?.value ?? null, isCurrent };
}

export function startSensitivity(session: Session): void {
  session.startBackgroundAnalysis({ type: "certainty", load: session.store.getState().load });
}

/**
 * Reruns the sensitivity analysis after each edit while the calling component is mounted. Moving the load slider
 * doesn't rerun it, so a current result can be for another load.
 */
export function useSensitivity(isEnabled: boolean): SensitivityState {
  const sensitivity = useSession((state) => state.certainty.result?.value ?? null);
  const isCurrent = useSession(({ certainty, modelRevision }) => certainty.result?.revision === modelRevision);
  useAnalysisAfterEdits(isEnabled && !isCurrent, startSensitivity);
  return { sensitivity, isCurrent };
}

/** Returns true if any input in the design is a range. */
export function useHasRanges(): boolean {
  return useSession((state) => hasRanges(state.design));
}
