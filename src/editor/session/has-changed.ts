import type { SessionState } from "./session.ts";

/** Compares fields of two states of a store by identity. */
export function hasChanged<State>(now: State, before: State, fields: readonly (keyof State)[]): boolean {
  return fields.some((field) => now[field] !== before[field]);
}

export function hasSelectionChanged(now: SessionState, before: SessionState): boolean {
  return hasChanged(now, before, ["selectedNodes", "selectedEdges"]);
}
