import type { Command, Position } from "../document.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { isLocked } from "../queries.ts";
import { moveNodes } from "./move-nodes.ts";
import { assignContainers } from "./update-containment.ts";

interface ShiftItemsArgs {
  /** New positions, relative to each item's container before the move. */
  readonly positions: ReadonlyMap<string, Position>;
  readonly kinds: KindDirectory;
}

/**
 * Moves the unlocked items without a drag, and notes stay pinned. The user doesn't aim such a move, so a container takes
 * in nothing that it passes, and none grows.
 */
export const shiftItems: Command<ShiftItemsArgs> = (design, args) => {
  const positions = new Map([...args.positions].filter(([id]) => !isLocked(design, id)));
  const moved = moveNodes(design, { positions });
  if (!moved.ok) return moved;
  const ids = [...positions.keys()].filter((id) => design.annotations.get(id)?.pinnedTo === undefined);
  return assignContainers(moved.value, { ids, kinds: args.kinds });
};
