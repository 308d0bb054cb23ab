import { isHiddenGroup } from "#src/analysis/appearance/is-group.ts";
import type { Position } from "#src/core/design/document.ts";
import {
  areaOf,
  type Box,
  bottomOf,
  centerOf,
  containsPoint,
  expandBox,
  rightOf,
} from "#src/core/design/geometry/box.ts";
import { backdropsOf } from "#src/core/design/geometry/scene.ts";
import { type Side, sides } from "#src/core/design/style/style.ts";
import { minBy } from "#src/core/util/collections.ts";
import type { CanvasState } from "../canvas-state.ts";
import { isCard, isContainerKind } from "../canvas-store.ts";

/** The item that the end of a line is dropped on. */
export interface Attachment {
  readonly id: string;
  readonly box: Box;
  /** Undefined in the middle of the item. */
  readonly side: Side | undefined;
}

type Items = Pick<CanvasState, "boxes" | "groups" | "unitsPerPixel">;

/** How far outside an item an end still attaches, in pixels. */
const reach = 10;
/** How far inside an item an end is still on a side, in canvas units. */
const sideDepth = 20;

export function sideCenter(box: Box, side: Side): Position {
  const border = {
    top: { y: box.y },
    right: { x: rightOf(box) },
    bottom: { y: bottomOf(box) },
    left: { x: box.x },
  };
  return { ...centerOf(box), ...border[side] };
}

function sideAt({ x, y, width, height }: Box, point: Position): Side | undefined {
  const depths = { top: point.y - y, right: x + width - point.x, bottom: y + height - point.y, left: point.x - x };
  const near = sides.filter((side) => depths[side] < Math.min(sideDepth, width / 4, height / 4));
  return minBy(near, (side) => depths[side]);
}

function findAttachment(
  items: Items,
  point: Position,
  accepts: (found: Attachment) => boolean,
): Attachment | undefined {
  const found = [...items.boxes]
    .filter(([, box]) => containsPoint(expandBox(box, reach * items.unitsPerPixel), point))
    .map(([id, box]) => ({ id, box, side: sideAt(box, point) }));
  return minBy(found.filter(accepts), ({ box }) => areaOf(box));
}

/** Returns true for an item that other items are on. A line attaches only at its border. */
function isArea({ groups: { design } }: Items, id: string): boolean {
  const node = design.nodes.get(id);
  if (node === undefined) return design.annotations.get(id)?.type === "frame";
  return !isCard(node) || backdropsOf(design, isContainerKind).has(id);
}

/** Returns the component, shape, or container that a connection's end attaches to at a point in canvas units. */
export function nodeAttachmentAt(items: Items, point: Position): Attachment | undefined {
  return findAttachment(items, point, ({ id, side }) => {
    const node = items.groups.design.nodes.get(id);
    return node !== undefined && (!isArea(items, id) || (side !== undefined && !isHiddenGroup(node)));
  });
}

/**
 * Returns the item that an arrow's end attaches to, but never one that contains the other end. A container or frame
 * attaches only at its border, so that an arrow can point to a spot inside it.
 */
export function arrowAttachmentAt(items: Items, point: Position, otherEnd: Position): Attachment | undefined {
  return findAttachment(items, point, ({ id, box, side }) => {
    const type = items.groups.design.annotations.get(id)?.type;
    if (type === "arrow" || type === "freehand" || containsPoint(expandBox(box, reach * items.unitsPerPixel), otherEnd))
      return false;
    return side !== undefined || !isArea(items, id);
  });
}
