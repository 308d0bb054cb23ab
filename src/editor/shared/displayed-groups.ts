import type { Design } from "#src/core/design/document.ts";
import { type CollapsedView, collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import { callAll } from "#src/core/util/listeners.ts";
import type { Session } from "#src/editor/session/session.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";

/** Applies the groups that the viewer of a read-only design has collapsed or expanded, which can't be saved. */
export const unsavedGroupsSlice = defineSlice<((design: Design) => Design) | null>(() => null);

export function displayedDesign(session: Session): Design {
  const design = session.getDiagram();
  return uiStore(session).get(unsavedGroupsSlice)?.(design) ?? design;
}

/** Calls the listener if `displayedDesign` changes without an edit. Returns a function that unsubscribes. */
export function onDisplayChange(session: Session, listener: () => void): () => void {
  const stops = [
    uiStore(session).subscribe(unsavedGroupsSlice, listener),
    session.store.subscribe((state, before) => {
      if (state.diagram !== before.diagram && state.design === before.design) listener();
    }),
  ];
  return () => callAll(stops);
}

export function displayedGroups(session: Session): CollapsedView {
  return collapsedViewOf(displayedDesign(session));
}

/** Replaces each line on the canvas with all the connections that it stands for. Other IDs stay. */
export function withMergedEdges(session: Session, ids: readonly string[]): readonly string[] {
  const { merged, shownAs } = displayedGroups(session);
  return ids.flatMap((id) => merged.get(shownAs.get(id) ?? id)?.map((edge) => edge.id) ?? id);
}
