import { succeed } from "#src/core/util/result.ts";
import type { Command, Position } from "../document.ts";
import type { Size } from "../geometry/box.ts";
import { offsetBetween, translate } from "../geometry/box.ts";
import { withPlacements } from "../placements.ts";
import { canvasItems } from "../queries.ts";
import { moveNodes } from "./move-nodes.ts";

/**
 * Resizes a container, frame, or note. If `position` also changes, as when the user drags the top-left corner, the
 * contents keep their absolute positions.
 */
export const resizeContainer: Command<{ readonly id: string; readonly size: Size; readonly position?: Position }> = (
  design,
  { id, size, position },
) => {
  const resized = moveNodes(design, { positions: new Map(position && [[id, position]]), sizes: new Map([[id, size]]) });
  const before = design.nodes.get(id)?.position;
  if (!resized.ok || before === undefined || position === undefined) return resized;
  const shift = offsetBetween(position, before);
  const positions = new Map<string, Position>();
  for (const child of canvasItems(design))
    if (child.parent === id && child.position) positions.set(child.id, translate(child.position, shift));
  return succeed(withPlacements(resized.value, { positions }));
};
