import { useEffect } from "react";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { hasChanged, hasSelectionChanged } from "#src/editor/session/has-changed.ts";
import type { Session } from "#src/editor/session/session.ts";
import { isTextFocusedSlice } from "#src/editor/ui-store/text-pane-state.ts";
import { defineNullableSlice, defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { revealAnalysisPane } from "./pane-layout.ts";

/** A request to open the inspector. Journeys and the design can't be selected on the canvas, so only this shows them. */
type SettingsRequest =
  | { readonly table: "nodes" | "edges" | "journeys"; readonly id: string; readonly setting?: string }
  | { readonly table: "design"; readonly setting?: string };

export const settingsRequestSlice = defineNullableSlice<SettingsRequest>();

/** True while the analysis takes the inspector's place, although something may be selected. */
export const isInspectorHiddenSlice = defineSlice<boolean>(() => false);

/** Shows the inspector for each new selection, and the analysis whenever the user requests a result. */
export function useInspectorVisibility(): void {
  const session = useSessionCommands();
  useEffect(
    () =>
      session.store.subscribe((now, before) => {
        const isNewSelection = hasSelectionChanged(now, before);
        const isFirstRate = before.design.journeys.size === 0 && now.redaction === null && hasTraffic(now.design);
        const wantsResult = isFirstRate || hasChanged(now, before, ["load", "requestedPage"]);
        if (!isNewSelection && !wantsResult) return;
        const ui = uiStore(session);
        const wasClosed = ui.get(isInspectorHiddenSlice) || before.selectedNodes.size + before.selectedEdges.size === 0;
        // Undo and redo restore a selection along with the design, which must not cover their result.
        // Neither must the text pane's cursor.
        const isIndirect = now.design !== before.design || ui.get(isTextFocusedSlice);
        closeSettings(session);
        ui.set(isInspectorHiddenSlice, wantsResult || (isIndirect && wasClosed));
      }),
    [session],
  );
}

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

/** Returns to the inspector of the current selection. A closed pane stays closed. */
export function resumeInspector(session: Session): void {
  uiStore(session).set(isInspectorHiddenSlice, false);
}

function revealInspector(session: Session): void {
  resumeInspector(session);
  revealAnalysisPane();
}
