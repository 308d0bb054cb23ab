import type { SaveState } from "./session.ts";

/** True if the tab has edits that it can't count on saving while it closes. */
export const hasEditsAtRisk = (saveState: SaveState): boolean =>
  saveState.state === "failed" || (saveState.state === "read-only" && saveState.hasUnsavedEdits === true);
