import { definedFields } from "#src/core/util/collections.ts";
import type { Session } from "#src/editor/session/session.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import { revealAnalysisPane } from "./pane-layout.ts";

/** A request to open the inspector. Journeys and the design can't be selected on the canvas, so only this shows them. */
export type SettingsRequest =
  | { readonly table: "nodes" | "edges" | "journeys"; readonly id: string; readonly setting?: string }
  | { readonly table: "design"; readonly setting?: string };

export const settingsRequestSlice = defineSlice<SettingsRequest | null>((session) => {
  session.store.subscribe((state, before) => {
    const isNewSelection = state.selectedNodes !== before.selectedNodes || state.selectedEdges !== before.selectedEdges;
    if (isNewSelection || state.requestedPage !== before.requestedPage) closeSettings(session);
  });
  return null;
});

/**
 * A minimized inspector shows only its header. It's "yielding" after a tab was opened, until the next selection, and
 * "minimized" until the user restores it.
 */
export const inspectorSizeSlice = defineSlice<"open" | "yielding" | "minimized">((session) => {
  const ui = uiStore(session);
  session.store.subscribe((state, before) => {
    if (ui.get(inspectorSizeSlice) === "minimized") return;
    const isNewSelection = state.selectedNodes !== before.selectedNodes || state.selectedEdges !== before.selectedEdges;
    if (state.requestedPage !== before.requestedPage) ui.set(inspectorSizeSlice, "yielding");
    else if (isNewSelection) ui.set(inspectorSizeSlice, "open");
  });
  return "open";
});

/** Opens the settings of a component, connection, or journey, and focuses `setting` if it's given. */
export function showSettings(
  session: Session,
  table: "nodes" | "edges" | "journeys",
  id: string,
  setting?: string,
): void {
  session.select(table === "nodes" ? [id] : [], table === "edges" ? [id] : []);
  uiStore(session).set(settingsRequestSlice, { table, id, ...definedFields({ setting }) });
  revealInspector(session);
}

export function showDesignSettings(session: Session, setting?: string): void {
  session.select([], []);
  uiStore(session).set(settingsRequestSlice, { table: "design", ...definedFields({ setting }) });
  revealInspector(session);
}

/** Closes the inspector of a journey or the design. */
export function closeSettings(session: Session): void {
  uiStore(session).set(settingsRequestSlice, null);
}

/** Shows the inspector in full, even if the pane is closed. */
export function revealInspector(session: Session): void {
  uiStore(session).set(inspectorSizeSlice, "open");
  revealAnalysisPane();
}
