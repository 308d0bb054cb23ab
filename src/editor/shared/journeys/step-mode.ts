import type { StepMode } from "#src/analysis/metrics/steps/journey-steps.ts";
import type { Session } from "#src/editor/session/session.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import { selectJourney } from "./journey-actions.ts";

export const stepModeSlice = defineSlice<StepMode>(() => "average");

/** Selects a journey or row, and shows the steps of its slowest 1% of requests. */
export function showSlowestSteps(session: Session, journeyOrRowId: string): void {
  selectJourney(session, journeyOrRowId);
  uiStore(session).set(stepModeSlice, "slowest");
}
