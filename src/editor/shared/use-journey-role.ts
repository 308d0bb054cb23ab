import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";

/** Returns whether the selected journey passes through a component, or null if no journey is selected. */
export function useJourneyRole(nodeId: string): "on-path" | "off-path" | null {
  const journeyId = useUi(selectedJourneySlice);
  return useSession(({ report }) => {
    const journey = report?.journeys.find(({ id }) => id === journeyId);
    if (journey === undefined) return null;
    return journey.breakdown.some(({ node }) => node === nodeId) ? "on-path" : "off-path";
  });
}
