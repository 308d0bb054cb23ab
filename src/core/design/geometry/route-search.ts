import { minOf, sumBy, unique } from "#src/core/util/collections.ts";
import type { Position } from "../document.ts";
import type { Box } from "./box.ts";
import { routeLength, segmentsAlong } from "./box.ts";
import { type Area, areaAround, intersectsArea } from "./box-index.ts";
import type { Axis, SideQuery, Span } from "./box-sides.ts";
import type { Side } from "./edge-ports.ts";
import type { Obstacles } from "./obstacles.ts";

/** Distance between a box's side and the first turn. */
const stub = 14;
/** A trunk stays near its box, which leaves the rest of a wide gap for the labels on its branches. */
const maxTrunkDistance = 34;
/** Gap between an edge and a box that it detours around. */
const clearance = 12;
/** The search ignores boxes farther than this from the bounding box of the two endpoints. */
const searchMargin = 60;
/** Maximum number of turns and corridors to try, starting with those closest to the direct route. */
const maxTurns = 16;
const maxCorridors = 10;

type AdjacentQuery = Pick<SideQuery, "near" | "within" | "maxCount">;

/** A coordinate system in which the edge exits to the right. `transform` converts to and from canvas coordinates. */
interface RoutingView {
  readonly transform: (position: Position) => Position;
  /** Counts the boxes that intersect an area. All queries ignore the edge's source and target. */
  readonly countBoxesIn: (area: Area) => number;
  /** Returns coordinates just outside the boxes that intersect an area, closest to `near` first. */
  readonly adjacentCoordinates: (axis: Axis, area: Area, query: AdjacentQuery) => readonly number[];
}

/**
 * Returns how far from its port a trunk turns: halfway to the nearest of its other ends, or to a box before that.
 */
export function trunkDistance(port: Position, side: Side, ends: readonly Position[], { sides }: Obstacles): number {
  const [axis, along] = side === "left" || side === "right" ? (["x", "y"] as const) : (["y", "x"] as const);
  const direction = side === "right" || side === "bottom" ? 1 : -1;
  const gap = minOf(ends, (end) => direction * (end[axis] - port[axis]));
  if (gap <= 2 * stub) return gap > 0 ? gap / 2 : stub;
  const positions = [port, ...ends].map((point) => point[along]);
  const free = sides[axis].freeSpanAround(
    port[axis] + direction * 2 * stub,
    { low: port[axis] - gap, high: port[axis] + gap },
    { low: Math.min(...positions), high: Math.max(...positions) },
    0,
  );
  return Math.min(maxTrunkDistance, Math.abs((direction === 1 ? free.high : free.low) - port[axis]) / 2);
}

/**
 * Routes an edge between two facing sides: straight, with one jog, or around obstacles.
 * @param trunkAt The distance from `start` of a trunk that the edge follows if it can.
 */
export function routeBetween(
  start: Position,
  end: Position,
  from: Side,
  obstacles: Obstacles,
  source: Box,
  target: Box,
  trunkAt?: number,
): readonly Position[] {
  const view = viewFrom(from, obstacles, source, target);
  return routeAlong(view.transform(start), view.transform(end), view, trunkAt).map(view.transform);
}

function viewFrom(from: Side, { count, sides }: Obstacles, source: Box, target: Box): RoutingView {
  const direction = from === "right" || from === "bottom" ? 1 : -1;
  const flip = from === "top" || from === "bottom";
  const ends = [source, target];
  const transformSpan = ({ low, high }: Span): Span => (direction === 1 ? { low, high } : { low: -high, high: -low });
  // Converts an area between canvas and search coordinates: mirrors it, then swaps x and y. Each step is its own
  // inverse.
  const transformArea = ({ left, right, top, bottom }: Area): Area => {
    const [first, second] = [transformSpan({ low: left, high: right }), transformSpan({ low: top, high: bottom })];
    const [across, down] = flip ? [second, first] : [first, second];
    return { left: across.low, right: across.high, top: down.low, bottom: down.high };
  };
  return {
    transform: ({ x, y }) => (flip ? { x: direction * y, y: direction * x } : { x: direction * x, y: direction * y }),
    countBoxesIn(area) {
      const transformed = transformArea(area);
      const all = count.within(transformed);
      return all === 0 ? 0 : all - ends.filter((box) => intersectsArea(box, transformed)).length;
    },
    adjacentCoordinates(axis, { left, right, top, bottom }, { near, within, maxCount }) {
      const [across, down] = [transformSpan({ low: left, high: right }), transformSpan({ low: top, high: bottom })];
      const isAcross = axis === "x";
      const found = sides[isAcross === flip ? "y" : "x"].findAdjacent({
        along: isAcross ? across : down,
        across: isAcross ? down : across,
        except: ends,
        clearance,
        near: direction * near,
        within: transformSpan(within),
        maxCount,
      });
      return nearest(
        found.map((coordinate) => direction * coordinate),
        near,
        maxCount,
      );
    },
  };
}

