import { minBy } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import type { PinnedSegment, Position } from "../document.ts";
import type { Box } from "./box.ts";
import { centerOf, expandBox, routeLength, segmentsAlong } from "./box.ts";
import { areaAround, intersectsArea } from "./box-index.ts";
import type { Axis } from "./box-sides.ts";
import { type EdgePorts, exitAxisOf, outward, type SidedEdge } from "./edge-ports.ts";
import type { Obstacles } from "./obstacles.ts";

/** Distance between a box's side and an automatically placed segment. */
const stub = 14;
/** Minimum gap between an edge and the boxes that it passes. */
const margin = 4;
/** This penalty makes any detour cheaper than crossing a node. */
const crossingPenalty = 1e6;

/** The line that an edge segment lies on: an x-coordinate if it's vertical, or a y-coordinate if it's horizontal. */
export interface Lane {
  readonly axis: Axis;
  readonly at: number;
}

type PinnedEnds = SidedEdge & EdgePorts;

/** Converts pinned segments from offsets from the source's center to absolute coordinates. */
export function lanesOf(pins: readonly PinnedSegment[], source: Box): readonly Lane[] {
  const center = centerOf(source);
  return pins.map((pin) => ("x" in pin ? { axis: "x", at: center.x + pin.x } : { axis: "y", at: center.y + pin.y }));
}

/**
 * Routes an edge through the segments that the user pinned. Places the other segments to minimize node crossings, then
 * length. Drops any pinned segment that crosses a node, and returns null if none remain.
 */
export function routeThroughLanes(
  pinned: readonly Lane[],
  ends: PinnedEnds,
  obstacles: Obstacles,
): readonly Position[] | null {
  if (pinned.length === 0) return null;
  const exitAxis = exitAxisOf(ends.from);
  const lanes = withPlaceholders(pinned, exitAxis, exitAxisOf(ends.to));
  const chosen = chooseLanes(lanes, exitAxis, ends, obstacles);
  const points = pointsOf(chosen, exitAxis, ends);
  if (countCrossings(points, ends, obstacles) === 0) return points;
  // In `points`, the segment for `lanes[i]` starts at index i + 1.
  const validLanes = lanes.filter(
    (lane, index) => lane !== null && countCrossings(points.slice(index + 1, index + 3), ends, obstacles) === 0,
  );
  const clear = validLanes.filter((lane) => lane !== null);
  return clear.length < pinned.length ? routeThroughLanes(clear, ends, obstacles) : null;
}

/**
 * Inserts null for each segment to place automatically, so that the segments alternate between axes. The first uses
 * `exitAxis`, and the last uses `entryAxis`.
 */
function withPlaceholders(pinned: readonly Lane[], exitAxis: Axis, entryAxis: Axis): readonly (Lane | null)[] {
  const lanes: (Lane | null)[] = [];
  for (const lane of pinned) {
    if (lane.axis !== axisAt(lanes.length, exitAxis)) lanes.push(null);
    lanes.push(lane);
  }
  if (axisAt(lanes.length, exitAxis) === entryAxis) lanes.push(null);
  return lanes;
}

function axisAt(index: number, exitAxis: Axis): Axis {
  return index % 2 === 0 ? exitAxis : otherAxis(exitAxis);
}

function otherAxis(axis: Axis): Axis {
  return axis === "x" ? "y" : "x";
}

function chooseLanes(
  lanes: readonly (Lane | null)[],
  exitAxis: Axis,
  ends: PinnedEnds,
  obstacles: Obstacles,
): readonly number[] {
  const { start, end, from, to } = ends;
  const choicesAt = (index: number): readonly number[] => {
    const axis = axisAt(index, exitAxis);
    // An unpinned segment lies between perpendicular pinned segments or the edge's endpoints.
    const low = lanes[index - 2]?.at ?? start[axis];
    const high = lanes[index + 2]?.at ?? end[axis];
    if (axis !== exitAxis && axis !== exitAxisOf(to)) return [(low + high) / 2, low, high];
    // Prefer turns near the edge's endpoints, so that the pinned segment between them has a nonzero length.
    const stubs = [start[axis] + outward[from][axis] * stub, end[axis] + outward[to][axis] * stub];
    return [...(index === 0 ? stubs : stubs.toReversed()), (low + high) / 2];
  };
  const chosen = lanes.map((lane, index) => lane?.at ?? choicesAt(index)[0] ?? 0);
  for (const [index, lane] of lanes.entries()) {
    if (lane !== null) continue;
    const costOf = (at: number): number => {
      const points = pointsOf(chosen.with(index, at), exitAxis, ends);
      return countCrossings(points, ends, obstacles) * crossingPenalty + routeLength(points);
    };
    chosen[index] = required(minBy(choicesAt(index), costOf), "a lane");
  }
  return chosen;
}

function pointsOf(lanes: readonly number[], exitAxis: Axis, { start, end }: PinnedEnds): readonly Position[] {
  const points: Position[] = [start];
  let at = start;
  for (const [index, lane] of lanes.entries()) {
    at = { ...at, [axisAt(index, exitAxis)]: lane };
    points.push(at);
  }
  // The last segment is perpendicular to the direction in which the edge enters its target, so add one more turn.
  const lastAxis = axisAt(lanes.length, exitAxis);
  points.push({ ...at, [lastAxis]: end[lastAxis] }, end);
  return points;
}

/** Counts how often a route crosses a node, including its own source and target. */
function countCrossings(points: readonly Position[], { source, target }: PinnedEnds, { count }: Obstacles): number {
  let found = 0;
  for (const [from, to] of segmentsAlong(points)) {
    const area = areaAround(from, to, margin);
    const segmentArea = areaAround(from, to, 0);
    for (const endBox of [source, target]) {
      if (intersectsArea(endBox, area)) found -= 1;
      if (intersectsArea(expandBox(endBox, -1), segmentArea)) found += 1;
    }
    found += count.within(area);
  }
  return found;
}
