import { type EdgeAppearance, edgeWidths } from "#src/core/appearance/edge-appearance.ts";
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
import type { DiagramPalette } from "./palette.ts";
import { num } from "./svg-text.ts";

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
export function drawEdge(
  points: readonly Position[],
  style: Pick<EdgeAppearance, "strokeStyle" | "state">,
  palette: DiagramPalette,
): string {
  const { strokeStyle, state } = style;
  const width = edgeWidths[state];
  const ink = state === "over" ? palette.over : state === "journey" ? palette.brand : palette.connection;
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
