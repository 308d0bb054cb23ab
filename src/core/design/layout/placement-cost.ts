import type { Size } from "../geometry/box.ts";
import { type Box, centerOf, midpointOf, overlaps } from "../geometry/box.ts";
import { facingSides } from "../geometry/edge-ports.ts";
import { boundingBoxOf } from "../geometry/scene.ts";
import { countOverlaps, segmentBoxes } from "./count-overlaps.ts";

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
  const { viewport, bounds, reservedWidth } = context;
  const grown = boundingBoxOf([bounds, { ...cell, width: cell.width + reservedWidth }]);
  let cost = costs.size * (viewportRatio(viewport, grown) - viewportRatio(viewport, bounds));
  cost += costs.crossing * countOverlaps(cell, context.segments);
  for (const { box, isCaller, isAsync } of neighbors) {
    const [from, to] = isCaller ? [box, cell] : [cell, box];
    const side = facingSides(from, to).from;
    cost += (isAsync ? costs.sentDirections : costs.directions)[side];
    if (to.x < from.x && context.nodeCount >= costs.backward.minNodes) cost += costs.backward.extra;
    for (const segment of approximateRoute(from, to)) {
      cost += segment.width + segment.height;
      for (const other of context.boxes) if (other !== box && overlaps(segment, other)) cost += costs.around;
      cost += costs.crossing * countOverlaps(segment, context.segments);
    }
  }
  return cost;
}

/** Approximates an edge's route, ignoring obstacles. It joins the centers of the facing sides and turns halfway. */
export function approximateRoute(source: Box, target: Box): readonly Box[] {
  const { from } = facingSides(source, target);
  const [axis, length] = from === "left" || from === "right" ? (["x", "width"] as const) : (["y", "height"] as const);
  const isForward = from === "right" || from === "bottom";
  const start = { ...centerOf(source), [axis]: source[axis] + (isForward ? source[length] : 0) };
  const end = { ...centerOf(target), [axis]: target[axis] + (isForward ? 0 : target[length]) };
  const turn = { [axis]: midpointOf(start, end)[axis] };
  return segmentBoxes([start, { ...start, ...turn }, { ...end, ...turn }, end]);
}

/** Returns the diagram size as a multiple of the viewport size, or 1 if the diagram fits. */
function viewportRatio(viewport: Size, { width, height }: Size): number {
  return Math.max(1, width / viewport.width, height / viewport.height);
}
