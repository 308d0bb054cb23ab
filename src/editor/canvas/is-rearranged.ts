import type { Position } from "#src/core/design/document.ts";
import { type BoxesById, offsetBetween } from "#src/core/design/geometry/box.ts";

/** Boxes count as having moved as a group if their movements differ by at most this many canvas units. */
const tolerance = 1;

/** The diagram counts as rearranged if at least this fraction of boxes moved. A few can stay put by chance. */
const minMovedFraction = 0.75;

/**
 * Returns true if the diagram was rearranged, as by auto layout: nearly all boxes moved, and by different offsets. The
 * viewport then no longer shows the same items.
 */
export function isRearranged(before: BoxesById, after: BoxesById): boolean {
  if (before.size < 2 || before.size !== after.size) return false;
  let first: Position | null = null;
  let isUniformOffset = true;
  let moved = 0;
  for (const [id, box] of after) {
    const previous = before.get(id);
    // A card changes its size only when it expands or collapses, which moves the others aside.
    if (previous === undefined || previous.width !== box.width || previous.height !== box.height) return false;
    const offset = offsetBetween(previous, box);
    if (offset.x === 0 && offset.y === 0) continue;
    moved += 1;
    first ??= offset;
    if (Math.abs(offset.x - first.x) > tolerance || Math.abs(offset.y - first.y) > tolerance) isUniformOffset = false;
  }
  return !isUniformOffset && moved >= minMovedFraction * after.size;
}
