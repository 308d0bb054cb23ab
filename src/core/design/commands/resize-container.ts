import { positionSchema, sizeSchema } from "../design-schema.ts";
import type { Command, DesignNode, Position } from "../document.ts";
import { checkShape } from "../file/check-shape.ts";
import { ValidationErrorList } from "../file/validation-error.ts";
import type { Size } from "../geometry/box.ts";
import { offsetBetween, translate } from "../geometry/box.ts";
import { applyIfValid, mapRecords, put, recordPath, rejectUnknownId } from "./command-result.ts";
import { withRecord } from "./edit-record.ts";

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
    return applyIfValid(errors, () => withRecord(design, "annotations", { ...annotation, ...geometry }));
  }
  if (node === undefined) return rejectUnknownId("nodes", id);
  const before = node.position;
  return applyIfValid(errors, () => {
    const resized: DesignNode = { ...node, ...geometry };
    if (before === undefined || position === undefined) return withRecord(design, "nodes", resized);
    const shift = offsetBetween(position, before);
    return {
      ...design,
      nodes: put(shiftChildren(design.nodes, id, shift), resized),
      annotations: shiftChildren(design.annotations, id, shift),
    };
  });
};

function shiftChildren<Item extends { readonly parent?: string; readonly position?: Position }>(
  table: ReadonlyMap<string, Item>,
  parent: string,
  shift: Position,
): ReadonlyMap<string, Item> {
  if (shift.x === 0 && shift.y === 0) return table;
  return mapRecords(table, (item) =>
    item.parent === parent && item.position !== undefined
      ? { ...item, position: translate(item.position, shift) }
      : item,
  );
}
