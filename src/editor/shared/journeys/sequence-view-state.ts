import type { Session } from "#src/editor/session/session.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import { selectJourney } from "./journey-actions.ts";

/** True while the selected journey's sequence replaces the diagram. */
export const isSequenceOpenSlice = defineSlice<boolean>(() => false);

export function showSequence(session: Session, journeyId: string): void {
  session.setTool("select");
  selectJourney(session, journeyId);
  uiStore(session).set(isSequenceOpenSlice, true);
}
