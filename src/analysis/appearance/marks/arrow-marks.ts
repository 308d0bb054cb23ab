import type { Annotation, Position } from "#src/core/design/document.ts";
import { centerOf, moveBox } from "#src/core/design/geometry/box.ts";
import type { ExactText } from "#src/core/design/geometry/exact-text.ts";
import { arrowLabel } from "#src/core/design/geometry/free-arrow.ts";
import type { Polyline } from "#src/core/design/geometry/polyline.ts";
import { isRightToLeft } from "#src/core/design/geometry/wrap-text.ts";
import { type LineAppearance, lineAppearance } from "../line-appearance.ts";
import { type DiagramPalette, resolveColor } from "../palette.ts";
import { lineMarks } from "./line-marks.ts";
import { type Mark, mark } from "./mark.ts";
import { exactTextMarks } from "./text-marks.ts";

export function arrowAppearance(arrow: Annotation): LineAppearance {
  return lineAppearance({ ...arrow, color: arrow.colour ?? "grey" }, "dotted", "normal");
}

/** Draws the label of an imported connection or arrow. */
export function exactLabelMarks(
  text: ExactText,
  center: Position,
  ink: string,
  background: string,
  palette: DiagramPalette,
): Mark[] {
  const area = moveBox(text.area, center);
  const letters = exactTextMarks({ ...text, area }, ink, palette);
  return background === "none"
    ? letters
    : [mark("rect", { ...area, fill: resolveColor(background, palette) }), ...letters];
}

/** Draws an arrow annotation. Its line has a gap for the label, which therefore works on any background. */
export function arrowMarks(arrow: Annotation, points: Polyline, palette: DiagramPalette, unitsPerPixel = 1): Mark[] {
  const line = arrowAppearance(arrow);
  const label = arrowLabel(arrow, points, unitsPerPixel);
  if (label === null) return lineMarks({ points }, line, palette, unitsPerPixel);
  const { box, lines, fontSize, lineHeight, exact } = label;
  const fill = resolveColor(arrow.textColor ?? (arrow.colour === undefined ? "ink" : line.ink), palette);
  const shaft = lineMarks({ points, gap: arrow.fillColor ? undefined : box }, line, palette, unitsPerPixel);
  if (exact) return [...shaft, ...exactLabelMarks(exact, centerOf(box), fill, arrow.fillColor ?? "none", palette)];
  const style = {
    fontSize,
    textAnchor: "middle",
    direction: isRightToLeft(lines.join()) ? "rtl" : undefined,
    fill,
  };
  const baseline = box.y + lineHeight / 2 + 0.364 * fontSize;
  return [
    ...shaft,
    ...lines.map((text, index) =>
      mark("text", { x: centerOf(box).x, y: baseline + index * lineHeight, ...style }, text),
    ),
  ];
}
