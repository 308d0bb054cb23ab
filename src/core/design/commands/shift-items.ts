import type { Command, Design, Position } from "../document.ts";
import { withFrameContents } from "../frame-contents.ts";
import { offsetBetween, translate, zeroPoint } from "../geometry/box.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { anchorChainOf, canvasItem, isLocked } from "../queries.ts";
import { moveNodes } from "./move-nodes.ts";
import { updateContainment } from "./update-containment.ts";

type Positions = ReadonlyMap<string, Position>;

interface ShiftItemsArgs {
  /** New positions, relative to each item's container before the move. */
  readonly positions: Positions;
  readonly kinds: KindDirectory;
}

/** Moves the unlocked items without a drag. They change containers as dropped items do, but notes stay pinned. */
export const shiftItems: Command<ShiftItemsArgs> = (design, args) => {
  const unlocked = new Map([...args.positions].filter(([id]) => !isLocked(design, id)));
  const positions = withFrameMoves(design, unlocked, args.kinds);
  const moved = moveNodes(design, { positions });
  if (!moved.ok) return moved;
  const ids = [...positions.keys()].filter((id) => design.annotations.get(id)?.pinnedTo === undefined);
  return updateContainment(moved.value, { ids, kinds: args.kinds });
};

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
