import { positionSchema, sizeSchema } from "../design-schema.ts";
import type { Command } from "../document.ts";
import { checkShape } from "../file/check-shape.ts";
import { ValidationErrorList } from "../file/validation-error.ts";
import { type Placements, withPlacements } from "../placements.ts";
import { canvasItem } from "../queries.ts";
import { applyIfValid, recordPath, rejectUnknownId } from "./command-result.ts";

/** Moves and resizes nodes and annotations in one step. */
export const moveNodes: Command<Placements> = (design, { positions, sizes = new Map() }) => {
  const errors = new ValidationErrorList();
  for (const id of new Set([...positions.keys(), ...sizes.keys()])) {
    const position = positions.get(id);
    const size = sizes.get(id);
    if (canvasItem(design, id) === undefined) return rejectUnknownId("nodes", id);
    const itemPath = () => recordPath(design, design.nodes.has(id) ? "nodes" : "annotations", id);
    if (position !== undefined) checkShape(positionSchema, position, [...itemPath(), "position"], errors);
    if (size !== undefined) checkShape(sizeSchema, size, [...itemPath(), "size"], errors);
  }
  return applyIfValid(errors, () => withPlacements(design, { positions, sizes }));
};
