import type { Position } from "#src/core/design/document.ts";
import {
  type ArrowTip,
  type HeadShape,
  headLength,
  headPaths,
  shortenEnd,
  tipOf,
} from "#src/core/design/geometry/arrow-heads.ts";
import { roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import { type LabelShape, labelFont } from "#src/core/design/geometry/label-shapes.ts";
import type { LabelPlacement } from "#src/core/design/geometry/place-labels.ts";
import { type EdgeAppearance, edgeWidths } from "#src/core/metrics/appearance/edge-appearance.ts";
import type { DiagramPalette } from "./palette.ts";
import { escapeXml, num, svgText } from "./svg-text.ts";

/** These patterns match `edge.module.css`. */
export const dashes = {
  solid: "",
  double: "",
  dashed: ' stroke-dasharray="4 5"',
  dotted: ' stroke-dasharray="2 4"',
  down: ' stroke-dasharray="1 5"',
  beads: ' stroke-dasharray="0 17" stroke-dashoffset="-11"',
} as const;

/** Draws a connection and its arrowhead as on the canvas. No mode or state relies on color alone. */
export function drawEdge(points: readonly Position[], style: EdgeAppearance, palette: DiagramPalette): string {
  const { strokeStyle, state } = style;
  const width = edgeWidths[state];
  const ink = state === "over" ? palette.over : state === "journey" ? palette.load : palette.connection;
  const path = roundedPath(shortenEnd(points, headLength(width) - 1));
  const stroke = (color: string, strokeWidth: number, attributes: string): string =>
    `<path d="${path}" fill="none" stroke="${color}" stroke-width="${num(strokeWidth)}"${attributes}/>`;
  const rounded = ' stroke-linecap="round"';
  const tip = tipOf(points);
  return [
    state === "over" || state === "journey" ? stroke(ink, 9, ' opacity="0.11"') : "",
    strokeStyle === "double" && state !== "down"
      ? `<g>${stroke(ink, width + 3.25, "")}${stroke(palette.canvas, 2.3, "")}</g>`
      : stroke(ink, width, rounded + dashes[state === "down" ? "down" : strokeStyle]),
    state === "over" ? stroke(ink, 7, rounded + dashes.beads) : "",
    tip === null ? "" : drawArrowhead(tip, strokeStyle === "dotted" ? "open" : "filled", headLength(width), ink),
  ].join("");
}

export function drawArrowhead({ x, y, degrees }: ArrowTip, shape: HeadShape, length: number, ink: string): string {
  const transform = `transform="translate(${num(x)} ${num(y)}) rotate(${num(degrees)}) scale(${num(length)})"`;
  return shape === "filled"
    ? `<path d="${headPaths.filled}" ${transform} fill="${ink}"/>`
    : `<path d="${headPaths.open}" ${transform} fill="none" stroke="${ink}" stroke-width="0.18" stroke-linecap="round" stroke-linejoin="round"/>`;
}

/** Draws a connection's label as a chip. A truncated label gets its full text as a tooltip. */
export function drawEdgeLabel(
  label: string,
  { center, shape: { width, height, lines } }: LabelPlacement<LabelShape>,
  palette: DiagramPalette,
): string {
  const { size, lineHeight, paddingY } = labelFont;
  const top = center.y - height / 2;
  const isTruncated = lines.at(-1)?.endsWith("…") === true && !label.endsWith("…");
  const baseline = top + paddingY + size - 0.25;
  return [
    isTruncated ? `<g><title>${escapeXml(label)}</title>` : "<g>",
    `<rect x="${num(center.x - width / 2)}" y="${num(top)}" width="${num(width)}" height="${num(height)}" rx="11" fill="${palette.panel}" stroke="${palette.line}"/>`,
    ...lines.map((line, index) =>
      svgText(center.x, baseline + index * lineHeight, line, { size, ink: palette.ink, align: "middle" }),
    ),
    "</g>",
  ].join("");
}
