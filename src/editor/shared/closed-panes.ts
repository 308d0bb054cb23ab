import { parseJsonOrNull } from "#src/core/util/parse-json.ts";
import { readStoredText, writeStoredText } from "#src/editor/widgets/stored-text.ts";

/** Stores the IDs of the designs in which the user closed the analysis pane, newest first. */
const key = "plimsoll.closed-panes";
const maxEntries = 500;

function readAll(): readonly unknown[] {
  const stored = parseJsonOrNull(readStoredText(key));
  return Array.isArray(stored) ? stored : [];
}

export function isPaneClosedIn(designId: string): boolean {
  return readAll().includes(designId);
}

/** Sets whether the analysis pane stays closed in a design, instead of opening by itself. */
export function setPaneClosedIn(designId: string, isClosed: boolean): void {
  const others = readAll().filter((id) => id !== designId);
  writeStoredText(key, JSON.stringify((isClosed ? [designId, ...others] : others).slice(0, maxEntries)));
}
