import { mergedEdgeState } from "#src/analysis/appearance/group-appearance.ts";
import { type LineAppearance, lineAppearance } from "#src/analysis/appearance/line-appearance.ts";
import type { DesignEdge } from "#src/core/design/document.ts";
import type { StrokeStyle } from "#src/core/design/geometry/edge-ports.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { journeyHighlightSlice } from "#src/editor/shared/journeys/journey-highlight.ts";
import { blastRadiusSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useHeadline, useSession } from "#src/editor/ui-store/use-session.ts";
import { nodeReport } from "../report-by-id.ts";
import { displayedEdgeState, isDownInOutage, isDownLive } from "./canvas-edge-appearance.ts";
import { lineWidthsSlice } from "./sync-line-traffic.ts";

/** `edges` has the connections that the drawn line stands for. */
type LineLookup = (drawn: DesignEdge, mode: StrokeStyle, edges?: readonly DesignEdge[]) => LineAppearance;

/** Returns a function that gives any line's appearance, for components that draw several connections. */
export function useLineLookup(): LineLookup {
  const headline = useHeadline();
  const hasMetrics = useSession(shouldShowMetrics);
  const live = useUi(playbackSlice, (state) => state.live);
  const blast = useUi(blastRadiusSlice);
  const journeyEdges = useUi(journeyHighlightSlice, (highlight) => highlight?.path?.edgeIds);
  const widths = useUi(lineWidthsSlice);
  const isDown = (edge: DesignEdge): boolean =>
    isDownInOutage(blast, edge) ||
    (isDownLive(live, edge) ?? (hasMetrics && nodeReport(headline, edge.target)?.availability === 0));
  return (drawn, mode, edges = [drawn]) => {
    const width = widths.get(drawn.id);
    const states = edges.map((edge) =>
      displayedEdgeState(edge, isDown(edge), width === undefined && journeyEdges?.has(edge.id) === true),
    );
    return lineAppearance(drawn, mode, mergedEdgeState(states), width);
  };
}
