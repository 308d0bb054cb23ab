import { addSimilarJourney } from "#src/core/design/commands/add-similar-journey.ts";
import { nextId } from "#src/core/design/ids.ts";
import type { Session } from "#src/editor/session/session.ts";
import { selectJourney } from "./select-journey.ts";

/** Adds a journey that starts at a component, and selects it. Returns its ID, or null if the edit is rejected. */
export function addJourneyFrom(session: Session, source: string): string | null {
  const id = nextId(session.store.getState().design, "journey");
  if (!session.runOrNotify("Add journey", addSimilarJourney, { id, source })) return null;
  selectJourney(session, id);
  return id;
}
