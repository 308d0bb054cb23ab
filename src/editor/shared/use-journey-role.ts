import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { journeyHighlightSlice } from "./journey-highlight.ts";

/** Returns whether the highlighted journey uses a component, or null if no journey is highlighted. */
export function useJourneyRole(nodeId: string): "on-path" | "off-path" | null {
  return useUi(journeyHighlightSlice, (highlight) => {
    if (highlight === null || highlight.path === null) return null;
    return highlight.path.nodeIds.has(nodeId) ? "on-path" : "off-path";
  });
}
