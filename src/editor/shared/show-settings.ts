import type { Session } from "#src/editor/session/session.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import { maximizeInspector } from "./pane-layout.ts";

/** A request to open the inspector. Journeys and the design can't be selected on the canvas, so only this shows them. */
export type SettingsRequest =
  | { readonly table: "nodes" | "edges" | "journeys"; readonly id: string; readonly setting?: string }
  | { readonly table: "design" };

export const settingsRequestSlice = defineSlice<SettingsRequest | null>(() => null);

/** Opens the settings of a component, connection, or journey, and focuses `setting` if it's given. */
export function showSettings(
  session: Session,
  table: "nodes" | "edges" | "journeys",
  id: string,
  setting?: string,
): void {
  session.select(table === "nodes" ? [id] : [], table === "edges" ? [id] : []);
  uiStore(session).set(settingsRequestSlice, { table, id, ...(setting !== undefined && { setting }) });
  maximizeInspector();
}

export function showDesignSettings(session: Session): void {
  session.select([], []);
  uiStore(session).set(settingsRequestSlice, { table: "design" });
  maximizeInspector();
}
