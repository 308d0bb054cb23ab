import type { Position } from "#src/core/design/document.ts";
import { type Box, centerOf, containsPoint, pointBox } from "#src/core/design/geometry/box.ts";
import { outlinePoint } from "#src/core/design/geometry/direct-line.ts";
import { directionOf } from "#src/core/design/geometry/polyline.ts";
import type { Shape, Side } from "#src/core/design/style/style.ts";

export type Axis = "x" | "y";

/** What one end of a line is attached to. */
export interface Terminal {
  /** Empty for a loose end. */
  readonly box: Box;
  readonly outline?: Shape | undefined;
  /** Without it, the end floats along the outline. */
  readonly fixed?: Position | undefined;
  /** The sides that a line can leave from, if not all. */
  readonly sides?: readonly Side[] | undefined;
}

export const across = (axis: Axis): Axis => (axis === "x" ? "y" : "x");

export const lowOf = (box: Box, axis: Axis): number => box[axis];

export const highOf = (box: Box, axis: Axis): number => box[axis] + (axis === "x" ? box.width : box.height);

/** Returns the area that a line can start in. */
export const reachOf = ({ box, fixed }: Terminal): Box => (fixed ? pointBox(fixed) : box);

export const originOf = (terminal: Terminal): Position => centerOf(reachOf(terminal));

/** Returns true if a point is in a box's column (x) or row (y). */
export function isInLane(box: Box, point: Position, axis: Axis, tolerance = 0): boolean {
  return point[axis] >= lowOf(box, axis) - tolerance && point[axis] <= highOf(box, axis) + tolerance;
}

/** Returns the middle of the gap between two boxes, or of their overlap. */
export function middleBetween(first: Box, second: Box, axis: Axis): number {
  const low = Math.max(lowOf(first, axis), lowOf(second, axis));
  const high = Math.min(highOf(first, axis), highOf(second, axis));
  return (low + high) / 2;
}

/**
 * Returns where a line to `next` meets the outline.
 * @param isSquare makes the line level or upright if it can be. Otherwise, it points at the center.
 */
export function pointToward({ box, outline, fixed }: Terminal, next: Position, isSquare = false): Position {
  if (fixed !== undefined) return fixed;
  const center = centerOf(box);
  const isAligned = (axis: Axis): boolean => isSquare && isInLane(box, next, axis) && !containsPoint(box, next);
  const from = { x: isAligned("x") ? next.x : center.x, y: isAligned("y") ? next.y : center.y };
  return outlinePoint(box, from, directionOf(from, next), outline);
}
