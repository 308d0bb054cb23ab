import { kindDirectory as kinds } from "#library/catalog.ts";
import { cardHeightFor } from "#src/analysis/appearance/card-content.ts";
import { fitsShapeText } from "#src/analysis/appearance/marks/box-marks.ts";
import {
  type CommandResult,
  mapRecords,
  nonBlank,
  rejectUnknownId,
  withField,
} from "#src/core/design/commands/command-result.ts";
import { setNodeField, updateRecord } from "#src/core/design/commands/edit-record.ts";
import { resizeContainer } from "#src/core/design/commands/resize-container.ts";
import { growAncestors, resizeAndAdopt } from "#src/core/design/commands/update-containment.ts";
import type { Annotation, Command, Design, DesignNode, Position } from "#src/core/design/document.ts";
import { type Box, type Size, translate } from "#src/core/design/geometry/box.ts";
import { descriptionHeightAt } from "#src/core/design/geometry/icon-box.ts";
import { iconCardSize, nodeSize } from "#src/core/design/node-sizes.ts";
import { canvasItem } from "#src/core/design/queries.ts";
import { isShape } from "#src/core/design/style/shapes.ts";
import { lastInteger } from "#src/core/util/numbers.ts";
import { succeed } from "#src/core/util/result.ts";
import { sameJson } from "#src/core/util/same-json.ts";

/** An outline or an imported icon has no card around it, so its text needs no space in its box. */
function hasExactBox(item: DesignNode | Annotation): boolean {
  return "outline" in item || item.nameSide !== undefined;
}

/** A card's minimum leaves space for its metrics. */
export function minSizeOf(item: DesignNode | Annotation): Size {
  if (hasExactBox(item) || item.fontSize !== undefined) return { width: 4, height: 4 };
  if (item.shape !== undefined) return { width: 24, height: 24 };
  return "type" in item ? { width: 48, height: 20 } : { width: 120, height: nodeSize.height };
}

/** Returns the size of a card that the user hasn't resized. `resizeItem` adds the height of a plain card's description. */
export function defaultCardSize({ cardStyle, description }: DesignNode): Size {
  if (cardStyle !== "icon") return nodeSize;
  const { width, height } = iconCardSize;
  return { width, height: height + descriptionHeightAt(description, width) };
}

/** Returns false for a line, whose points give its size, and for a collapsed group. */
export function hasOwnSize(item: DesignNode | Annotation | undefined): boolean {
  if (item === undefined) return false;
  return "type" in item ? item.type !== "arrow" && item.type !== "freehand" : item.collapsed !== true;
}

/** Increases a size to the item's minimum, and to the height that a card's description needs. */
export function fittedSizeOf(item: DesignNode | Annotation, size: Size): Size {
  const min = minSizeOf(item);
  const width = Math.max(min.width, size.width);
  const isCard = "kind" in item && !kinds.isContainer(item.kind) && !isShape(item) && !hasExactBox(item);
  return { width, height: Math.max(min.height, size.height, isCard ? cardHeightFor(item.description, width) : 0) };
}

/** Moves a note that's pinned below or to the right of a card by as much as the card grows. */
export function keepNoteDistance({ x, y }: Position, before: Size, after: Size): Position {
  return {
    x: x < before.width ? x : x + after.width - before.width,
    y: y < before.height ? y : y + after.height - before.height,
  };
}

interface ResizeItemArgs {
  readonly id: string;
  readonly size: Size;
  /** If absent, a component or shape keeps its center, so that its connections stay straight. */
  readonly position?: Position;
}

/** Resizes any item, to no less than its minimum and its description need. A component's containers grow around it. */
export const resizeItem: Command<ResizeItemArgs> = (design, args) => {
  const { id } = args;
  const item = canvasItem(design, id);
  if (item === undefined) return rejectUnknownId("nodes", id);
  const size = fittedSizeOf(item, args.size);
  if ("type" in item) return resizeContainer(design, { ...args, size });
  if (kinds.isContainer(item.kind)) return resizeAndAdopt(design, { ...args, size, kinds });

  const before = item.size ?? nodeSize;
  const growth = { x: size.width - before.width, y: size.height - before.height };
  const position = args.position ?? (item.position && translate(item.position, { x: -growth.x / 2, y: -growth.y / 2 }));
  const annotations = mapRecords(design.annotations, (note) => {
    if (note.pinnedTo !== id || note.position === undefined) return note;
    return { ...note, position: keepNoteDistance(note.position, before, size) };
  });
  const resized = updateRecord({ ...design, annotations }, "nodes", id, (node) =>
    withField(withField(node, "position", position), "size", sameJson(size, nodeSize) ? undefined : size),
  );
  return resized.ok ? succeed(growAncestors(resized.value, [id], kinds)) : resized;
};

/** Both sides grow by multiples of this, so a circle stays round and on the grid. */
const growthStep = 16;
const maxGrownWidth = 2000;

export function growShape(design: Design, node: DesignNode): CommandResult {
  const { width, height } = node.size ?? nodeSize;
  const boxAt = (steps: number): Box => ({
    x: 0,
    y: 0,
    width: width + steps * growthStep,
    height: height + steps * growthStep,
  });
  const isTooSmall = (steps: number): boolean =>
    boxAt(steps).width < maxGrownWidth && !fitsShapeText(node, boxAt(steps));
  if (node.fontSize !== undefined || !isTooSmall(0)) return succeed(design);
  return resizeItem(design, { id: node.id, size: boxAt(lastInteger(0, maxGrownWidth, isTooSmall) + 1) });
}

/** Sets a description. The card grows to fit it, and shrinks again unless the user chose its height. */
export const setDescription: Command<{ readonly id: string; readonly text: string }> = (design, { id, text }) => {
  const node = design.nodes.get(id);
  const described = setNodeField(design, id, "description", nonBlank(text));
  if (!described.ok || node === undefined) return described;
  if (isShape(node) || node.outline !== undefined) return growShape(described.value, { ...node, description: text });
  if (hasExactBox(node)) return described;
  const { width, height } = node.size ?? nodeSize;
  if (node.cardStyle === "icon") {
    const growth = descriptionHeightAt(nonBlank(text), width) - descriptionHeightAt(node.description, width);
    return resizeItem(described.value, { id, size: { width, height: height + growth } });
  }
  const isFitted = height === cardHeightFor(node.description, width);
  return resizeItem(described.value, { id, size: { width, height: isFitted ? 0 : height } });
};
