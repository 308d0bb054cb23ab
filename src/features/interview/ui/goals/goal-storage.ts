import { createStore } from "zustand/vanilla";
import { parseJsonOrNull } from "#src/core/util/parse-json.ts";
import { readStoredText, writeStoredText } from "#src/editor/widgets/stored-text.ts";

const keyPrefix = "plimsoll.goals.";
const keyOf = (designId: string) => keyPrefix + designId;

/** Counts the imports that changed stored goals, so that an open panel can reload them. */
export const goalImportCount = createStore(() => 0);

/** Returns a design's stored goals as JSON, or null if there are none. */
export function loadGoalsJson(designId: string): string | null {
  return readStoredText(keyOf(designId));
}

/** Returns false if the browser can't store the goals. */
export function persistGoals(designId: string, goals: readonly object[]): boolean {
  return writeStoredText(keyOf(designId), goals.length === 0 ? null : JSON.stringify(goals));
}

export function persistImportedGoals(designId: string, goals: readonly object[]): boolean {
  if (!persistGoals(designId, goals)) return false;
  goalImportCount.setState((count) => count + 1);
  return true;
}

/** Returns the unvalidated goals of all designs, by design ID in ascending order. */
export function loadAllGoals(): ReadonlyMap<string, readonly unknown[]> {
  const all = new Map<string, readonly unknown[]>();
  for (const id of listDesignIds()) {
    const goals = parseJsonOrNull(loadGoalsJson(id) ?? "");
    if (Array.isArray(goals)) all.set(id, goals);
  }
  return all;
}

function listDesignIds(): readonly string[] {
  try {
    const keys = Object.keys(localStorage).filter((key) => key.startsWith(keyPrefix));
    return keys.map((key) => key.slice(keyPrefix.length)).sort();
  } catch {
    return [];
  }
}
