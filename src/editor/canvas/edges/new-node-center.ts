import type { Position } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { centerOf, offsetBetween } from "#src/core/design/geometry/box.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { gridGap } from "#src/core/design/place-in-container.ts";

/** Offsets below this distance snap into alignment with the caller. */
const alignTolerance = 24;

/**
 * Returns the center of a node that's created by releasing a connection drag. The node keeps the standard gap from its
 * caller, so that the edge and its label are visible, and snaps into alignment if it's close.
 */
export function computeNewNodeCenter(caller: Box, released: Position): Position {
  const from = centerOf(caller);
  const offset = offsetBetween(from, released);
  const minOffset = {
    x: (caller.width + nodeSize.width) / 2 + gridGap.columns,
    y: (caller.height + nodeSize.height) / 2 + gridGap.rows,
  };
  const isInSameRow = Math.abs(offset.y) < minOffset.y;
  const isInOtherColumn = Math.abs(offset.x) > (caller.width + nodeSize.width) / 4;
  if (isInSameRow && isInOtherColumn) {
    return {
      x: from.x + withMinMagnitude(offset.x, minOffset.x),
      y: from.y + (Math.abs(offset.y) < alignTolerance ? 0 : offset.y),
    };
  }
  if (!isInOtherColumn)
    return {
      x: from.x + (Math.abs(offset.x) < alignTolerance ? 0 : offset.x),
      y: from.y + withMinMagnitude(offset.y, minOffset.y),
    };
  return released;
}

function withMinMagnitude(distance: number, minOffset: number): number {
  return Math.sign(distance || 1) * Math.max(minOffset, Math.abs(distance));
}
