import { maxOf, minOf, sumBy } from "#src/core/util/collections.ts";
import type { Axis } from "./box-sides.ts";
import { clearBorders, clearOverlaps } from "./clear-overlaps.ts";
import {
  borderClearance,
  confine,
  type DraftRoute,
  findMovableSegments,
  isSameRoute,
  laneWidth,
  type MovableSegment,
  moveSegment,
  overlapTolerance,
} from "./movable-segments.ts";
import type { Obstacles } from "./obstacles.ts";
import { separateTurns } from "./separate-turns.ts";

/** Maximum distance that a segment can shift to get a separate lane, or to move past another edge's turn. */
const maxShift = { beside: 48, past: 160 } as const;
/** Number of passes. Spreading out one bundle of overlapping segments can push them onto another bundle. */
const passes = 2;
/** A gap between boxes up to this wide has its lines in the middle. */
const maxChannelWidth = 100;
/** Moves a turn far enough from its box for an arrowhead, and past the border of a container around the box. */
const turnOffset = 24;
/** A bundle with more segments than this is sorted by position only, without minimizing crossings. */
const maxOptimizedBundleSize = 120;

/**
 * Spreads overlapping edge segments into parallel lanes, ordered to minimize crossings. Only
 * overlapping edges affect each other, so distant areas of a diagram are independent.
 */
export function separateLanes(routes: readonly DraftRoute[], obstacles: Obstacles): void {
  const axes = ["x", "y"] as const;
  for (const axis of axes) {
    if (obstacles.borders) clearBorders(findMovableSegments(routes, axis, maxShift.beside, true), axis, obstacles);
    for (const segment of findMovableSegments(routes, axis, maxShift.past)) {
      confine(segment, axis, obstacles);
      moveSegment(segment, axis, positionAwayFromBoxes(segment, axis));
    }
    const turns = findMovableSegments(routes, axis, maxShift.past);
    for (const [segment, at] of separateTurns(turns, axis, obstacles)) moveSegment(segment, axis, at);
  }
  for (let pass = 0; pass < passes; pass++) {
    for (const axis of axes) {
      for (const bundle of bundlesOf(findMovableSegments(routes, axis, maxShift.beside)))
        assignLanes(bundle, axis, obstacles);
    }
  }
  for (let pass = 0; pass < passes; pass++) {
    const moves = axes.map((axis) =>
      clearOverlaps(findMovableSegments(routes, axis, maxShift.beside, true), axis, obstacles),
    );
    if (!moves.includes(true)) break;
  }
}

/** A detour follows the boxes that it avoids, where it would run into their tags and arrowheads. */
function positionAwayFromBoxes({ at, min, max, isPinned }: MovableSegment, axis: Axis): number {
  if (isPinned || Math.min(at - min, max - at) > borderClearance) return at;
  if (max - min <= maxChannelWidth) return (min + max) / 2;
  return axis === "x" ? at + (at - min < max - at ? turnOffset : -turnOffset) : at;
}

/** Groups parallel segments that overlap or are too close together. */
function bundlesOf(segments: readonly MovableSegment[]): readonly (readonly MovableSegment[])[] {
  const strips = Map.groupBy(segments.keys(), (index) => Math.floor((segments[index]?.at ?? 0) / laneWidth));
  const parent = segments.map((_, index) => index);
  const rootOf = (index: number): number => {
    let root = index;
    for (let next = parent[root] ?? root; next !== root; next = parent[root] ?? root) root = next;
    parent[index] = root;
    return root;
  };
  for (const strip of [...strips.keys()].sort((first, second) => first - second)) {
    const nearby = [...(strips.get(strip) ?? []), ...(strips.get(strip + 1) ?? [])].sort(
      (first, second) => (segments[first]?.low ?? 0) - (segments[second]?.low ?? 0) || first - second,
    );
    // Scan the nearby segments in order. A segment joins the current bundle if it starts before that bundle ends.
    let furthest: number | null = null;
    for (const index of nearby) {
      const segment = segments[index];
      const reached = furthest === null ? undefined : segments[furthest];
      if (segment === undefined) continue;
      if (furthest !== null && reached !== undefined && segment.low <= reached.high + overlapTolerance) {
        parent[rootOf(index)] = rootOf(furthest);
      }
      if (reached === undefined || segment.high > reached.high) furthest = index;
    }
  }
  const bundles = Map.groupBy(segments, (_, index) => rootOf(index));
  return [...bundles.values()].filter((bundle) => bundle.length > 1);
}

