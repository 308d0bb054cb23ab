import { positionSchema, sizeSchema } from "../design-schema.ts";
import type { Command, DesignNode, Position } from "../document.ts";
import { checkShape } from "../file/check-shape.ts";
import { ValidationErrorList } from "../file/validation-error.ts";
import type { Size } from "../geometry/box.ts";
import { applyIfValid, put, recordPath, rejectUnknownId } from "./command-result.ts";

/**
 * Resizes a container, frame, or note. If `position` also changes, as when the user drags the top-left corner, the
 * contents keep their absolute positions.
 */
export const resizeContainer: Command<{ readonly id: string; readonly size: Size; readonly position?: Position }> = (
  design,
  { id, size, position },
) => {
  const errors = new ValidationErrorList();
  const node = design.nodes.get(id);
  const annotation = design.annotations.get(id);
  const path = recordPath(design, node === undefined ? "annotations" : "nodes", id);
  checkShape(sizeSchema, size, [...path, "size"], errors);
  if (position !== undefined) checkShape(positionSchema, position, [...path, "position"], errors);
  const geometry = position === undefined ? { size } : { size, position };
  if (annotation !== undefined) {
    return applyIfValid(errors, () => ({
      ...design,
      annotations: put(design.annotations, { ...annotation, ...geometry }),
    }));
  }
  if (node === undefined) return rejectUnknownId("nodes", id);
  const before = node.position;
  return applyIfValid(errors, () => {
    const resized: DesignNode = { ...node, ...geometry };
    if (before === undefined || position === undefined) return { ...design, nodes: put(design.nodes, resized) };
    const x = before.x - position.x;
    const y = before.y - position.y;
    return {
      ...design,
      nodes: put(shiftChildren(design.nodes, id, x, y), resized),
      annotations: shiftChildren(design.annotations, id, x, y),
    };
  });
};

function shiftChildren<Item extends { readonly parent?: string; readonly position?: Position }>(
  table: ReadonlyMap<string, Item>,
  parent: string,
  x: number,
  y: number,
): ReadonlyMap<string, Item> {
  if (x === 0 && y === 0) return table;
  const moved = new Map<string, Item>();
  for (const [id, item] of table) {
    const isChild = item.parent === parent && item.position !== undefined;
    moved.set(id, isChild ? { ...item, position: { x: item.position.x + x, y: item.position.y + y } } : item);
  }
  return moved;
}
