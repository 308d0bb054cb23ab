import type { Session } from "#src/editor/session/session.ts";
import { journeyHighlightSlice } from "#src/editor/shared/journeys/journey-highlight.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import type { ImageSubject } from "./export-files.ts";
import { selectedSequence } from "./export-sequence.ts";
import { waitForShownMetrics } from "./wait-for-analysis.ts";

/** Waits for an image's metrics. Its journey and sequence have latencies too, so they're read again afterward. */
export async function analyzedSubject(session: Session, subject: ImageSubject): Promise<ImageSubject> {
  const { modelRevision } = session.getState();
  await waitForShownMetrics(session);
  if (session.getState().modelRevision !== modelRevision) throw new Error("The design changed. Export it again.");
  return {
    ...subject,
    highlight: subject.highlight ? uiStore(session).get(journeyHighlightSlice) : null,
    sequence: subject.sequence ? selectedSequence(session) : null,
  };
}
