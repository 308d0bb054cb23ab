import type { Position } from "../document.ts";
import { type Box, boxAround, centerOf } from "./box.ts";

/** Returns 0 to 3. */
export function quarterTurnsOf(degrees: number): number {
  return ((Math.round(degrees / 90) % 4) + 4) % 4;
}

/** Returns the area that a box covers after the nearest quarter turn around its center. */
export function turnBox(box: Box, degrees: number): Box {
  const isSideways = quarterTurnsOf(degrees) % 2 === 1;
  return isSideways ? boxAround(centerOf(box), { width: box.height, height: box.width }) : box;
}

export function rotate({ x, y }: Position, center: Position, radians: number): Position {
  const dx = x - center.x;
  const dy = y - center.y;
  const cos = Math.cos(radians);
  const sin = Math.sin(radians);
  return { x: center.x + dx * cos - dy * sin, y: center.y + dx * sin + dy * cos };
}
