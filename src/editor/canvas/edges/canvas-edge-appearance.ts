import { isMarkedDown } from "#src/analysis/appearance/blast-radius-appearance.ts";
import type { EdgeState } from "#src/analysis/appearance/edge-appearance.ts";
import type { MarkedChanges } from "#src/analysis/comparison/marks/marked-changes.ts";
import type { LiveState } from "#src/analysis/metrics/simulation/live-state.ts";
import type { DesignEdge } from "#src/core/design/document.ts";
import type { BlastRadius, Presentation } from "#src/editor/ui-store/canvas-slices.ts";

/** Returns whether a connection is down at the playhead, or null without a simulation. */
export function isDownLive(live: LiveState | null, { id, target }: DesignEdge): boolean | null {
  return live?.cutEdges.has(id) === true || (live?.nodes.get(target)?.isDown ?? null);
}

export function isDownInOutage(blast: BlastRadius | null, { id, target }: DesignEdge): boolean {
  return isMarkedDown(blast?.nodes.get(target)) || blast?.cutEdges.has(id) === true;
}

/** A failure takes priority over a highlight. */
export function displayedEdgeState(edge: DesignEdge, isDown: boolean, isHighlighted: boolean): EdgeState {
  if (edge.drawnOnly === true) return "normal";
  if (isDown) return "down";
  return isHighlighted ? "highlighted" : "normal";
}

/** Returns true if an edge and its target are both the same in the two versions being compared. */
export function isUnchangedEdge(comparison: MarkedChanges | null, id: string, target: string): boolean {
  return comparison !== null && !comparison.markers.has(id) && !comparison.markers.has(target);
}

export function isEdgeOffSlide(slide: Presentation | null, source: string, target: string): boolean {
  return slide?.visibleIds?.has(source) === false || slide?.visibleIds?.has(target) === false;
}
