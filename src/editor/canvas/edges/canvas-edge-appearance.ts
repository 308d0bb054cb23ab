import { isMarkedDown } from "#src/analysis/appearance/blast-radius-appearance.ts";
import { type EdgeState, liveStateOfEdgesInto } from "#src/analysis/appearance/edge-appearance.ts";
import type { MarkedChanges } from "#src/analysis/comparison/marks/marked-changes.ts";
import type { LiveState } from "#src/analysis/metrics/simulation/live-state.ts";
import type { DesignEdge } from "#src/core/design/document.ts";
import type { BlastRadius, Presentation } from "#src/editor/ui-store/canvas-slices.ts";

/** Returns a connection's state at the playhead, or null without a simulation. */
export function liveEdgeState(live: LiveState | null, { id, target }: DesignEdge): EdgeState | null {
  const node = live?.nodes.get(target);
  if (live?.cutEdges.has(id) === true) return "down";
  return node === undefined ? null : liveStateOfEdgesInto(node);
}

/** Returns a connection's state in a previewed outage, or null if the outage doesn't change it. */
export function blastEdgeState(blast: BlastRadius | null, { id, target }: DesignEdge): EdgeState | null {
  const mark = blast?.nodes.get(target);
  if (isMarkedDown(mark) || blast?.cutEdges.has(id) === true) return "down";
  return mark?.role === "cause" ? "over" : null;
}

/** Combines the target's state with the journey highlight. A problem takes priority. */
export function displayedEdgeState(edge: DesignEdge, targetState: EdgeState, isOnJourney: boolean): EdgeState {
  if (edge.drawnOnly === true) return "normal";
  return targetState === "normal" && isOnJourney ? "journey" : targetState;
}

/** Returns true if an edge and its target are both the same in the two versions being compared. */
export function isUnchangedEdge(comparison: MarkedChanges | null, id: string, target: string): boolean {
  return comparison !== null && !comparison.markers.has(id) && !comparison.markers.has(target);
}

export function isEdgeOffSlide(slide: Presentation | null, source: string, target: string): boolean {
  return slide?.visibleIds?.has(source) === false || slide?.visibleIds?.has(target) === false;
}
