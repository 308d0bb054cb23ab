import { attachedItemId } from "../annotations.ts";
import type { Annotation, Position } from "../document.ts";
import type { Box, LineSegment } from "./box.ts";
import { centerOf, pointBox, translate } from "./box.ts";

/** Gap between an arrow tip and its target, in canvas units. */
const tipGap = 6;

/**
 * Computes an arrow annotation's line between the borders of its attached items. `origin` is the arrow's position.
 * Returns null if an attached item has no position.
 */
export function arrowSegment(
  { ends = [] }: Annotation,
  origin: Position,
  boxOf: (id: string) => Box | undefined,
): LineSegment | null {
  const boxes = ends.map((end): Box | undefined => {
    const attachedId = attachedItemId(end);
    if (attachedId !== undefined) return boxOf(attachedId);
    return "x" in end ? pointBox(translate(origin, end)) : undefined;
  });
  const [first, last] = boxes;
  if (first === undefined || last === undefined) return null;
  const [from, to] = [centerOf(first), centerOf(last)];
  return [borderPoint(first, from, to), borderPoint(last, to, from)];
}

/** Returns the point where a ray from the center of a box exits the box and its gap. */
function borderPoint({ width, height }: Box, from: Position, to: Position): Position {
  if (width === 0 && height === 0) return from;
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const fraction = Math.min(
    dx === 0 ? Number.POSITIVE_INFINITY : (width / 2 + tipGap) / Math.abs(dx),
    dy === 0 ? Number.POSITIVE_INFINITY : (height / 2 + tipGap) / Math.abs(dy),
  );
  // If the boxes overlap, there is no space for a line between them, so connect their centers.
  return fraction >= 0.5 ? from : { x: from.x + dx * fraction, y: from.y + dy * fraction };
}
