import type { Session } from "#src/editor/session/session.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import { selectJourney } from "./journey-actions.ts";

/** The requests whose latency a journey's steps add up to. */
export type StepMode = "average" | "slowest";

export const stepModeSlice = defineSlice<StepMode>(() => "average");

/** Selects a journey or row, and shows the steps of its slowest 1% of requests. */
export function showSlowestSteps(session: Session, journeyOrRowId: string): void {
  selectJourney(session, journeyOrRowId);
  uiStore(session).set(stepModeSlice, "slowest");
}
