import type { Session } from "#src/editor/session/session.ts";
import { defineSlice, type Slice, uiStore } from "#src/editor/ui-store/ui-store.ts";

/** Counts refit requests. The canvas handles each one after the next render. */
export const refitRequestsSlice: Slice<number> = defineSlice(() => 0);

/** Counts the times that the user left quick add by keyboard after adding something. */
export const typingEndsSlice: Slice<number> = defineSlice(() => 0);

/** The components that the text pane last added or moved. The canvas brings them into view. */
export const typedNodesSlice: Slice<readonly string[]> = defineSlice<readonly string[]>(() => []);

/**
 * Fits the diagram into the free area of the canvas. Call this after you cover or uncover part of the canvas, or
 * enlarge the diagram.
 */
export function refitDiagram(session: Session): void {
  const ui = uiStore(session);
  ui.set(refitRequestsSlice, ui.get(refitRequestsSlice) + 1);
}
