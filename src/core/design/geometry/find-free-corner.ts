import { ascending, maxOf } from "#src/core/util/collections.ts";
import type { Position } from "../document.ts";
import { type Box, bottomOf, type Size } from "./box.ts";
import { BoxIndex } from "./box-index.ts";

/** The space to keep around the box, in canvas units. */
const clearance = 20;
/** The number of positions to try along each side. */
const stopCount = 24;

/**
 * Returns the top left of a free space in `bounds`, as near to a corner as possible. If there's none,
 * returns a position below everything.
 */
export function findFreeCorner(bounds: Box, size: Size, obstacles: readonly Box[]): Position {
  const occupied = new BoxIndex(obstacles);
  const spareWidth = Math.max(0, bounds.width - size.width);
  const spareHeight = Math.max(0, bounds.height - size.height);
  const stops = Array.from({ length: stopCount + 1 }, (_, index) => index / stopCount);
  const toCorner = (fraction: number): number => Math.min(fraction, 1 - fraction);
  const free = stops
    .flatMap((across) => stops.map((down) => ({ across, down })))
    .sort(ascending(({ across, down }) => toCorner(across) + toCorner(down)))
    .map(({ across, down }) => ({ x: bounds.x + across * spareWidth, y: bounds.y + down * spareHeight }))
    .find(({ x, y }) =>
      occupied.isFree({
        left: x - clearance,
        top: y - clearance,
        right: x + size.width + clearance,
        bottom: y + size.height + clearance,
      }),
    );
  return free ?? { x: bounds.x, y: maxOf(obstacles, bottomOf, bottomOf(bounds)) + clearance };
}
