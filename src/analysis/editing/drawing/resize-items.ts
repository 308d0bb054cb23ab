import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { withLiveTables } from "#src/analysis/appearance/live-tables.ts";
import { mapRecords } from "#src/core/design/commands/command-result.ts";
import { moveNodes } from "#src/core/design/commands/move-nodes.ts";
import { growAncestors } from "#src/core/design/commands/update-containment.ts";
import type { Annotation, Command, Design, DesignNode, Position } from "#src/core/design/document.ts";
import { itemBoxesOf } from "#src/core/design/frame-contents.ts";
import { annotationTextWidth } from "#src/core/design/geometry/annotation-text.ts";
import {
  type Box,
  type BoxesById,
  bottomOf,
  boxAround,
  centerOf,
  offsetBetween,
  rightOf,
  roundPoint,
  type Size,
  translate,
  zeroPoint,
} from "#src/core/design/geometry/box.ts";
import { containerPadding } from "#src/core/design/node-sizes.ts";
import { absolutePosition, anchorIdOf, canvasItem, canvasItems, isLocked } from "#src/core/design/queries.ts";
import { lookUpAll, maxOf } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import { fittedSizeOf, hasOwnSize, keepNoteDistance, minSizeOf } from "./resize-item.ts";

type Item = DesignNode | Annotation;

/** A live table's size depends on its current text, which the design doesn't store. */
export function shownBoxesOf(design: Design): BoxesById {
  return itemBoxesOf(withLiveTables(design, catalog), kinds.isContainer);
}

/** An image keeps its aspect ratio. A card that only has one as its logo doesn't. */
function isImage(item: Item): boolean {
  return item.image !== undefined && ("type" in item || item.cardStyle === "icon");
}

/**
 * Returns the absolute boxes of items after their common bounds change from one box to another. Centers scale exactly,
 * even where a size has reached its minimum, so that aligned items stay aligned.
 */
export function scaleItems(design: Design, ids: readonly string[], from: Box, to: Box): BoxesById {
  const scale = { x: to.width / Math.max(1, from.width), y: to.height / Math.max(1, from.height) };
  return mapBoxes(design, ids, (item, box, limit) => {
    const center = translate(to, scalePoint(offsetBetween(from, centerOf(box)), scale));
    const uniform = Math.min(scale.x, scale.y);
    const { x, y } = isImage(item) ? { x: uniform, y: uniform } : scale;
    return boxAround(roundPoint(center), limit({ width: box.width * x, height: box.height * y }));
  });
}

/** Returns the absolute boxes of items that each grow by the same amount. As in `resizeItem`, a card keeps its center. */
export function growItems(design: Design, ids: readonly string[], growth: Position): BoxesById {
  const resizable = ids.filter((id) => hasOwnSize(canvasItem(design, id)));
  return mapBoxes(design, resizable, (item, box, limit) => {
    const sum = growth.x + growth.y;
    const { x, y } = isImage(item) ? { x: sum, y: (sum * box.height) / box.width } : growth;
    const size = limit({ width: box.width + x, height: box.height + y });
    return "type" in item || kinds.isContainer(item.kind) ? { ...box, ...size } : boxAround(centerOf(box), size);
  });
}

/** `limit` returns the nearest size that the item can have. */
type BoxChange = (item: Item, box: Box, limit: (size: Size) => Size) => Box;

