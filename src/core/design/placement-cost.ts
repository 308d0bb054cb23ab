import type { Position } from "./document.ts";
import type { Size } from "./geometry/box.ts";
import { type Box, boxBetween, centerOf, overlaps, segmentsAlong } from "./geometry/box.ts";
import { facingSides } from "./geometry/edge-ports.ts";

/** An existing node that is connected to the node being placed. */
export interface Neighbor {
  readonly box: Box;
  /** True if this node calls the new node, and false if the new node calls it. */
  readonly isCaller: boolean;
  readonly isAsync: boolean;
}

/** The existing diagram content around the node being placed. */
export interface PlacementContext {
  readonly boxes: readonly Box[];
  /** Segments of the existing edges, as thin boxes. */
  readonly segments: readonly Box[];
  readonly bounds: Box;
  /** Width to reserve on the right for the nodes that the new node calls. */
  readonly reservedWidth: number;
  readonly viewport: Size;
  readonly nodeCount: number;
}

/** Placement penalties, expressed as the equivalent edge length in canvas units. */
const costs = {
  /** Penalties by edge direction. Sync calls should point right. Async calls can also point down. */
  directions: { right: 0, bottom: 460, top: 520, left: 580 },
  sentDirections: { right: 60, bottom: 0, top: 200, left: 300 },
  /** A diagram with many nodes is viewed zoomed out anyway, so its flow matters more than its size. */
  backward: { minNodes: 16, extra: 1000 },
  /** Penalty for an edge that must detour around a node. */
  around: 500,
  /** Penalty for an edge that crosses another edge or must detour around the new node. */
  crossing: 60,
  /** Penalty for growing the diagram to twice the viewport size. */
  size: 4500,
} as const;

/** The default viewport is landscape. A diagram with the screen's aspect ratio keeps its labels readable. */
export const defaultViewport: Size = { width: 1200, height: 700 };

/** Computes the cost of placing a new node in a grid cell. Lower is better. */
export function placementCost(cell: Box, neighbors: readonly Neighbor[], context: PlacementContext): number {
  let cost =
    costs.size *
    (viewportRatio(context.viewport, union(context.bounds, cell, context.reservedWidth)) -
      viewportRatio(context.viewport, context.bounds));
  for (const existingSegment of context.segments) if (overlaps(existingSegment, cell)) cost += costs.crossing;
  for (const { box, isCaller, isAsync } of neighbors) {
    const [from, to] = isCaller ? [box, cell] : [cell, box];
    const side = facingSides(from, to).from;
    cost += (isAsync ? costs.sentDirections : costs.directions)[side];
    if (to.x < from.x && context.nodeCount >= costs.backward.minNodes) cost += costs.backward.extra;
    for (const segment of approximateRoute(from, to)) {
      cost += segment.width + segment.height;
      for (const other of context.boxes) if (other !== box && overlaps(segment, other)) cost += costs.around;
      for (const existingSegment of context.segments) if (overlaps(segment, existingSegment)) cost += costs.crossing;
    }
  }
  return cost;
}

/** Approximates an edge's route, ignoring obstacles. It joins the centers of the facing sides and turns halfway. */
export function approximateRoute(source: Box, target: Box): readonly Box[] {
  const { from } = facingSides(source, target);
  const isHorizontal = from === "left" || from === "right";
  const start = centerOf(source);
  const end = centerOf(target);
  const [one, other] = isHorizontal
    ? [
        sideCoordinate(source.x, source.width, from === "right"),
        sideCoordinate(target.x, target.width, from !== "right"),
      ]
    : [
        sideCoordinate(source.y, source.height, from === "bottom"),
        sideCoordinate(target.y, target.height, from !== "bottom"),
      ];
  const turn = (one + other) / 2;
  const points: readonly Position[] = isHorizontal
    ? [
        { x: one, y: start.y },
        { x: turn, y: start.y },
        { x: turn, y: end.y },
        { x: other, y: end.y },
      ]
    : [
        { x: start.x, y: one },
        { x: start.x, y: turn },
        { x: end.x, y: turn },
        { x: end.x, y: other },
      ];
  return segmentsAlong(points).map((segment) => boxBetween(...segment));
}

const sideCoordinate = (start: number, length: number, isFar: boolean) => (isFar ? start + length : start);

/** Returns the diagram size as a multiple of the viewport size, or 1 if the diagram fits. */
function viewportRatio(viewport: Size, { width, height }: Size): number {
  return Math.max(1, width / viewport.width, height / viewport.height);
}

function union(one: Box, other: Box, reservedWidth: number): Size {
  return {
    width: Math.max(one.x + one.width, other.x + other.width + reservedWidth) - Math.min(one.x, other.x),
    height: Math.max(one.y + one.height, other.y + other.height) - Math.min(one.y, other.y),
  };
}
