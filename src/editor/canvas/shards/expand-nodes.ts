import type { Position } from "#src/core/design/document.ts";
import {
  type Box,
  boxAround,
  centerOf,
  containsPoint,
  offsetBetween,
  overlaps,
  roundPoint,
  type Size,
  translate,
  zeroPoint,
} from "#src/core/design/geometry/box.ts";
import { boxesOf, type FlowNode } from "../react-flow-nodes.ts";
import { type CanvasStretch, displayedBox, mapCorners, stretchAround, toStored } from "./canvas-stretch.ts";

/** The displayed geometry while a database is expanded. The design's positions don't change. */
export interface Expansion {
  readonly id: string;
  readonly box: Box;
  readonly stretch: CanvasStretch;
}

const annotationTypeOf = ({ data: { record } }: FlowNode): string | null => ("type" in record ? record.type : null);
const isArea = (node: FlowNode): boolean => node.type === "container" || annotationTypeOf(node) === "frame";

function isSameBox(first: Box, second: Box): boolean {
  return first.x === second.x && first.y === second.y && first.width === second.width && first.height === second.height;
}

/**
 * Plans how the other nodes move aside. It keeps the previous plan as long as that clears the database, so that
 * dragging one neighbor doesn't move the others.
 */
export function planExpansion(
  nodes: readonly FlowNode[],
  id: string,
  size: Size,
  previous: Expansion | null,
): Expansion | null {
  const stored = boxesOf(nodes);
  const card = stored.get(id);
  if (card === undefined) return null;
  const box = boxAround(centerOf(card), size);
  const others = nodes.flatMap((node) => {
    const other = stored.get(node.id);
    if (other === undefined || node.id === id || node.type === "arrow") return [];
    return [{ box: other, isArea: isArea(node), isEnclosing: isArea(node) && containsPoint(other, centerOf(card)) }];
  });
  const neighbors = others.filter(({ isEnclosing }) => !isEnclosing);
  if (previous?.id === id && isSameBox(previous.box, box)) {
    const isClear = neighbors.every((other) => !overlaps(displayedBox(previous.stretch, other.box, other.isArea), box));
    if (isClear) return previous;
  }
  const enclosing = others.filter(({ isEnclosing }) => isEnclosing);
  const boxesIn = (items: typeof others): readonly Box[] => items.map((item) => item.box);
  return { id, box, stretch: stretchAround(card, box, boxesIn(neighbors), boxesIn(enclosing)) };
}

/** Returns the nodes as displayed. Nodes that look the same as in `previous` keep their object identity. */
export function expandNodes(
  nodes: readonly FlowNode[],
  expansion: Expansion,
  previous: ReadonlyMap<string, FlowNode>,
): FlowNode[] {
  const stored = boxesOf(nodes);
  const displayed = new Map<string, Box>();
  return nodes.map((node) => {
    const storedBox = stored.get(node.id);
    if (storedBox === undefined || node.type === "arrow") return node;
    const box = node.id === expansion.id ? expansion.box : displayedBox(expansion.stretch, storedBox, isArea(node));
    displayed.set(node.id, box);
    const parent = displayed.get(node.parentId ?? "");
    const position = offsetBetween(parent ?? zeroPoint, box);
    const size = { width: box.width, height: box.height };
    const before = previous.get(node.id);
    const isSame =
      before?.data === node.data &&
      isSameBox({ ...before.position, width: before.width ?? 0, height: before.height ?? 0 }, { ...position, ...size });
    return isSame ? before : { ...node, position, ...size, measured: size };
  });
}

/**
 * Converts a drag on the stretched canvas to the change in the stored position that leaves the item where it was
 * dropped.
 * @param dropped The item's displayed box after moving by `delta`.
 * @param container The displayed box of the container that it was dropped in.
 */
export function storedMove(expansion: Expansion, id: string, dropped: Box, delta: Position, container?: Box): Position {
  const to = centerOf(dropped);
  const from = toStored(expansion.stretch, offsetBetween(delta, to));
  // The stretch follows the expanded database, which moves by the full distance unless that leaves its container.
  if (id === expansion.id) {
    const moved = translate(from, delta);
    if (container === undefined || containsPoint(mapCorners(toStored, expansion.stretch, container), moved))
      return delta;
  }
  const stored = toStored(expansion.stretch, to);
  return roundPoint(offsetBetween(from, stored));
}
