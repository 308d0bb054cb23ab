import { journeyToFeature } from "#src/core/metrics/journey-to-feature.ts";
import type { Session } from "#src/editor/session/session.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";

/** Selects the journey that shows the most of the design. Call this when a template opens. */
export function selectFeaturedJourney(session: Session): void {
  uiStore(session).set(selectedJourneySlice, journeyToFeature(session.store.getState().design));
}
