import { appendTo, ascending } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { Axis } from "./box-sides.ts";
import {
  borderClearance,
  confine,
  isSameRoute,
  laneWidth,
  type MovableSegment,
  moveSegment,
  overlapTolerance,
} from "./movable-segments.ts";
import type { Obstacles } from "./obstacles.ts";

/** Parallel lines that are at least this far apart are easy to tell apart. */
export const minClearGap = 14;
/** Distances from the nearest parallel line to try, from clearly apart to barely apart. */
const clearGaps = [laneWidth, minClearGap] as const;
const tightGaps = [borderClearance, overlapTolerance, 3, 1.5] as const;
const allGaps = [...clearGaps, ...tightGaps];
/** Closer lines are hard to follow if they run side by side for longer than this. */
export const maxCrowdedLength = 60;
/** Among more parallel lines than this, there is no free lane to search for. */
const maxNeighbors = 40;
const stripWidth = 32;

/**
 * Moves each segment that still runs along another to the nearest free position. Unlike lanes, this also moves ports:
 * two edges that swap rows overlap wherever they turn. Returns true if a segment moved.
 */
export function clearOverlaps(segments: readonly MovableSegment[], axis: Axis, obstacles: Obstacles): boolean {
  const stripOf = (at: number): number => Math.floor(at / stripWidth);
  const strips = Map.groupBy(segments, ({ at }) => stripOf(at));
  const findNeighbors = (segment: MovableSegment, from: number, to: number, minShared = -overlapTolerance) => {
    const [low, high] = [segment.low + minShared, segment.high - minShared];
    const found: number[] = [];
    for (let strip = stripOf(from); strip <= stripOf(to); strip++) {
      for (const other of strips.get(strip) ?? []) {
        if (other.low >= high || other.high <= low || other.at <= from || other.at >= to) continue;
        if (!isSameRoute(segment, other) && found.push(other.at) > maxNeighbors) return found;
      }
    }
    return found;
  };
  // A port stays, because moving it would bend a straight line or take it off center.
  const isCrowded = (segment: MovableSegment): boolean =>
    segment.high - segment.low > maxCrowdedLength &&
    segment.members.every(({ route, point }) => point > 0 && point + 2 < route.points.length) &&
    findNeighbors(segment, segment.at - minClearGap, segment.at + minClearGap, maxCrowdedLength).length > 0;
  let hasMoved = false;
  // Single edges give way first, so that trunks stay centered.
  for (const segment of segments.toSorted(ascending(({ members }) => members.length))) {
    const { at, isPinned } = segment;
    if (isPinned) continue;
    const near = findNeighbors(segment, at - minClearGap, at + minClearGap);
    const isOverlapping = near.some((other) => Math.abs(other - at) < overlapTolerance);
    if (!isOverlapping && (near.length === 0 || !isCrowded(segment))) continue;
    // Lines that overlap matter more than the space beside a border.
    confine(segment, axis, obstacles, isOverlapping ? overlapTolerance / 2 : borderClearance);
    const neighbors = findNeighbors(segment, segment.min - laneWidth, segment.max + laneWidth);
    const free =
      neighbors.length > maxNeighbors
        ? at
        : nearestFreePosition(segment, neighbors, isOverlapping ? allGaps : clearGaps);
    if (free === at) continue;
    if (stripOf(free) !== stripOf(at)) appendTo(strips, stripOf(free), segment);
    moveSegment(segment, axis, free);
    hasMoved = true;
  }
  return hasMoved;
}

/** Moves each segment that runs along a group's border or title to the nearest position that's clear of them all. */
export function clearBorders(segments: readonly MovableSegment[], axis: Axis, obstacles: Obstacles): void {
  const borders = obstacles.borders?.sides[axis];
  for (const segment of segments) {
    const wanted = { low: segment.at - borderClearance, high: segment.at + borderClearance };
    if (borders === undefined || segment.isPinned) continue;
    const free = borders.freeSpanAround(segment.at, wanted, segment, 0);
    if (free.low === wanted.low && free.high === wanted.high) continue;
    confine(segment, axis, obstacles, 0);
    const within = { low: segment.min - borderClearance, high: segment.max + borderClearance };
    const query = { along: within, within, across: segment, near: segment.at, except: [], clearance: 0, maxCount: 4 };
    moveSegment(segment, axis, nearestFreePosition(segment, borders.findAdjacent(query), tightGaps));
  }
}

function nearestFreePosition(
  { at, min, max }: MovableSegment,
  neighbors: readonly number[],
  gaps: readonly number[],
): number {
  const bounds = [Number.NEGATIVE_INFINITY, ...Float64Array.from(neighbors).sort(), Number.POSITIVE_INFINITY];
  for (const gap of gaps) {
    let best = Number.POSITIVE_INFINITY;
    for (let index = 1; index < bounds.length; index++) {
      const low = Math.max(min, (bounds[index - 1] ?? 0) + gap);
      const high = Math.min(max, (bounds[index] ?? 0) - gap);
      const position = clamp(at, low, high);
      if (low <= high && Math.abs(position - at) < Math.abs(best - at)) best = position;
    }
    if (Number.isFinite(best)) return best;
  }
  return at;
}
