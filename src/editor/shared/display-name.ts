import { readStoredText, writeStoredText } from "#src/editor/widgets/stored-text.ts";

const key = "plimsoll.name";

/** Returns the user's display name as last entered in this browser. */
export function loadDisplayName(): string {
  return readStoredText(key) ?? "";
}

export function saveDisplayName(name: string): void {
  writeStoredText(key, name);
}
