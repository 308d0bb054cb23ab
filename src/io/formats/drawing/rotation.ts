import type { Position } from "#src/core/design/document.ts";
import { type Box, centerOf } from "#src/core/design/geometry/box.ts";
import { quarterTurnsOf, rotate } from "#src/core/design/geometry/turn-box.ts";
import type { Side } from "#src/core/design/style/style.ts";

// A design's shapes are upright, so a rotated one gets the nearest quarter turn. Angles are in degrees, clockwise.

/** A smaller tilt is invisible. */
const maxTilt = 3;

export function isTilted(degrees: number): boolean {
  return Math.abs(degrees - 90 * Math.round(degrees / 90)) > maxTilt;
}

/** Returns where a point of a box is after `turnBox`. */
export function turnPoint(point: Position, box: Box, degrees: number): Position {
  const turns = quarterTurnsOf(degrees);
  return turns === 0 ? point : rotate(point, centerOf(box), (turns * Math.PI) / 2);
}

/** Returns the side that a line pinned to this point leaves from. The center has none. */
export function sideAt(point: Position, box: Box): Side | undefined {
  const center = centerOf(box);
  const x = (point.x - center.x) / (box.width || 1);
  const y = (point.y - center.y) / (box.height || 1);
  if (Math.hypot(x, y) < 0.01) return undefined;
  // The margin keeps rounding errors from deciding a corner.
  if (Math.abs(x) >= Math.abs(y) - 1e-6) return x < 0 ? "left" : "right";
  return y < 0 ? "top" : "bottom";
}

/** Returns an angle from -179 to 180, or undefined for level text. */
export function toTextAngle(degrees: number): number | undefined {
  const angle = Math.round(degrees - 360 * Math.ceil((degrees - 180) / 360));
  return Math.abs(angle) <= maxTilt ? undefined : angle;
}
