import { createStore } from "zustand/vanilla";

const keyPrefix = "plimsoll.goals.";
const keyOf = (designId: string) => keyPrefix + designId;

/** Counts the imports that changed stored goals, so that an open panel can reload them. */
export const goalImportCount = createStore(() => 0);

/** Returns a design's stored goals as JSON, or null if there are none. */
export function loadGoalsJson(designId: string): string | null {
  try {
    return localStorage.getItem(keyOf(designId));
  } catch {
    return null;
  }
}

/** Returns false if the browser can't store the goals. */
export function persistGoals(designId: string, goals: readonly object[]): boolean {
  try {
    if (goals.length === 0) localStorage.removeItem(keyOf(designId));
    else localStorage.setItem(keyOf(designId), JSON.stringify(goals));
    return true;
  } catch {
    return false;
  }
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
    try {
      const goals: unknown = JSON.parse(loadGoalsJson(id) ?? "");
      if (Array.isArray(goals)) all.set(id, goals);
    } catch {
      // Skip a corrupt entry.
    }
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
