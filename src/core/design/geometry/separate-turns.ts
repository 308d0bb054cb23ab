import { appendTo } from "#src/core/util/collections.ts";
import type { Axis } from "./box-sides.ts";
import { confine, isSameRoute, laneWidth, type MovableSegment, overlapTolerance } from "./movable-segments.ts";
import type { Obstacles } from "./obstacles.ts";

/** A perpendicular segment attached to one end of a movable segment. */
interface Arm {
  readonly segment: MovableSegment;
  readonly position: number;
  readonly direction: 1 | -1;
  readonly low: number;
  readonly high: number;
}

/**
 * Separates edges that overlap because one turns onto a line before the other turns off it. Returns new positions for
 * those turns, if there is space.
 */
export function separateTurns(
  segments: readonly MovableSegment[],
  axis: Axis,
  obstacles: Obstacles,
): ReadonlyMap<MovableSegment, number> {
  const strips = new Map<number, Arm[]>();
  for (const segment of segments) {
    if (segment.isPinned) continue;
    for (const { position, direction, far } of segment.arms) {
      const arm = { segment, position, direction, low: Math.min(segment.at, far), high: Math.max(segment.at, far) };
      const strip = Math.floor(position / overlapTolerance);
      appendTo(strips, strip, arm);
    }
  }
  const positions = new Map<MovableSegment, number>();
  for (const strip of [...strips.keys()].sort((first, second) => first - second)) {
    const nearby = [...(strips.get(strip) ?? []), ...(strips.get(strip + 1) ?? [])].sort(
      (first, second) => first.low - second.low || first.position - second.position,
    );
    for (const [index, one] of nearby.entries()) {
      for (let next = index + 1; next < nearby.length; next++) {
        const other = nearby[next];
        if (other === undefined || other.low >= one.high) break;
        // Segments that point the same way already attach to the box at different points.
        if (one.direction === other.direction || Math.abs(one.position - other.position) >= overlapTolerance) continue;
        const [outgoing, incoming] = one.direction === 1 ? [one.segment, other.segment] : [other.segment, one.segment];
        if (isSameRoute(outgoing, incoming) || positions.has(outgoing) || positions.has(incoming)) continue;
        confine(outgoing, axis, obstacles);
        confine(incoming, axis, obstacles);
        swapTurns(outgoing, incoming, positions);
      }
    }
  }
  return positions;
}

/**
 * Moves the turns of two overlapping edges so that `outgoing` turns after `incoming`. `outgoing` continues toward
 * larger coordinates, and `incoming` arrives from smaller ones.
 */
function swapTurns(outgoing: MovableSegment, incoming: MovableSegment, positions: Map<MovableSegment, number>): void {
  if (outgoing.at >= incoming.at) return;
  const outgoingAt = Math.min(outgoing.max, incoming.at + laneWidth);
  const incomingAt = Math.min(incoming.at, outgoingAt - laneWidth);
  if (incomingAt >= incoming.min) positions.set(outgoing, outgoingAt).set(incoming, incomingAt);
}
