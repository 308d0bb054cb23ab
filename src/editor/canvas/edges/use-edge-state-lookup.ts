import { type EdgeState, stateOfEdgesInto } from "#src/analysis/appearance/edge-appearance.ts";
import type { DesignEdge } from "#src/core/design/document.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { journeyHighlightSlice } from "#src/editor/shared/journeys/journey-highlight.ts";
import { blastRadiusSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useHeadline, useSession } from "#src/editor/ui-store/use-session.ts";
import { nodeReport } from "../report-by-id.ts";
import { blastEdgeState, displayedEdgeState, liveEdgeState } from "./canvas-edge-appearance.ts";

/** Returns a function that gives any connection's displayed state, for components that draw several connections. */
export function useEdgeStateLookup(): (edge: DesignEdge) => EdgeState {
  const headline = useHeadline();
  const hasMetrics = useSession(shouldShowMetrics);
  const live = useUi(playbackSlice, (state) => state.live);
  const blast = useUi(blastRadiusSlice);
  const journeyEdges = useUi(journeyHighlightSlice, (highlight) => highlight?.path?.edgeIds);
  return (edge) => {
    const targetState =
      blastEdgeState(blast, edge) ??
      liveEdgeState(live, edge) ??
      stateOfEdgesInto(hasMetrics ? nodeReport(headline, edge.target) : undefined);
    return displayedEdgeState(edge, targetState, journeyEdges?.has(edge.id) === true);
  };
}
