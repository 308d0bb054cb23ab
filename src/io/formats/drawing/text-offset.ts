import type { Position } from "#src/core/design/document.ts";
import type { Box, Size } from "#src/core/design/geometry/box.ts";
import { expandBox } from "#src/core/design/geometry/box.ts";
import type { DrawnStyle } from "./drawn-style.ts";

/** The space that a design leaves between a shape's border and its text. */
export const textPadding = 2;

const fractions = { left: 0, top: 0, center: 0.5, middle: 0.5, right: 1, bottom: 1 } as const;

type Alignment = Pick<DrawnStyle, "align" | "verticalAlign">;

/** Returns the box of a text that's aligned in an area. */
export function alignIn(area: Box, { width, height }: Size, alignment: Alignment): Box {
  const { align = "center", verticalAlign = "middle" } = alignment;
  return {
    x: area.x + fractions[align] * (area.width - width),
    y: area.y + fractions[verticalAlign] * (area.height - height),
    width,
    height,
  };
}

/** Returns the `textOffset` that makes a design draw a shape's text at `letters`, or undefined if it needs none. */
export function textOffsetTo(letters: Box, box: Box, alignment: Alignment): Position | undefined {
  const aligned = alignIn(expandBox(box, -textPadding), letters, alignment);
  const x = Math.round(letters.x - aligned.x) || 0;
  const y = Math.round(letters.y - aligned.y) || 0;
  return x === 0 && y === 0 ? undefined : { x, y };
}
