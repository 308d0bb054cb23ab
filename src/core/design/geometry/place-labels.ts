import { ascending, sumBy } from "#src/core/util/collections.ts";
import type { Position } from "../document.ts";
import type { Box } from "./box.ts";
import { boxAround, boxBetween, expandBox, manhattanDistance, segmentsAlong } from "./box.ts";
import { createBoxCounter } from "./box-counter.ts";
import { type Area, BoxIndex, intersectsArea } from "./box-index.ts";
import type { EdgeRoute } from "./edge-routing.ts";

export interface LabelSize {
  readonly width: number;
  readonly height: number;
  readonly isAbbreviated?: boolean;
  readonly isTruncated?: boolean;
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
/** Penalty for the segment of a branch that touches the trunk, because it can look like part of the trunk. */
const trunkPenalty = 20;
/** Penalty for abbreviating the text. It's lower than the penalty for a position next to the edge. */
const abbreviationPenalty = 50;
/** Penalty for covering another edge. It's high because the label would appear to belong to that edge. */
const edgeOverlapPenalty = 200;
/** Initial gap between an edge and a label placed next to it. */
const sideGap = 4;
/** Penalty for a position next to the edge, and for each unit of distance from it. */
const sidePenalty = { base: 100, perUnit: 2 } as const;
/** The search for a position away from the edge moves in steps of this size. */
const searchStep = 6;
/** A label that can be left out goes only as far as the gap between two rows of cards. */
const maxDistances = { "leave-out": 54, cover: 640 } as const;

/** Where a leader line can start along a segment, and to which side of it the label hangs. */
const distantStops = [
  [0.5, 0],
  [0.7, 1],
  [0.3, -1],
  [0.3, 1],
  [0.7, -1],
] as const;

interface Candidate<Shape extends LabelSize> extends LabelPlacement<Shape> {
  readonly cost: number;
}

/**
 * Places edge labels greedily, in the order of `labels`. Each label lists its ways to wrap, best first.
 *
 * A label belongs on its edge's own branch, never on a trunk.
 *
 * Prefers the segment with the most space that avoids boxes, other labels, and other edges. Falls back to a position
 * next to the edge, then to one with a leader line. If no position is free, `ifNoSpace` either picks the least overlap
 * or omits the label, for zoomed-out views. Runs in O(labels × nearby items) time.
 */
export function placeLabels<Shape extends LabelSize>(
  routes: ReadonlyMap<string, Pick<EdgeRoute, "points" | "branch" | "sharedEnd">>,
  labels: ReadonlyMap<string, readonly Shape[]>,
  obstacles: Iterable<Box>,
  ifNoSpace: "cover" | "leave-out" = "cover",
): ReadonlyMap<string, LabelPlacement<Shape>> {
  const occupied = new BoxIndex(obstacles);
  // Count overlapping edges without listing them, because thousands can pass through one gap between nodes.
  const segmentCounter = createBoxCounter([...routes.values()].flatMap(({ points }) => segmentBoxes(points)));
  const placements = new Map<string, LabelPlacement<Shape>>();
  for (const [id, shapes] of labels) {
    const points = routes.get(id)?.branch ?? [];
    const segments = segmentsOf(points, routes.get(id)?.sharedEnd);
    const ownSegments = segmentBoxes(points);
    const countOtherEdges = (area: Area) =>
      segmentCounter.within(area) - ownSegments.filter((box) => intersectsArea(box, area)).length;
    const findBestFree = (candidates: readonly Candidate<Shape>[], toBeat: Candidate<Shape> | null = null) => {
      let best = toBeat;
      for (const candidate of candidates) {
        if (best !== null && candidate.cost >= best.cost) continue;
        const area = areaOf(boxAround(candidate.center, candidate.shape));
        if (!occupied.isFree(area)) continue;
        const covered = countOtherEdges(area);
        if (covered > 0 && ifNoSpace === "leave-out") continue;
        const cost = candidate.cost + edgeOverlapPenalty * covered;
        if (best === null || cost < best.cost) best = { ...candidate, cost };
      }
      return best;
    };
    let best = findBestFree(candidatesOnEdge(segments, shapes));
    const isOnEdge = best !== null && best.cost < edgeOverlapPenalty;
    for (let distance = 0; !isOnEdge && distance <= maxDistances[ifNoSpace]; distance += searchStep) {
      const minCost = sidePenalty.base + sidePenalty.perUnit * distance;
      // Among many edges, a label covers some wherever it goes.
      if (best !== null && minCost >= Math.min(best.cost, 1.5 * edgeOverlapPenalty)) break;
      best = findBestFree(candidatesNextToEdge(segments, shapes, distance), best);
    }
    if (ifNoSpace === "cover")
      best ??= findSmallestOverlap(segments, shapes, (box) => occupied.findIntersecting(areaOf(box)));
    if (best === null) continue;
    placements.set(id, { center: best.center, shape: best.shape, anchor: best.anchor });
    occupied.add(boxAround(best.center, best.shape));
  }
  return placements;
}

function shapeCost({ isAbbreviated = false, isTruncated = false }: LabelSize, index: number): number {
  // If even the first shape is truncated, no other shows more.
  const losesText = isTruncated && index > 0;
  return shapePenalty * index + (isAbbreviated ? abbreviationPenalty : 0) + (losesText ? edgeOverlapPenalty : 0);
}

interface Segment {
  readonly from: Position;
  readonly to: Position;
  readonly isHorizontal: boolean;
  /** Segment length, excluding the arrowhead. */
  readonly length: number;
  readonly penalty: number;
}

function segmentsOf(points: readonly Position[], sharedEnd: EdgeRoute["sharedEnd"]): readonly Segment[] {
  return segmentsAlong(points).map(([from, to], index) => {
    const isLast = index === points.length - 2;
    const head = isLast && sharedEnd !== "target" ? headLength : 0;
    const length = Math.max(0, manhattanDistance(from, to) - head);
    const touchesTrunk = sharedEnd === "source" ? index === 0 : sharedEnd === "target" && isLast;
    return { from, to, isHorizontal: from.y === to.y, length, penalty: touchesTrunk ? trunkPenalty : 0 };
  });
}

function pointAlong({ from, to }: Segment, along: number): Position {
  return { x: from.x + Math.sign(to.x - from.x) * along, y: from.y + Math.sign(to.y - from.y) * along };
}

function candidatesOnEdge<Shape extends LabelSize>(
  segments: readonly Segment[],
  shapes: readonly Shape[],
): readonly Candidate<Shape>[] {
  const found: Candidate<Shape>[] = [];
  for (const segment of segments) {
    const { isHorizontal, length } = segment;
    for (const [index, shape] of shapes.entries()) {
      const needed = isHorizontal ? shape.width : shape.height;
      if (length < needed + 2 * bendMargin) continue;
      const first = needed / 2 + bendMargin;
      for (const along of [...fractions.map((fraction) => fraction * length), first, length - first]) {
        if (along < first || along > length - first) continue;
        // Prefer segments with more spare length, and positions near their center.
        const fit = 300 / (length - needed) + 20 * Math.abs(along / length - 0.5);
        const cost = fit + segment.penalty + shapeCost(shape, index);
        found.push({ center: pointAlong(segment, along), shape, cost });
      }
    }
  }
  return found.sort(ascending(({ cost }) => cost));
}

/**
 * Returns candidates above and below horizontal segments, and left and right of vertical segments. A distant label can
 * hang to one side of its leader line, which clears a trunk on the other side.
 */
function candidatesNextToEdge<Shape extends LabelSize>(
  segments: readonly Segment[],
  shapes: readonly Shape[],
  distance: number,
): readonly Candidate<Shape>[] {
  const found: Candidate<Shape>[] = [];
  const stops = distance === 0 ? fractions.map((fraction) => [fraction, 0] as const) : distantStops;
  for (const segment of segments) {
    const { isHorizontal, length } = segment;
    for (const [index, shape] of shapes.entries()) {
      const away = (isHorizontal ? shape.height : shape.width) / 2 + sideGap + distance;
      const baseCost = sidePenalty.base + sidePenalty.perUnit * distance + shapeCost(shape, index);
      for (const [fraction, hang] of stops) {
        if (hang !== 0 && !isHorizontal) continue;
        const point = pointAlong(segment, fraction * length);
        const x = point.x + hang * (shape.width / 2 - bendMargin);
        const cost = baseCost + 20 * Math.abs(fraction - 0.5) + Math.abs(hang);
        const anchor = distance === 0 ? undefined : point;
        for (const by of [-away, away])
          found.push({
            center: isHorizontal ? { x, y: point.y + by } : { x: x + by, y: point.y },
            shape,
            cost,
            anchor,
          });
      }
    }
  }
  return found;
}

/** Returns the ends of a label's leader line, which is perpendicular to the edge. Null if the label needs none. */
export function leaderLineOf({ anchor, center, shape }: LabelPlacement): readonly [Position, Position] | null {
  if (anchor === undefined) return null;
  return [anchor, Math.abs(anchor.x - center.x) < shape.width / 2 ? { x: anchor.x, y: center.y } : center];
}

/** Returns the position and shape on the edge with the smallest overlap area. */
function findSmallestOverlap<Shape extends LabelSize>(
  segments: readonly Segment[],
  shapes: readonly Shape[],
  covered: (box: Box) => readonly Box[],
): Candidate<Shape> | null {
  let best: Candidate<Shape> | null = null;
  for (const segment of segments) {
    for (const fraction of fractions) {
      const center = pointAlong(segment, fraction * segment.length);
      for (const shape of shapes) {
        const box = boxAround(center, shape);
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
  return segmentsAlong(points).map(([from, to]) => expandBox(boxBetween(from, to), strokeWidth / 2));
}

function areaOf(box: Box): Area {
  return {
    left: box.x - margin,
    right: box.x + box.width + margin,
    top: box.y - margin,
    bottom: box.y + box.height + margin,
  };
}
