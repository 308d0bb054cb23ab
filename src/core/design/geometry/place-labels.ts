import { sumBy } from "#src/core/util/collections.ts";
import type { Position } from "../document.ts";
import type { Box } from "./box.ts";
import { manhattanDistance, midpointOf } from "./box.ts";
import { createBoxCounter } from "./box-counter.ts";
import { type Area, BoxIndex, intersectsArea } from "./box-index.ts";
import type { EdgeRoute } from "./edge-routing.ts";

export interface LabelSize {
  readonly width: number;
  readonly height: number;
  readonly isAbbreviated?: boolean;
  /** True if the shape leaves out some of the text. */
  readonly isPartial?: boolean;
}

/** A label's position and chosen shape. */
export interface LabelPlacement<Shape extends LabelSize = LabelSize> {
  readonly center: Position;
  readonly shape: Shape;
  /** The point on the edge that a leader line starts from, if the label is too far away to do without one. */
  readonly anchor?: Position | undefined;
}

/** Minimum gap between a label and an obstacle. */
const margin = 2;
/** Width of the band along an edge that other labels avoid. */
const strokeWidth = 4;
/** Margin that keeps the bends at both ends of a segment visible. */
const bendMargin = 5;
/** Length reserved for the arrowhead. */
const headLength = 12;
/** Candidate positions along a segment, from the center outward. */
const fractions = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9] as const;
/** Penalty for each narrower way to wrap the label, because fewer lines are easier to read. */
const shapePenalty = 12;
/** Penalty for abbreviating the text. It's lower than the penalty for a position next to the edge. */
const abbreviationPenalty = 50;
/** Penalty for leaving out text. Any position next to the edge is better. */
const partialPenalty = 120;
/** Penalty for covering another edge. It's high because the label would appear to belong to that edge. */
const edgeOverlapPenalty = 200;
/** If a label covers this many edges even at its best position, moving it would cover as many. */
const hopelessCost = 8 * edgeOverlapPenalty;
/** Initial gap between an edge and a label placed next to it. */
const sideGap = 4;
/** Step sizes for finding a position next to an edge. A wider search runs only if the closer positions are taken. */
const search = {
  near: { along: 1 / 11, away: 0, steps: 1 },
  quick: { along: 0.2, away: 9, steps: 12 },
  thorough: { along: 0.08, away: 4, steps: 160 },
} as const;

interface Candidate<Shape extends LabelSize> extends LabelPlacement<Shape> {
  readonly cost: number;
}

/**
 * Places edge labels greedily, in the order of `labels`. Each label lists its ways to wrap, best first.
 *
 * A label belongs on its edge's own branch, never on a trunk.
 *
 * Prefers the segment with the most space that avoids boxes, other labels, and other edges. Falls back to a position
 * next to the edge or over its arrowhead. If no position is free, `ifNoSpace` either picks the least overlap or omits
 * the label, for zoomed-out views. Runs in O(labels × nearby items) time.
 */
export function placeLabels<Shape extends LabelSize>(
  lines: ReadonlyMap<string, Pick<EdgeRoute, "points" | "branch"> | readonly Position[]>,
  labels: ReadonlyMap<string, readonly Shape[]>,
  obstacles: Iterable<Box>,
  ifNoSpace: "cover" | "leave-out" = "cover",
): ReadonlyMap<string, LabelPlacement<Shape>> {
  const routes = new Map(
    [...lines].map(([id, line]) => [id, "points" in line ? line : { points: line, branch: line }]),
  );
  const occupied = new BoxIndex(obstacles);
  // Count overlapping edges without listing them, because thousands can pass through one gap between nodes.
  const segmentCounter = createBoxCounter([...routes.values()].flatMap(({ points }) => segmentBoxes(points)));
  const placements = new Map<string, LabelPlacement<Shape>>();
  for (const [id, shapes] of labels) {
    const points = routes.get(id)?.branch ?? [];
    const ownSegments = segmentBoxes(points);
    const countOtherEdges = (area: Area) =>
      segmentCounter.within(area) - ownSegments.filter((box) => intersectsArea(box, area)).length;
    const findBestFree = (candidates: readonly Candidate<Shape>[], toBeat: Candidate<Shape> | null = null) => {
      let best = toBeat;
      for (const candidate of candidates) {
        // Candidates are sorted by cost, so no later one can be better.
        if (best !== null && candidate.cost >= best.cost) break;
        const area = areaOf(boxAt(candidate.center, candidate.shape));
        if (!occupied.isFree(area)) continue;
        const cost = candidate.cost + edgeOverlapPenalty * countOtherEdges(area);
        if (best === null || cost < best.cost) best = { ...candidate, cost };
      }
      return best;
    };
    const isSettled = (found: Candidate<Shape> | null, maxCost: number): boolean =>
      found !== null && (found.cost < maxCost || found.cost > hopelessCost);
    let best = findBestFree(candidatesOnEdge(points, shapes));
    if (!isSettled(best, best?.shape.isPartial === true ? 0 : edgeOverlapPenalty))
      best = findBestFree(candidatesNextToEdge(points, shapes, search.near), best);
    if (ifNoSpace === "cover" && !isSettled(best, edgeOverlapPenalty))
      best = findBestFree(candidatesNextToEdge(points, shapes, search.quick), best);
    if (ifNoSpace === "cover")
      best ??=
        findBestFree(candidatesNextToEdge(points, shapes, search.thorough)) ??
        findSmallestOverlap(points, shapes, (box) => occupied.findIntersecting(areaOf(box)));
    else best ??= findBestFree(candidatesOverArrowhead(points, shapes));
    if (best === null) continue;
    placements.set(id, { center: best.center, shape: best.shape, anchor: best.anchor });
    occupied.add(boxAt(best.center, best.shape));
  }
  return placements;
}