function routeAlong(
  start: Position,
  end: Position,
  view: RoutingView,
  trunkAt: number | undefined,
): readonly Position[] {
  if (Math.abs(start.y - end.y) < 0.5) {
    const straight = [start, { x: end.x, y: start.y }];
    if (countCrossings(straight, view) === 0) return straight;
  }
  const middle = start.x + (trunkAt ?? (end.x > start.x ? (end.x - start.x) / 2 : stub));
  const direct = routeWithJog(start, end, middle);
  if (countCrossings(direct, view) === 0) return direct;
  const first = start.x + stub;
  const last = end.x - stub;
  const searchArea = areaAround(start, end, searchMargin);
  const turns = view.adjacentCoordinates("x", searchArea, {
    near: middle,
    within: { low: first, high: last },
    maxCount: maxTurns,
  });
  const best = cheapest([direct, ...turns.map((x) => routeWithJog(start, end, x))], view, middle);
  if (countCrossings(best, view) === 0) return best;
  // No direct route is clear, so try detours through corridors next to the obstacles.
  const corridors = view.adjacentCoordinates("y", searchArea, {
    near: trunkAt === undefined ? (start.y + end.y) / 2 : end.y,
    within: { low: Number.NEGATIVE_INFINITY, high: Number.POSITIVE_INFINITY },
    maxCount: maxCorridors,
  });
  const detours = corridors.flatMap((y) =>
    unique([first, middle]).flatMap((out) =>
      unique([last, middle]).map((back) => [
        start,
        { x: out, y: start.y },
        { x: out, y },
        { x: back, y },
        { x: back, y: end.y },
        end,
      ]),
    ),
  );
  return cheapest([best, ...detours], view, middle);
}

function routeWithJog(start: Position, end: Position, x: number): readonly Position[] {
  return [start, { x, y: start.y }, { x, y: end.y }, end];
}

/** Returns up to `maxCount` distinct values, closest to `target` first. */
function nearest(values: readonly number[], target: number, maxCount: number): readonly number[] {
  return unique(values)
    .sort((first, second) => Math.abs(first - target) - Math.abs(second - target) || first - second)
    .slice(0, maxCount);
}

/**
 * Picks the route with the lowest cost. Crossing a box has a large penalty. Extra turns and off-center turns have small
 * ones.
 */
function cheapest(
  candidates: readonly (readonly Position[])[],
  view: RoutingView,
  middle: number,
): readonly Position[] {
  let best: readonly Position[] = candidates[0] ?? [];
  let bestCost = Number.POSITIVE_INFINITY;
  for (const points of candidates) {
    const turning = points[1]?.x ?? middle;
    const baseCost = routeLength(points) + points.length * 12 + Math.abs(turning - middle) * 0.2;
    if (baseCost >= bestCost) continue;
    const cost = countCrossings(points, view) * 2000 + baseCost;
    if (cost < bestCost - 1e-9) {
      best = points;
      bestCost = cost;
    }
  }
  return best;
}

/** Counts how often a route's segments intersect a box, including a small margin. */
function countCrossings(points: readonly Position[], view: RoutingView): number {
  const margin = 4;
  return sumBy(segmentsAlong(points), ([from, to]) => view.countBoxesIn(areaAround(from, to, margin)));
}
