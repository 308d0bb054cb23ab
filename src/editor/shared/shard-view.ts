import type { Session } from "#src/editor/session/session.ts";
import { defineSlice, uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";

/** The ID of the database that the canvas shows with its shards and replicas. One database is expanded at a time. */
export const expandedNodeSlice = defineSlice<string | null>(() => null);

export function useIsExpanded(id: string): boolean {
  return useUi(expandedNodeSlice, (expanded) => expanded === id);
}

export function toggleExpanded(session: Session, id: string): void {
  const ui = uiStore(session);
  ui.set(expandedNodeSlice, ui.get(expandedNodeSlice) === id ? null : id);
}
