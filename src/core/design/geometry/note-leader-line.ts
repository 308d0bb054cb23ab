import type { Annotation } from "../document.ts";
import type { Box, LineSegment } from "./box.ts";

/** Preferred distance from a corner to the leader line. */
const inset = 22;

/** A piece of an imported drawing, such as a caption, is pinned only so that it moves with its component. */
export function hasLeaderLine(annotation: Annotation): annotation is Annotation & { readonly pinnedTo: string } {
  return annotation.pinnedTo !== undefined && annotation.zIndex === undefined;
}

/** Returns the leader line between the borders of a pinned note and its node, or null if they overlap. */
export function noteLeaderLine(note: Box, node: Box): LineSegment | null {
  const horizontal = leaderSpan(note.x, note.width, node.x, node.width);
  const vertical = leaderSpan(note.y, note.height, node.y, node.height);
  if (horizontal.isShared && vertical.isShared) return null;
  return [
    { x: horizontal.from, y: vertical.from },
    { x: horizontal.to, y: vertical.to },
  ];
}

/**
 * Returns the leader line's start and end on one axis: a shared coordinate if the boxes overlap on that axis, or else
 * their facing sides.
 */
function leaderSpan(start: number, length: number, otherStart: number, otherLength: number) {
  const [low, high] = [Math.max(start, otherStart), Math.min(start + length, otherStart + otherLength)];
  if (low < high) {
    const at = Math.min(low + inset, (low + high) / 2);
    return { isShared: true, from: at, to: at };
  }
  const isBefore = start < otherStart;
  return {
    isShared: false,
    from: isBefore ? start + length : start,
    to: isBefore ? otherStart : otherStart + otherLength,
  };
}
