import type { JSX } from "react";
import { focusSlice } from "#src/editor/shared/active-focus.ts";
import { journeyHighlightSlice } from "#src/editor/shared/journeys/journey-highlight.ts";
import { isSequenceOpenSlice } from "#src/editor/shared/journeys/sequence-view-state.ts";
import { presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import styles from "./canvas-bars.module.css";
import { FocusBar } from "./focus-mode/focus-bar.tsx";
import { JourneyBar } from "./journey/journey-bar.tsx";

/** The bars above the diagram that name its focus and its highlighted journey. */
export function CanvasBars(): JSX.Element | null {
  const [focus, highlight] = [useUi(focusSlice), useUi(journeyHighlightSlice)];
  const isPresenting = useUi(presentationSlice, (presentation) => presentation !== null);
  const [isSequenceOpen, selectedId] = [useUi(isSequenceOpenSlice), useUi(selectedJourneySlice)];
  const journeyId = isSequenceOpen ? selectedId : (highlight?.journeyId ?? null);
  if (isPresenting || (focus ?? journeyId) === null) return null;
  return (
    <div className={styles["strip"]} data-over-drawing="">
      {journeyId !== null && <JourneyBar journeyId={journeyId} path={highlight?.path ?? null} />}
      {focus && <FocusBar {...focus} />}
    </div>
  );
}
