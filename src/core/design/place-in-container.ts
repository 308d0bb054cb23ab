import type { BoxesById } from "#src/core/design/geometry/box.ts";
import { minBy } from "#src/core/util/collections.ts";
import type { Position } from "./document.ts";
import { type Box, boxAround, expandBox, overlaps, rightOf, type Size, zeroPoint } from "./geometry/box.ts";
import { type LabelShape, labelShapes } from "./geometry/label-shapes.ts";
import { boundingBoxOf } from "./geometry/scene.ts";
import { countOverlaps } from "./layout/count-overlaps.ts";
import { approximateRoute, type Neighbor, type PlacementContext, placementCost } from "./layout/placement-cost.ts";
import { nodeSize, rowGap } from "./node-sizes.ts";

/** An edge between two sibling nodes. */
export interface LevelLink {
  readonly source: string;
  readonly target: string;
  readonly isAsync: boolean;
  readonly label: string;
}

interface Unplaced extends Size {
  readonly id: string;
}

interface Level {
  readonly boxes: BoxesById;
  readonly newNodes: readonly Unplaced[];
  readonly links: readonly LevelLink[];
  /** The minimum x and y inside the container, or null for nodes outside any container. */
  readonly corner: Position | null;
  readonly viewport: Size;
}

/**
 * Gaps between grid cells. An edge label fits between columns, and an edge can turn between rows. Cells repeat every
 * 294 × 128 units.
 */
export const gridGap = { columns: 100, rows: rowGap } as const;
/** Vertical pitch of the candidate cells, regardless of node size. */
const rowHeight = nodeSize.height + rowGap;
/** Minimum distance from other nodes and from edge labels. */
const clearance = { ofParts: 12, ofWords: 4 } as const;

/**
 * Width to reserve to the right of a node for the nodes that it calls. It's less than a full column, because they can
 * also go below.
 */
const calleeReserve = 120;

/** A cell snaps to a node's column or row within this distance, because a full layout can have other gaps. */
const snapDistance = 48;

/** Number of rows to try above and below a connected node, closest first. */
const maxRowOffset = 6;
const rowOffsets = [0, ...Array.from({ length: maxRowOffset }, (_, index) => [index + 1, -index - 1]).flat()];
/** Limits the number of neighbors to try, for performance. */
const maxNeighbors = 4;

/** Places each new node in a grid cell near the nodes that it's connected to. Existing nodes don't move. */
export function placeInLevel({ boxes, newNodes, links, corner, viewport }: Level): BoxesById {
  const all = new Map(boxes);
  const placed = new Map<string, Box>();
  const pending = [...newNodes];
  const labeledLinks = links
    .filter((link) => link.label !== "")
    .map((link) => ({ ...link, shape: labelShapes(link.label)[0] }));
  while (pending.length > 0) {
    const next = pickNextNode(pending, links, all);
    if (next === null) break;
    pending.splice(pending.indexOf(next.node), 1);
    const bounds = boundingBoxOf([...all.values()]);
    const area = searchAreaOf(next, bounds);
    const isNearby = (box: Box): boolean => overlaps(box, area);
    const obstacles = [...all.values()].filter(isNearby);
    const labels = labelBoxes(labeledLinks, all).filter(isNearby);
    const isFree = (box: Box) =>
      (corner === null || (box.x >= corner.x && box.y >= corner.y)) &&
      countOverlaps(expandBox(box, clearance.ofParts), obstacles) === 0 &&
      countOverlaps(expandBox(box, clearance.ofWords), labels) === 0;
    const segments = links.flatMap(({ source, target }) => {
      const [from, to] = [all.get(source), all.get(target)];
      return from === undefined || to === undefined ? [] : approximateRoute(from, to).filter(isNearby);
    });
    const hasUnplacedCallee = links.some(
      ({ source, target, isAsync }) => source === next.node.id && !isAsync && pending.some(({ id }) => id === target),
    );
    const reservedWidth = hasUnplacedCallee ? calleeReserve : 0;
    const context = { boxes: obstacles, segments, bounds, reservedWidth, viewport, nodeCount: all.size };
    const box =
      all.size === 0 ? { ...(corner ?? zeroPoint), ...sizeOf(next.node) } : findBestCell(next, context, isFree);
    all.set(next.node.id, box);
    placed.set(next.node.id, box);
  }
  return placed;
}

