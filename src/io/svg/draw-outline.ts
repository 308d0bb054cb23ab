import type { NodeDetailLevel } from "#src/analysis/appearance/card-layout.ts";
import { type OutlinedContainer, shapeMarks } from "#src/analysis/appearance/marks/box-marks.ts";
import {
  layoutOutlineNumbers,
  type OutlineNumbers,
  outlineMarks,
  outlineNumberMarks,
} from "#src/analysis/appearance/marks/outline-marks.ts";
import type { DiagramPalette } from "#src/analysis/appearance/palette.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { outlineOf } from "#src/core/design/style/shapes.ts";
import type { Logo } from "../logos/find-logo.ts";
import { type DrawnCard, drawBareLogo } from "./draw-tile.ts";
import { marksToSvg } from "./marks-to-svg.ts";

interface PlacedOutline extends DrawnCard {
  readonly box: Box;
  readonly level: NodeDetailLevel;
  /** Empty if the diagram shows no numbers for the component. */
  readonly rows: readonly unknown[];
}

/** Returns undefined for a card or an icon, which have their own rows of numbers. */
export function outlineNumbersOf({ node, card, box, level, rows }: PlacedOutline): OutlineNumbers | undefined {
  return outlineOf(node) && rows.length > 0 ? layoutOutlineNumbers(node, box, card, level) : undefined;
}

/** Draws a component as a plain shape, as `OutlineCard` does. */
export function drawOutline(placed: PlacedOutline, isOnPath: boolean, palette: DiagramPalette): string {
  const { node, card, box } = placed;
  const numbers = outlineNumbersOf(placed);
  return marksToSvg([
    ...outlineMarks(node, box, card, isOnPath, palette),
    ...(numbers ? outlineNumberMarks(numbers, card, palette) : []),
  ]);
}

export function drawOutlinedContainer(
  { shape, iconSize }: OutlinedContainer,
  box: Box,
  logo: Logo | null,
  palette: DiagramPalette,
): string {
  const icon = logo && iconSize ? drawBareLogo(box.x, box.y, iconSize, logo, palette) : "";
  return marksToSvg(shapeMarks(shape, box, palette)) + icon;
}