/** Assigns a bundle's segments to lanes around their mean position. Segments that don't overlap can share a lane. */
function assignLanes(bundle: readonly MovableSegment[], axis: Axis, obstacles: Obstacles): void {
  const ordered = orderByCrossings(bundle);
  const lanes: number[] = [];
  /** Highest lane (parallel track) assigned up to each segment, so that the backward search can stop early. */
  const furthest: number[] = [];
  for (const [index, segment] of ordered.entries()) {
    let lane = 0;
    for (let before = index - 1; before >= 0 && (furthest[before] ?? 0) >= lane; before--) {
      const other = ordered[before];
      const nextLane = (lanes[before] ?? 0) + 1;
      if (nextLane > lane && other !== undefined && segmentsOverlap(segment, other)) lane = nextLane;
    }
    lanes.push(lane);
    furthest.push(Math.max(furthest[index - 1] ?? 0, lane));
  }
  const widest = furthest.at(-1) ?? 0;
  if (widest === 0) return;
  for (const segment of bundle) confine(segment, axis, obstacles);
  const min = maxOf(ordered, (segment) => segment.min);
  const max = minOf(ordered, (segment) => segment.max);
  const width = Math.max(3, Math.min(laneWidth, (max - min) / widest));
  const mean = sumBy(ordered, ({ at }) => at) / ordered.length;
  const half = (widest * width) / 2;
  const fixed = ordered.findIndex(({ isPinned }) => isPinned);
  const middle =
    fixed !== -1
      ? (ordered[fixed]?.at ?? mean) - (lanes[fixed] ?? 0) * width + half
      : max - min >= 2 * half
        ? clamp(mean, min + half, max - half)
        : mean;
  for (const [index, segment] of ordered.entries()) {
    if (segment.isPinned) continue;
    const position = middle + (lanes[index] ?? 0) * width - half;
    moveSegment(segment, axis, clamp(position, segment.min, segment.max));
  }
}

/**
 * Orders segments by greedy insertion: each takes the index with the fewest crossings, and ties go to the later index.
 */
function orderByCrossings(bundle: readonly MovableSegment[]): readonly MovableSegment[] {
  const byPosition = [...bundle].sort((first, second) => first.at - second.at || first.low - second.low);
  if (bundle.length > maxOptimizedBundleSize) return byPosition;
  const ordered: MovableSegment[] = [];
  for (const segment of byPosition) {
    let best = ordered.length;
    let cost = 0;
    let bestCost = 0;
    for (let index = ordered.length - 1; index >= 0; index--) {
      const other = ordered[index];
      if (other !== undefined && segmentsOverlap(other, segment))
        cost += countCrossings(segment, other) - countCrossings(other, segment);
      if (cost < bestCost) {
        best = index;
        bestCost = cost;
      }
    }
    ordered.splice(best, 0, segment);
  }
  return ordered;
}

/**
 * Counts the crossings and overlaps between two parallel segments' edges if `first` is placed left of or above
 * `second`.
 */
function countCrossings(first: MovableSegment, second: MovableSegment): number {
  const within = (position: number, { low, high }: MovableSegment) =>
    position > low - overlapTolerance && position < high + overlapTolerance;
  const rightward = first.arms.filter(({ position, direction }) => direction === 1 && within(position, second));
  const leftward = second.arms.filter(({ position, direction }) => direction === -1 && within(position, first));
  const overlaps = rightward.filter((arm) =>
    leftward.some(({ position }) => Math.abs(position - arm.position) < overlapTolerance),
  );
  return rightward.length + leftward.length + 2 * overlaps.length;
}

function segmentsOverlap(first: MovableSegment, second: MovableSegment): boolean {
  return (
    first.low <= second.high + overlapTolerance &&
    second.low <= first.high + overlapTolerance &&
    !isSameRoute(first, second)
  );
}

function clamp(value: number, min: number, max: number): number {
  return Math.min(Math.max(value, min), Math.max(min, max));
}
