import type { Box } from "#src/core/design/geometry/box.ts";
import { svgRect } from "./svg-text.ts";

/** Draws the highlight around a node. */
export function drawHighlight(
  { x, y, width, height }: Box,
  { wash, ink }: { readonly wash: string; readonly ink: string },
): string {
  return svgRect(
    { x: x - 5.5, y: y - 5.5, width: width + 11, height: height + 11 },
    15,
    `fill="${wash}" stroke="${ink}"`,
  );
}
