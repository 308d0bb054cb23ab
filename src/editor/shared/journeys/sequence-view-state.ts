import type { Session } from "#src/editor/session/session.ts";
import { blastRadiusSlice, comparisonSlice, presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import { changePaneLayout, sideBySideQuery } from "../pane-layout.ts";
import { followSelectedRow } from "./follow-selected-row.ts";
import { selectJourney } from "./journey-actions.ts";

/** True while the selected journey's sequence replaces the diagram. Starting anything that needs the diagram ends it. */
export const isSequenceOpenSlice = defineSlice<boolean>((session) => {
  const ui = uiStore(session);
  const check = (): void => {
    const { design, tool } = session.getState();
    if (tool !== "select" || !design.journeys.has(ui.get(selectedJourneySlice) ?? "")) showDiagram(session);
  };
  session.store.subscribe((_, before) => {
    followSelectedRow(session, before.design);
    check();
  });
  ui.subscribe(selectedJourneySlice, check);
  ui.subscribe(playbackSlice, ({ run }, before) => run !== null && before.run === null && showDiagram(session));
  for (const slice of [presentationSlice, comparisonSlice, blastRadiusSlice])
    ui.subscribe<unknown>(slice, (state, before) => state !== null && before === null && showDiagram(session));
  return false;
});

export function showDiagram(session: Session): void {
  uiStore(session).set(isSequenceOpenSlice, false);
}

export function showSequence(session: Session, journeyId: string): void {
  // In a narrow window, the analysis pane would cover the sequence.
  if (!matchMedia(sideBySideQuery).matches) changePaneLayout({ isRightFolded: true });
  session.setTool("select");
  selectJourney(session, journeyId);
  uiStore(session).set(isSequenceOpenSlice, true);
}