function mapBoxes(design: Design, ids: readonly string[], change: BoxChange): BoxesById {
  const boxes = shownBoxesOf(design);
  const changing = new Set(ids.filter((id) => !isLocked(design, id)));
  const others = canvasItems(design).filter(({ id }) => !changing.has(id));

  function limitSize(item: Item, box: Box, size: Size): Size {
    if ("kind" in item && item.collapsed === true) return box;
    if (!hasOwnSize(item)) return size;
    const rounded = { width: Math.max(1, Math.round(size.width)), height: Math.max(1, Math.round(size.height)) };
    const min = minSizeOf(item);
    // An imported item can be below the minimum, and would jump to it.
    const fitted = box.width < min.width || box.height < min.height ? rounded : fittedSizeOf(item, rounded);
    // The members that aren't resized keep their position in the container.
    const memberIds = others.flatMap(({ id, parent }) => (parent === item.id ? id : []));
    const members = lookUpAll(boxes, memberIds);
    const neededWidth = maxOf(members, (member) => rightOf(member) - box.x + containerPadding.side);
    const neededHeight = maxOf(members, (member) => bottomOf(member) - box.y + containerPadding.bottom);
    const textWidth = "type" in item ? annotationTextWidth(item, fitted.width) : 0;
    return {
      width: Math.max(fitted.width, Math.min(box.width, Math.max(neededWidth, textWidth))),
      height: Math.max(fitted.height, Math.min(box.height, neededHeight)),
    };
  }

  const changed = new Map<string, Box>();
  for (const id of changing) {
    const item = canvasItem(withLiveTables(design, catalog), id);
    const box = boxes.get(id);
    if (item === undefined || box === undefined) continue;
    const limit = (size: Size): Size => limitSize(item, box, size);
    changed.set(id, change(item, box, limit));
  }
  return changed;
}

/**
 * Gives items the absolute boxes from `scaleItems` or `growItems`. No item changes its container, which grows instead,
 * and locked items stay where they are.
 */
export const resizeItems: Command<BoxesById> = (design, boxes) => {
  const before = shownBoxesOf(design);
  const positions = new Map<string, Position>();
  const sizes = new Map<string, Size>();

  /** Returns the absolute position that an item ends up at. An arrow's position isn't the corner of its box. */
  function originOf(id: string | undefined): Position {
    const item = canvasItem(design, id ?? "");
    if (item === undefined) return zeroPoint;
    const origin = absolutePosition(design, item.id) ?? zeroPoint;
    const oldBox = before.get(item.id);
    const box = boxes.get(item.id);
    if (oldBox && box) return translate(box, scalePoint(offsetBetween(oldBox, origin), scaleBetween(oldBox, box)));
    if (item.locked === true) return origin;
    return translate(originOf(anchorIdOf(item)), followedPosition(item));
  }

  function followedPosition(item: Item): Position {
    const pinnedTo = "type" in item ? (item.pinnedTo ?? "") : "";
    const oldCard = before.get(pinnedTo);
    const card = boxes.get(pinnedTo);
    const position = item.position ?? zeroPoint;
    return oldCard && card ? keepNoteDistance(position, oldCard, card) : position;
  }

  for (const item of canvasItems(design)) {
    const anchorId = anchorIdOf(item);
    const box = boxes.get(item.id);
    const isAffected = box !== undefined || item.locked === true || boxes.has(anchorId ?? "");
    if (!isAffected || !before.has(item.id)) continue;
    positions.set(item.id, offsetBetween(originOf(anchorId), originOf(item.id)));
    if (box !== undefined && hasOwnSize(item)) sizes.set(item.id, { width: box.width, height: box.height });
  }
  const annotations = mapRecords(design.annotations, (item) => {
    const oldBox = before.get(item.id);
    const box = boxes.get(item.id);
    return oldBox && box ? scaleLine(item, scaleBetween(oldBox, box)) : item;
  });
  const moved = moveNodes({ ...design, annotations }, { positions, sizes });
  return moved.ok ? succeed(growAncestors(moved.value, [...positions.keys()], kinds)) : moved;
};

function scaleBetween(from: Size, to: Size): Position {
  return { x: from.width > 0 ? to.width / from.width : 1, y: from.height > 0 ? to.height / from.height : 1 };
}

function scalePoint({ x, y }: Position, scale: Position): Position {
  return { x: x * scale.x, y: y * scale.y };
}

/** Scales the points of a stroke, or the free ends of an arrow. */
function scaleLine(item: Annotation, scale: Position): Annotation {
  const { points, ends } = item;
  if (ends !== undefined)
    return { ...item, ends: ends.map((end) => ("at" in end ? end : roundPoint(scalePoint(end, scale)))) };
  if (points === undefined) return item;
  const scaled = points.map((value, index) => value * (index % 2 === 0 ? scale.x : scale.y));
  return { ...item, points: scaled.map((value) => Math.round(10 * value) / 10) };
}