interface NextNode {
  readonly node: Unplaced;
  readonly neighbors: readonly Neighbor[];
}

/**
 * Picks the next node to place: first a callee of a placed node, then a caller of one, then any other. Ties follow the
 * input order.
 */
function pickNextNode(pending: readonly Unplaced[], links: readonly LevelLink[], all: BoxesById): NextNode | null {
  const candidates = pending.map((node): NextNode => {
    const neighbors = links.flatMap(({ source, target, isAsync }): readonly Neighbor[] => {
      const isCaller = target === node.id;
      const box = isCaller ? all.get(source) : source === node.id ? all.get(target) : undefined;
      return box === undefined ? [] : [{ box, isCaller, isAsync }];
    });
    return { node, neighbors };
  });
  return (
    candidates.find(({ neighbors }) => neighbors.some(({ isCaller }) => isCaller)) ??
    candidates.find(({ neighbors }) => neighbors.length > 0) ??
    candidates[0] ??
    null
  );
}

/** Returns the area that a node's candidate cells and their edges can overlap. */
function searchAreaOf({ node, neighbors }: NextNode, bounds: Box): Box {
  const marginX = gridGap.columns + node.width + clearance.ofParts + snapDistance;
  const marginY = maxRowOffset * rowHeight + node.height + clearance.ofParts + snapDistance;
  // A container that is wider than its neighbor can also go at the diagram's left edge.
  const starts = neighbors.flatMap(({ box }) => (node.width > box.width ? [box, { ...box, x: bounds.x }] : [box]));
  return expandBox(boundingBoxOf(starts), marginX, marginY);
}

/** Returns the lowest-cost free cell in or next to the neighbors' columns. */
function findBestCell({ node, neighbors }: NextNode, context: PlacementContext, isFree: (box: Box) => boolean): Box {
  const size = sizeOf(node);
  const peers = context.boxes.filter(({ width, height }) => width === size.width && height === size.height);
  const snap = (axis: "x" | "y", at: number): number => {
    const nearest = minBy(peers, (other) => Math.abs(other[axis] - at))?.[axis] ?? at;
    return Math.abs(nearest - at) <= snapDistance ? nearest : at;
  };
  const cells = neighbors.slice(0, maxNeighbors).flatMap(({ box }) => {
    const columns = [rightOf(box) + gridGap.columns, box.x, box.x - gridGap.columns - size.width];
    // For a container that is wider than its neighbor, also try the diagram's left edge.
    if (size.width > box.width) columns.push(context.bounds.x);
    return columns.flatMap((x) =>
      rowOffsets.map((row) => ({ x: snap("x", x), y: snap("y", box.y + row * rowHeight), ...size })),
    );
  });
  const best = minBy(cells.filter(isFree), (cell) => placementCost(cell, neighbors, context));
  // If no cell is free, place the node below the diagram.
  const { x, y, height } = context.bounds;
  return best ?? { x, y: y + height + gridGap.rows, ...size };
}

function sizeOf({ width, height }: Unplaced): Size {
  return { width, height };
}

/** Approximates the bounds of edge labels: between the two columns, level with the target. */
function labelBoxes(
  labeledLinks: readonly (LevelLink & { readonly shape: LabelShape | undefined })[],
  all: BoxesById,
): readonly Box[] {
  return labeledLinks.flatMap(({ source, target, shape }) => {
    const [from, to] = [all.get(source), all.get(target)];
    if (shape === undefined || from === undefined || to === undefined) return [];

    const isRight = to.x >= rightOf(from);
    const isHorizontal = isRight || from.x >= rightOf(to);
    const gapMiddle = isRight ? (rightOf(from) + to.x) / 2 : (rightOf(to) + from.x) / 2;
    const middle = isHorizontal
      ? { x: gapMiddle, y: to.y + to.height / 2 }
      : { x: to.x + to.width / 2, y: (from.y + from.height / 2 + to.y + to.height / 2) / 2 };
    return [boxAround(middle, shape)];
  });
}
