import { sumBy } from "#src/core/util/collections.ts";
import { positionSchema, sizeSchema } from "../design-schema.ts";
import type { Command, Design, Position } from "../document.ts";
import { checkShape } from "../file/check-shape.ts";
import { ValidationErrorList } from "../file/validation-error.ts";
import { itemBoxesOf } from "../frame-contents.ts";
import type { Box } from "../geometry/box.ts";
import { roundPoint, translate } from "../geometry/box.ts";
import { boundingBoxOf } from "../geometry/scene.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { type Placements, withPlacements } from "../placements.ts";
import { ancestorsOf, canvasItem } from "../queries.ts";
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

export type Alignment = "left" | "centre" | "right" | "top" | "middle" | "bottom";

interface AlignArgs {
  /** IDs of nodes, containers, and annotations. Children move with their container. */
  readonly ids: readonly string[];
  readonly kinds: KindDirectory;
}

/** Aligns items with one side or the center of their bounding box. Locked items don't move but count toward the box. */
export const alignItems: Command<AlignArgs & { readonly side: Alignment }> = (design, { ids, side, kinds }) => {
  const items = outermostBoxes(design, ids, kinds);
  const bounds = boundingBoxOf(items.map(({ box }) => box));
  const shiftOf = ({ x, y, width, height }: Box): Position => {
    switch (side) {
      case "left":
        return { x: bounds.x - x, y: 0 };
      case "centre":
        return { x: bounds.x + bounds.width / 2 - x - width / 2, y: 0 };
      case "right":
        return { x: bounds.x + bounds.width - x - width, y: 0 };
      case "top":
        return { x: 0, y: bounds.y - y };
      case "middle":
        return { x: 0, y: bounds.y + bounds.height / 2 - y - height / 2 };
      case "bottom":
        return { x: 0, y: bounds.y + bounds.height - y - height };
    }
  };
  return moveNodes(design, { positions: shiftedPositions(design, items, ({ box }) => shiftOf(box)) });
};

/** Spaces items evenly. The first and last items don't move. */
export const distributeItems: Command<AlignArgs & { readonly axis: "x" | "y" }> = (design, { ids, axis, kinds }) => {
  const length = axis === "x" ? "width" : "height";
  const items = [...outermostBoxes(design, ids, kinds)].sort(
    (one, other) => one.box[axis] + one.box[length] / 2 - other.box[axis] - other.box[length] / 2,
  );
  const bounds = boundingBoxOf(items.map(({ box }) => box));
  const totalLength = sumBy(items, ({ box }) => box[length]);
  const gap = (bounds[length] - totalLength) / Math.max(1, items.length - 1);
  const offsets = new Map<string, number>();
  let at = bounds[axis];
  for (const { id, box } of items) {
    offsets.set(id, at - box[axis]);
    at += box[length] + gap;
  }
  const shift = ({ id }: Item): Position => {
    const delta = offsets.get(id) ?? 0;
    return axis === "x" ? { x: delta, y: 0 } : { x: 0, y: delta };
  };
  return moveNodes(design, { positions: shiftedPositions(design, items, shift) });
};

interface Item {
  readonly id: string;
  readonly box: Box;
}

function outermostBoxes(design: Design, ids: readonly string[], kinds: KindDirectory): readonly Item[] {
  const selected = new Set(ids);
  const boxes = itemBoxesOf(design, kinds.isContainer);
  return [...selected].flatMap((id) => {
    const box = boxes.get(id);
    const isInside = ancestorsOf(design, id).some((ancestor) => selected.has(ancestor));
    return box === undefined || isInside ? [] : [{ id, box }];
  });
}

function shiftedPositions(
  design: Design,
  items: readonly Item[],
  shiftOf: (item: Item) => Position,
): ReadonlyMap<string, Position> {
  const positions = new Map<string, Position>();
  for (const item of items) {
    const record = canvasItem(design, item.id);
    const delta = shiftOf(item);
    if (record?.position === undefined || record.locked === true || (delta.x === 0 && delta.y === 0)) continue;
    positions.set(item.id, roundPoint(translate(record.position, delta)));
  }
  return positions;
}
