import { attachedItemId } from "#src/core/design/annotations.ts";
import type { ArrowEnd, Design, Position } from "#src/core/design/document.ts";
import { roundPoint } from "#src/core/design/geometry/box.ts";

/**
 * Returns the ID of the node, note, text, or image at a point in client pixels. Ignores containers, frames, and lines.
 */
function findAttachableItemAt(design: Design, { x, y }: Position): string | null {
  for (const element of document.elementsFromPoint(x, y)) {
    const id = element.closest(".react-flow__node")?.getAttribute("data-id");
    const type = design.annotations.get(id ?? "")?.type;
    const isAttachableAnnotation = type !== undefined && type !== "arrow" && type !== "frame" && type !== "freehand";
    if (id != null && (isAttachableAnnotation || element.closest(".react-flow__node-component") !== null)) return id;
  }
  return null;
}

/**
 * Returns an annotation arrow's endpoint. It attaches to the item at the point, unless the other end is already
 * attached to that item. The point is passed twice: in client pixels, and in canvas units relative to the arrow.
 */
export function arrowEndAt(
  design: Design,
  other: ArrowEnd | undefined,
  client: Position,
  { x, y }: Position,
): ArrowEnd {
  const itemId = findAttachableItemAt(design, client);
  const isOtherEndAttached = other !== undefined && attachedItemId(other) === itemId;
  return itemId === null || isOtherEndAttached ? roundPoint({ x, y }) : { at: itemId };
}
