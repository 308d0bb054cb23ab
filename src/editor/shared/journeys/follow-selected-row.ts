import { journeyIdAfter } from "#src/analysis/editing/rates/row-to-journey.ts";
import { splitByService } from "#src/analysis/paths/split-by-service.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Session } from "#src/editor/session/session.ts";
import { selectedJourneySlice, selectedServiceRowSlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { selectJourney } from "./journey-actions.ts";

/** Keeps the same requests selected if a change made their row a journey, or undid that. */
export function followSelectedRow(session: Session, before: Design): void {
  const ui = uiStore(session);
  const design = session.getDesign();
  const [journeyId, rowId] = [ui.get(selectedJourneySlice), ui.get(selectedServiceRowSlice)];
  if (journeyId === null || design.journeys === before.journeys) return;
  const converted = rowId === null ? "" : journeyIdAfter(before, rowId);
  if (design.journeys.has(converted) && !before.journeys.has(converted)) selectJourney(session, converted);
  else if (!design.journeys.has(journeyId)) {
    const row = [...splitByService(design).journeys.keys()].find((id) => journeyIdAfter(design, id) === journeyId);
    if (row !== undefined) selectJourney(session, row);
  }
}