function shapeCost({ isAbbreviated = false, isPartial = false }: LabelSize, index: number): number {
  return shapePenalty * index + (isAbbreviated ? abbreviationPenalty : 0) + (isPartial ? partialPenalty : 0);
}

interface Segment {
  readonly from: Position;
  readonly to: Position;
  readonly isHorizontal: boolean;
  /** Segment length, excluding the arrowhead. */
  readonly length: number;
}

function segmentsOf(points: readonly Position[]): readonly Segment[] {
  return points.slice(1).map((to, index) => {
    const from = points[index] ?? to;
    const head = index === points.length - 2 ? headLength : 0;
    const length = Math.max(0, manhattanDistance(from, to) - head);
    return { from, to, isHorizontal: from.y === to.y, length };
  });
}

function pointAlong({ from, to }: Segment, along: number): Position {
  return { x: from.x + Math.sign(to.x - from.x) * along, y: from.y + Math.sign(to.y - from.y) * along };
}

function candidatesOnEdge<Shape extends LabelSize>(
  points: readonly Position[],
  shapes: readonly Shape[],
): readonly Candidate<Shape>[] {
  const found: Candidate<Shape>[] = [];
  for (const segment of segmentsOf(points)) {
    const { isHorizontal, length } = segment;
    for (const [index, shape] of shapes.entries()) {
      const needed = isHorizontal ? shape.width : shape.height;
      if (length < needed + 2 * bendMargin) continue;
      const first = needed / 2 + bendMargin;
      for (const along of [...fractions.map((fraction) => fraction * length), first, length - first]) {
        if (along < first || along > length - first) continue;
        // Prefer segments with more spare length, and positions near their center.
        const cost = 300 / (length - needed) + 20 * Math.abs(along / length - 0.5) + shapeCost(shape, index);
        found.push({ center: pointAlong(segment, along), shape, cost });
      }
    }
  }
  return found.sort((first, second) => first.cost - second.cost);
}

/**
 * Returns segment midpoints, for an edge too short to fit both label and arrowhead. A more distant label could appear
 * to belong to another edge.
 */
function candidatesOverArrowhead<Shape extends LabelSize>(
  points: readonly Position[],
  shapes: readonly Shape[],
): readonly Candidate<Shape>[] {
  const found = points.slice(1).flatMap((to, pointIndex) => {
    const from = points[pointIndex] ?? to;
    const center = midpointOf(from, to);
    return shapes.map((shape, index) => ({ center, shape, cost: shapeCost(shape, index) }));
  });
  return found.sort((first, second) => first.cost - second.cost);
}

/** Returns candidates above and below horizontal segments, and left and right of vertical segments. */
function candidatesNextToEdge<Shape extends LabelSize>(
  points: readonly Position[],
  shapes: readonly Shape[],
  { along, away: step, steps }: { readonly along: number; readonly away: number; readonly steps: number },
): readonly Candidate<Shape>[] {
  const found: Candidate<Shape>[] = [];
  for (const segment of segmentsOf(points)) {
    const { isHorizontal, length } = segment;
    for (const [index, shape] of shapes.entries()) {
      const half = (isHorizontal ? shape.height : shape.width) / 2 + sideGap;
      for (let fraction = along / 2; fraction <= 1; fraction += along) {
        const { x, y } = pointAlong(segment, fraction * length);
        for (let count = 0; count < steps; count++) {
          const away = half + count * step;
          const cost = 100 + 2 * count * step + 20 * Math.abs(fraction - 0.5) + shapeCost(shape, index);
          const anchor = count === 0 ? undefined : { x, y };
          for (const by of [-away, away]) {
            found.push({ center: isHorizontal ? { x, y: y + by } : { x: x + by, y }, shape, cost, anchor });
          }
        }
      }
    }
  }
  return found.sort((first, second) => first.cost - second.cost);
}

/** Returns the position and shape on the edge with the smallest overlap area. */
function findSmallestOverlap<Shape extends LabelSize>(
  points: readonly Position[],
  shapes: readonly Shape[],
  covered: (box: Box) => readonly Box[],
): Candidate<Shape> | null {
  let best: Candidate<Shape> | null = null;
  for (const segment of segmentsOf(points)) {
    for (const fraction of fractions) {
      const center = pointAlong(segment, fraction * segment.length);
      for (const shape of shapes) {
        const box = boxAt(center, shape);
        const cost = sumBy(covered(box), (other) => overlapArea(box, other));
        if (best === null || cost < best.cost) best = { center, shape, cost };
      }
    }
  }
  return best;
}

function overlapArea(one: Box, other: Box): number {
  const width = Math.min(one.x + one.width, other.x + other.width) - Math.max(one.x, other.x);
  const height = Math.min(one.y + one.height, other.y + other.height) - Math.max(one.y, other.y);
  return Math.max(0, width) * Math.max(0, height);
}

function segmentBoxes(points: readonly Position[]): readonly Box[] {
  return points.slice(1).flatMap((to, index) => {
    const from = points[index];
    if (from === undefined) return [];
    const x = Math.min(from.x, to.x) - strokeWidth / 2;
    const y = Math.min(from.y, to.y) - strokeWidth / 2;
    return [{ x, y, width: Math.abs(to.x - from.x) + strokeWidth, height: Math.abs(to.y - from.y) + strokeWidth }];
  });
}

function boxAt(center: Position, { width, height }: LabelSize): Box {
  return { x: center.x - width / 2, y: center.y - height / 2, width, height };
}

function areaOf(box: Box): Area {
  return {
    left: box.x - margin,
    right: box.x + box.width + margin,
    top: box.y - margin,
    bottom: box.y + box.height + margin,
  };
}
