import { ascending, sumBy } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import type { Command, Design, Position } from "../document.ts";
import { itemBoxesOf, itemsInFrame, withFrameContents } from "../frame-contents.ts";
import { type Box, offsetBetween, translate, zeroPoint } from "../geometry/box.ts";
import { type Axis, lengthKeys } from "../geometry/box-sides.ts";
import { boundingBoxOf } from "../geometry/scene.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { anchorChainOf, canvasItem, isLocked } from "../queries.ts";
import { shiftItems } from "./shift-items.ts";

type Positions = ReadonlyMap<string, Position>;

export type Alignment = "left" | "centre" | "right" | "top" | "middle" | "bottom";

const alignmentLines: Readonly<Record<Alignment, readonly [axis: Axis, fraction: number]>> = {
  left: ["x", 0],
  centre: ["x", 0.5],
  right: ["x", 1],
  top: ["y", 0],
  middle: ["y", 0.5],
  bottom: ["y", 1],
};

function lineAt(box: Box, axis: Axis, fraction: number): number {
  return box[axis] + box[lengthKeys[axis]] * fraction;
}

interface AlignArgs {
  /** IDs of nodes, containers, and annotations. Children move with their container. */
  readonly ids: readonly string[];
  readonly kinds: KindDirectory;
}

/** Aligns items with one side or the center of their bounding box. Locked items don't move but count toward the box. */
export const alignItems: Command<AlignArgs & { readonly side: Alignment }> = (design, { ids, side, kinds }) => {
  const items = outermostBoxes(design, ids, kinds);
  const bounds = boundingBoxOf(items.map(({ box }) => box));
  const [axis, fraction] = alignmentLines[side];
  // Positions round halves up. Rounding them down here makes a second run find the same line.
  const line = Math.ceil(lineAt(bounds, axis, fraction) - 0.5);
  const positions = shiftedPositions(design, items, axis, (box) => line - lineAt(box, axis, fraction));
  return shiftItems(design, { positions: withFrameMoves(design, positions, kinds), kinds });
};

/** Gives items equal gaps, or spaces their centers evenly if they must overlap. The first and last items don't move. */
export const distributeItems: Command<AlignArgs & { readonly axis: Axis }> = (design, { ids, axis, kinds }) => {
  const items = outermostBoxes(design, ids, kinds).toSorted(ascending(({ box }) => lineAt(box, axis, 0.5)));
  const first = items.at(0)?.box;
  const last = items.at(-1)?.box;
  if (first === undefined || last === undefined) return succeed(design);
  const inner = items.slice(1, -1);
  const space = last[axis] - lineAt(first, axis, 1) - sumBy(inner, ({ box }) => box[lengthKeys[axis]]);
  const span = lineAt(last, axis, 0.5) - lineAt(first, axis, 0.5);
  const positions = shiftedPositions(design, inner, axis, (box, index) => {
    const fraction = (index + 1) / (inner.length + 1);
    if (space < 0) return lineAt(first, axis, 0.5) + span * fraction - lineAt(box, axis, 0.5);
    const filled = sumBy(items.slice(0, index + 1), (item) => item.box[lengthKeys[axis]]);
    return first[axis] + filled + space * fraction - box[axis];
  });
  return shiftItems(design, { positions: withFrameMoves(design, positions, kinds), kinds });
};

interface Item {
  readonly id: string;
  readonly box: Box;
}

/** Omits the items that follow another one: children, the contents of frames, pinned notes, and attached arrows. */
function outermostBoxes(design: Design, ids: readonly string[], kinds: KindDirectory): readonly Item[] {
  const selected = new Set(ids);
  const boxes = itemBoxesOf(design, kinds.isContainer);
  const framed = new Set(ids.flatMap((id) => itemsInFrame(design, boxes, id)));
  return [...selected].flatMap((id) => {
    const box = boxes.get(id);
    const isInside = framed.has(id) || anchorChainOf(design, id).some((ancestor) => selected.has(ancestor));
    const isAttached = design.annotations.get(id)?.ends?.some((end) => "at" in end);
    return box === undefined || isInside || isAttached ? [] : [{ id, box }];
  });
}

function shiftedPositions(
  design: Design,
  items: readonly Item[],
  axis: Axis,
  shiftOf: (box: Box, index: number) => number,
): Positions {
  const positions = new Map<string, Position>();
  for (const [index, { id, box }] of items.entries()) {
    const position = canvasItem(design, id)?.position;
    const shift = Math.round(shiftOf(box, index));
    if (position === undefined || shift === 0 || isLocked(design, id)) continue;
    positions.set(id, { ...position, [axis]: position[axis] + shift });
  }
  return positions;
}

/** Adds a move for each unlocked item in a frame that moves, unless the item or its container moves already. */
function withFrameMoves(design: Design, moves: Positions, kinds: KindDirectory): Positions {
  const offsets = new Map<string, Position>();
  for (const [id, to] of moves) {
    const offset = offsetBetween(canvasItem(design, id)?.position ?? zeroPoint, to);
    for (const item of withFrameContents(design, [id], kinds.isContainer))
      if (!isLocked(design, item)) offsets.set(item, offset);
  }
  const positions = new Map(moves);
  for (const [id, offset] of offsets) {
    if (moves.has(id) || anchorChainOf(design, id).some((anchor) => offsets.has(anchor))) continue;
    positions.set(id, translate(canvasItem(design, id)?.position ?? zeroPoint, offset));
  }
  return positions;
}
