import type { Annotation } from "#src/core/design/document.ts";
import { type Box, centerOf, containsPoint } from "#src/core/design/geometry/box.ts";
import { roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import { arrowLabel } from "#src/core/design/geometry/free-arrow.ts";
import { fractionNear, lengthOf, type Polyline, pointAt, startOf } from "#src/core/design/geometry/polyline.ts";
import { isRightToLeft } from "#src/core/design/geometry/wrap-text.ts";
import { type LineAppearance, lineAppearance, shaftOf } from "../line-appearance.ts";
import { type DiagramPalette, resolveColor } from "../palette.ts";
import { lineMarks } from "./line-marks.ts";
import { type Mark, mark } from "./mark.ts";

export function arrowAppearance(arrow: Annotation): LineAppearance {
  return lineAppearance({ ...arrow, color: arrow.colour ?? "grey" }, "dotted", "normal");
}

/** Draws an arrow annotation. Its line has a gap for the label, which therefore works on any background. */
export function arrowMarks(arrow: Annotation, points: Polyline, palette: DiagramPalette, unitsPerPixel = 1): Mark[] {
  const line = arrowAppearance(arrow);
  const label = arrowLabel(arrow, points, unitsPerPixel);
  if (label === null) return lineMarks({ points }, line, palette, unitsPerPixel);
  const { box, lines, fontSize, lineHeight } = label;
  const shaft = shaftOf(points, line);
  const path = pathUpTo(shaft, box) + pathUpTo(shaft.toReversed(), box);
  const style = {
    fontSize,
    textAnchor: "middle",
    direction: isRightToLeft(lines.join()) ? "rtl" : undefined,
    fill: resolveColor(arrow.textColor ?? (arrow.colour === undefined ? "ink" : line.ink), palette),
  };
  const baseline = box.y + lineHeight / 2 + 0.364 * fontSize;
  return [
    ...lineMarks({ points }, line, palette, unitsPerPixel, path),
    ...lines.map((text, index) =>
      mark("text", { x: centerOf(box).x, y: baseline + index * lineHeight, ...style }, text),
    ),
  ];
}

/** Returns the path from the start of a line to a box whose center is on it. */
function pathUpTo(points: Polyline, box: Box): string {
  const total = lengthOf(points);
  let length = total * fractionNear(points, centerOf(box));
  while (length > 0 && containsPoint(box, pointAt(points, length / total))) length -= 4;
  return length > 0 ? roundedPath(startOf(points, length)) : "";
}
