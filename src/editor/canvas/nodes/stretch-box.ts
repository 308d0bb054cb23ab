import type { Position } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";

/** A selection never flips or collapses to a line. */
const minScale = 0.1;

/**
 * Moves one handle of a box by an offset, and keeps the opposite corner or side in place.
 * @param direction from the center to the handle, with -1, 0, or 1 on each axis
 */
export function stretchBox(box: Box, direction: Position, offset: Position, keepsRatio: boolean): Box {
  const scaleX = Math.max(minScale, 1 + (direction.x * offset.x) / Math.max(1, box.width));
  const scaleY = Math.max(minScale, 1 + (direction.y * offset.y) / Math.max(1, box.height));
  const uniform = Math.abs(scaleX - 1) > Math.abs(scaleY - 1) ? scaleX : scaleY;
  const width = box.width * (keepsRatio ? uniform : scaleX);
  const height = box.height * (keepsRatio ? uniform : scaleY);
  return {
    x: box.x + ((box.width - width) * (1 - direction.x)) / 2,
    y: box.y + ((box.height - height) * (1 - direction.y)) / 2,
    width,
    height,
  };
}
