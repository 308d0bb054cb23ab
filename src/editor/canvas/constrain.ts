import type { Position } from "#src/core/design/document.ts";
import { distanceBetween, offsetBetween, translate } from "#src/core/design/geometry/box.ts";

const angleStep = Math.PI / 12;

/** Rotates `to` around `from` to the nearest multiple of 15 degrees. */
export function constrainAngle(from: Position, to: Position): Position {
  const { x, y } = offsetBetween(from, to);
  const angle = Math.round(Math.atan2(y, x) / angleStep) * angleStep;
  const length = distanceBetween(from, to);
  return translate(from, { x: length * Math.cos(angle), y: length * Math.sin(angle) });
}

/** Moves `to` outward until it's the opposite corner of a square. */
export function constrainSquare(from: Position, to: Position): Position {
  const { x, y } = offsetBetween(from, to);
  const side = Math.max(Math.abs(x), Math.abs(y));
  return translate(from, { x: x < 0 ? -side : side, y: y < 0 ? -side : side });
}
