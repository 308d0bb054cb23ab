import { type DropItemsArgs, dropItems } from "#src/core/design/commands/group-commands.ts";
import { addNode } from "#src/core/design/commands/node-commands.ts";
import { type InsertInEdgeArgs, insertInEdge } from "#src/core/design/commands/rewire-commands.ts";
import type { Command, Design, DesignNode, Position } from "#src/core/design/document.ts";
import {
  type Box,
  type BoxesById,
  centerOf,
  distanceBetween,
  offsetBetween,
  overlapsCentered,
  type Size,
  segmentsAlong,
  translate,
} from "#src/core/design/geometry/box.ts";
import { fractionNear, pointAt } from "#src/core/design/geometry/polyline.ts";
import { nextId } from "#src/core/design/ids.ts";
import { nodeName } from "#src/core/design/names.ts";
import { rowGap } from "#src/core/design/node-sizes.ts";
import { isShape } from "#src/core/design/style/shapes.ts";
import { isCallable } from "#src/editor/shared/components/node-creation.ts";
import type { Routes } from "./edge-routes.ts";

/**
 * Maximum distance from a node's center to the edge it's inserted into, in canvas units. This is a third of a node's
 * height.
 */
const maxInsertDistance = 26;

/** Returns the ID of the nearest edge within insertion distance of a point, or null if there's no such edge. */
export function findEdgeAt(routes: Routes, { x, y }: Position): string | null {
  let nearest: { readonly id: string; readonly distance: number } | null = null;
  for (const [id, { points }] of routes) {
    for (const [from, to] of segmentsAlong(points)) {
      const dx = Math.max(Math.min(from.x, to.x) - x, 0, x - Math.max(from.x, to.x));
      const dy = Math.max(Math.min(from.y, to.y) - y, 0, y - Math.max(from.y, to.y));
      // The distance to the segment's box is a cheap lower bound.
      if (Math.hypot(dx, dy) > maxInsertDistance) continue;
      const distance = distanceBetween({ x, y }, pointAt([from, to], fractionNear([from, to], { x, y })));
      if (distance <= maxInsertDistance && (nearest === null || distance < nearest.distance))
        nearest = { id, distance };
    }
  }
  return nearest?.id ?? null;
}

/**
 * Only callable nodes with no edges can be inserted. Other nodes can be dragged across an edge without splitting it.
 */
export function canInsertIntoEdge(design: Design, id: string): boolean {
  const node = design.nodes.get(id);
  if (node === undefined || isShape(node) || !isCallable(node.kind)) return false;
  return ![...design.edges.values()].some(({ source, target }) => source === id || target === id);
}

/** Returns the nearest position in the same column where a node overlaps no others. Other nodes don't move. */
export function findFreeCenterInColumn(others: readonly Box[], center: Position, size: Size): Position {
  const below = movePastOverlaps(others, center, size, 1);
  const above = movePastOverlaps(others, center, size, -1);
  return below.y - center.y <= center.y - above.y ? below : above;
}

function movePastOverlaps(others: readonly Box[], center: Position, size: Size, direction: 1 | -1): Position {
  let point = center;
  // Each iteration moves the point past one box, so one iteration per box is enough.
  for (let remaining = others.length; remaining > 0; remaining -= 1) {
    const overlapping = others.find((box) => overlapsCentered(box, point, size));
    if (overlapping === undefined) return point;
    point = {
      x: point.x,
      y: overlapping.y + overlapping.height / 2 + direction * (overlapping.height / 2 + rowGap + size.height / 2),
    };
  }
  return point;
}

/** Moves a node and inserts it into an edge as one undo step. */
export const dropBetween: Command<DropItemsArgs & InsertInEdgeArgs> = (design, args) => {
  const dropped = dropItems(design, args);
  return dropped.ok ? insertInEdge(dropped.value, args) : dropped;
};

export const addBetween: Command<Omit<InsertInEdgeArgs, "node"> & { readonly node: DesignNode }> = (design, args) => {
  const added = addNode(design, args);
  return added.ok ? insertInEdge(added.value, { ...args, node: args.node.id }) : added;
};

/** Returns an undo label such as "Insert Worker between API and Orders". */
export function formatInsertionLabel(design: Design, name: string, edge: string): string {
  const { source, target } = design.edges.get(edge) ?? { source: "", target: "" };
  return `Insert ${name} between ${nodeName(design, source)} and ${nodeName(design, target)}`;
}

export function secondHalfId(design: Design, edge: string, node: string): string {
  return nextId(design, `${node}-to-${design.edges.get(edge)?.target ?? ""}`.slice(0, 56));
}

/** Adjusts a dropped node's position so that it doesn't overlap other nodes. */
export function avoidNodeOverlap(nodeBoxes: BoxesById, id: string, dropped: Position): Position {
  const box = nodeBoxes.get(id);
  if (box === undefined) return dropped;
  const others = [...nodeBoxes].flatMap(([other, otherBox]) => (other === id ? [] : [otherBox]));
  const center = centerOf(box);
  const freeCenter = findFreeCenterInColumn(others, center, box);
  return translate(dropped, offsetBetween(center, freeCenter));
}
