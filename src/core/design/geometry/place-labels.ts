import { ascending, minBy, sumBy } from "#src/core/util/collections.ts";
import type { Position } from "../document.ts";
import {
  type Box,
  bottomOf,
  boxAround,
  boxBetween,
  containsBox,
  distanceBetween,
  expandBox,
  midpointOf,
  overlapsCentered,
  rightOf,
  type Size,
  segmentsAlong,
  translate,
  zeroPoint,
} from "./box.ts";
import { createBoxCounter } from "./box-counter.ts";
import { type Area, BoxIndex, intersectsArea } from "./box-index.ts";
import type { EdgeRoute } from "./edge-routing.ts";
import { directionOf, lengthOf, moveAlong, type Tangent, tangentAt } from "./polyline.ts";

export interface LabelSize extends Size {
  /** The position that the user chose, as a fraction of the edge. */
  readonly at?: number | undefined;
  /** A step's disc, which goes on the edge with the text beside it. */
  readonly disc?: Size;
  /** Cards repeat the text, so the label yields to others, and is left out if there's no space near its edge. */
  readonly isOptional?: boolean;
  readonly isAbbreviated?: boolean;
}

/** A label's position and chosen shape. */
export interface LabelPlacement<Shape extends LabelSize = LabelSize> {
  readonly center: Position;
  readonly shape: Shape;
  /** The point on the edge that has the disc, or that the leader line of a distant label starts from. */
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
/** Penalty for covering a container's border. It's enough to slide a label along its segment. */
const borderPenalty = 11;
/** Penalty for a disc that touches another edge. It's enough to choose a short segment instead. */
const discOverlapPenalty = 80;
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

type LabeledRoute = Pick<EdgeRoute, "points" | "branch" | "sharedEnd" | "chord" | "labelOffset">;

interface Candidate<Shape extends LabelSize> extends LabelPlacement<Shape> {
  readonly cost: number;
}

/**
 * Places edge labels greedily, in the order of `labels`, but those that the user placed first, and optional ones last.
 * Each label lists its ways to wrap, best first.
 *
 * A label belongs on its edge's own branch, never on a trunk.
 *
 * Prefers the segment with the most space that avoids boxes, other labels, and other edges. Falls back to a position
 * next to the edge, then to one with a leader line. If no position is free, `ifNoSpace` either picks the least overlap
 * or omits the label, for zoomed-out views. Runs in O(labels × nearby items) time.
 */
export function placeLabels<Shape extends LabelSize>(
  routes: ReadonlyMap<string, LabeledRoute>,
  labels: ReadonlyMap<string, readonly Shape[]>,
  obstacles: Iterable<Box>,
  ifNoSpace: "cover" | "leave-out" = "cover",
  containers: readonly Box[] = [],
): ReadonlyMap<string, LabelPlacement<Shape>> {
  const occupied = new BoxIndex(obstacles);
  const containerIndex = new BoxIndex(containers);
  const isOnBorder = (box: Box): boolean =>
    containerIndex.findIntersecting(areaOf(box)).some((container) => !containsBox(container, expandBox(box, margin)));
  // Count overlapping edges without listing them, because thousands can pass through one gap between nodes.
  const segmentCounter = createBoxCounter([...routes.values()].flatMap(({ points }) => segmentBoxes(points)));
  const placements = new Map<string, LabelPlacement<Shape>>();
  for (const [id, shapes] of [...labels].sort(ascending(([, [first]]) => placingOrder(first)))) {
    const route = routes.get(id);
    if (route === undefined) continue;
    const { at, disc, isOptional = false } = shapes[0] ?? {};
    const segments = segmentsOf(route, at);
    const ownSegments = segmentBoxes(route.branch);
    const countOtherEdges = (area: Area) =>
      segmentCounter.within(area) - ownSegments.filter((box) => intersectsArea(box, area)).length;
    // The text beside a disc has no background, so it avoids its own edge too.
    const countCovered = (area: Area) => (disc ? segmentCounter.within(area) : countOtherEdges(area));
    const penaltyOf = (box: Box): number =>
      (isOnBorder(box) ? borderPenalty : 0) +
      (disc ? discOverlapPenalty * countOtherEdges(areaOf(expandBox(box, -margin))) : 0);
    const findBestFree = (candidates: readonly Candidate<Shape>[], toBeat: Candidate<Shape> | null = null) => {
      let best = toBeat;
      for (const candidate of candidates) {
        if (best !== null && candidate.cost >= best.cost) continue;
        const area = areaOf(boxAround(candidate.center, candidate.shape));
        const boxes = labelBoxes(candidate);
        if (!boxes.every((box) => occupied.isFree(areaOf(box)))) continue;
        const covered = candidate.shape.width === 0 ? 0 : countCovered(area);
        if (covered > 0 && ifNoSpace === "leave-out" && !isOptional) continue;
        const cost = candidate.cost + edgeOverlapPenalty * covered + sumBy(boxes, penaltyOf);
        if (best === null || cost < best.cost) best = { ...candidate, cost };
      }
      return best;
    };
    let best = findBestFree(candidatesOnEdge(segments, shapes));
    const isFixed = at !== undefined && disc === undefined;
    const isOnEdge = isFixed || (best !== null && best.cost < edgeOverlapPenalty);
    const maxDistance = maxDistances[isOptional ? "leave-out" : ifNoSpace];
    for (let distance = 0; !isOnEdge && distance <= maxDistance; distance += searchStep) {
      const minCost = sidePenalty.base + sidePenalty.perUnit * distance;
      // Among many edges, a label covers some wherever it goes.
      if (best !== null && minCost >= Math.min(best.cost, 1.5 * edgeOverlapPenalty)) break;
      best = findBestFree(candidatesNextToEdge(segments, shapes, distance), best);
    }
    if ((ifNoSpace === "cover" && !isOptional) || isFixed) best ??= findSmallestOverlap(segments, shapes, occupied);
    if (best === null) continue;
    placements.set(id, { center: best.center, shape: best.shape, anchor: best.anchor });
    for (const box of labelBoxes(best)) occupied.add(box);
  }
  return placements;
}

function placingOrder(shape: LabelSize | undefined): number {
  if (shape?.at !== undefined) return 0;
  return shape?.isOptional === true ? 2 : 1;
}

/** Returns the boxes of a label's text and its disc, if any. */
export function labelBoxes({ center, shape, anchor = center }: LabelPlacement): Box[] {
  return [boxAround(center, shape), ...(shape.disc ? [boxAround(anchor, shape.disc)] : [])];
}

function shapeCost({ isAbbreviated = false }: LabelSize, index: number): number {
  return shapePenalty * index + (isAbbreviated ? abbreviationPenalty : 0);
}

interface Segment {
  readonly locate: (distance: number) => Tangent;
  /** Segment length, excluding the arrowhead. */
  readonly length: number;
  readonly penalty: number;
}

/** A label's chosen position is a segment without length, and a whole curve is one segment. */
function segmentsOf(
  { points: whole, branch: points, sharedEnd, chord, labelOffset = zeroPoint }: LabeledRoute,
  at?: number,
): readonly Segment[] {
  if (at !== undefined) {
    const { point, direction } = tangentAt(whole, at);
    return [{ locate: () => ({ point: translate(point, labelOffset), direction }), length: 0, penalty: 0 }];
  }
  if (chord !== undefined) {
    const length = lengthOf(points);
    return [{ locate: (distance) => tangentAt(points, distance / (length || 1)), length, penalty: 0 }];
  }
  return segmentsAlong(points).map(([from, to], index): Segment => {
    const isLast = index === points.length - 2;
    const head = isLast && sharedEnd !== "target" ? headLength : 0;
    const length = Math.max(0, distanceBetween(from, to) - head);
    const touchesTrunk = sharedEnd === "source" ? index === 0 : sharedEnd === "target" && isLast;
    const direction = directionOf(from, to);
    const locate = (distance: number): Tangent => ({ point: moveAlong(from, direction, distance), direction });
    return { locate, length, penalty: touchesTrunk ? trunkPenalty : 0 };
  });
}

function extentAlong({ x, y }: Position, { width, height }: Size): number {
  return Math.abs(x) * width + Math.abs(y) * height;
}

function candidatesOnEdge<Shape extends LabelSize>(
  segments: readonly Segment[],
  shapes: readonly Shape[],
): readonly Candidate<Shape>[] {
  const found: Candidate<Shape>[] = [];
  for (const segment of segments) {
    const { locate, length } = segment;
    const { direction } = locate(length / 2);
    for (const [index, shape] of shapes.entries()) {
      const needed = extentAlong(direction, shape);
      if (shape.disc !== undefined || length < needed + 2 * bendMargin) continue;
      const first = needed / 2 + bendMargin;
      for (const along of [...fractions.map((fraction) => fraction * length), first, length - first]) {
        if (along < first || along > length - first) continue;
        // Prefer segments with more spare length, and positions near their center.
        const fit = 300 / (length - needed) + 20 * Math.abs(along / length - 0.5);
        const cost = fit + segment.penalty + shapeCost(shape, index);
        found.push({ center: locate(along).point, shape, cost });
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
  for (const { locate, length, penalty } of segments) {
    for (const [index, shape] of shapes.entries()) {
      const { disc } = shape;
      // A disc is on the edge, so it prefers a long segment.
      const fit = disc ? penalty + 1500 / Math.max(length, 15) - sidePenalty.base : 0;
      const baseCost = sidePenalty.base + sidePenalty.perUnit * distance + shapeCost(shape, index) + fit;
      for (const [fraction, hang] of stops) {
        const { point, direction } = locate(fraction * length);
        if (hang !== 0 && direction.y !== 0) continue;
        const normal = moveAlong(zeroPoint, { x: direction.y, y: -direction.x }, direction.y > direction.x ? 1 : -1);
        const away = (extentAlong(normal, shape) + (disc ? extentAlong(normal, disc) : 0)) / 2 + sideGap + distance;
        const start = { x: point.x + hang * (shape.width / 2 - bendMargin), y: point.y };
        // A disc also stays clear of the corner or arrowhead at each end.
        const isCramped = disc !== undefined && Math.min(fraction, 1 - fraction) * length < disc.height;
        const cost = baseCost + (isCramped ? 80 : 20) * Math.abs(fraction - 0.5) + Math.abs(hang);
        const anchor = distance > 0 || disc ? point : undefined;
        for (const by of [-away, away]) found.push({ center: moveAlong(start, normal, by), shape, cost, anchor });
      }
    }
  }
  return found;
}

/** Returns the ends of a label's leader line, which is perpendicular to the edge. Null if the label needs none. */
export function leaderLineOf({ anchor, center, shape }: LabelPlacement): readonly [Position, Position] | null {
  if (anchor === undefined || shape.width === 0) return null;
  // Text that's near its disc clearly belongs to it.
  if (shape.disc && overlapsCentered(boxAround(anchor, shape.disc), center, shape, 20)) return null;
  return [anchor, Math.abs(anchor.x - center.x) < shape.width / 2 ? { x: anchor.x, y: center.y } : center];
}

/** Returns the position and shape on the edge with the smallest overlap area. */
function findSmallestOverlap<Shape extends LabelSize>(
  segments: readonly Segment[],
  shapes: readonly Shape[],
  occupied: BoxIndex,
): Candidate<Shape> | null {
  const centers = segments.flatMap(({ locate, length }) =>
    fractions.map((fraction) => locate(fraction * length).point),
  );
  const candidates = shapes[0]?.disc
    ? candidatesNextToEdge(segments, shapes, 0)
    : centers.flatMap((center) => shapes.map((shape) => ({ center, shape, cost: 0 })));
  const overlapOf = (box: Box) => sumBy(occupied.findIntersecting(areaOf(box)), (other) => overlapArea(box, other));
  return minBy(candidates, (candidate) => sumBy(labelBoxes(candidate), overlapOf)) ?? null;
}

function overlapArea(one: Box, other: Box): number {
  const width = Math.min(rightOf(one), rightOf(other)) - Math.max(one.x, other.x);
  const height = Math.min(bottomOf(one), bottomOf(other)) - Math.max(one.y, other.y);
  return Math.max(0, width) * Math.max(0, height);
}

function segmentBoxes(points: readonly Position[], depth = 0): readonly Box[] {
  return segmentsAlong(points).flatMap(([from, to]) => {
    const box = boxBetween(from, to);
    // One box around a long diagonal would be mostly empty.
    const isDiagonal = Math.min(box.width, box.height) > 12 && depth < 6;
    return isDiagonal ? segmentBoxes([from, midpointOf(from, to), to], depth + 1) : expandBox(box, strokeWidth / 2);
  });
}

function areaOf(box: Box): Area {
  return {
    left: box.x - margin,
    right: rightOf(box) + margin,
    top: box.y - margin,
    bottom: bottomOf(box) + margin,
  };
}
