import { kindDirectory as kinds } from "#library/catalog.ts";
import { adjustLine } from "#src/core/design/commands/adjust-line.ts";
import { reconnectEdge } from "#src/core/design/commands/rewire-commands.ts";
import type { Command } from "#src/core/design/document.ts";
import type { EdgeEnd } from "#src/core/design/geometry/edge-ports.ts";
import type { Side } from "#src/core/design/style/style.ts";

interface MoveEndArgs {
  readonly id: string;
  readonly end: EdgeEnd;
  readonly to: string;
  readonly side: Side | undefined;
}

/** Moves one end of a connection to a node, and pins it to a side or unpins it. */
export const moveConnectionEnd: Command<MoveEndArgs> = (design, { id, end, to, side }) => {
  const moved = reconnectEdge(design, { id, [end]: to, kinds });
  if (!moved.ok || moved.value.edges.get(id)?.[`${end}Side`] === side) return moved;
  // Pinned segments were placed for the old side.
  return adjustLine(moved.value, { id, changes: { [`${end}Side`]: side, route: undefined }, kinds });
};
