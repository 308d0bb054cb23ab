import { type EdgeAppearance, edgeWidths } from "#src/core/appearance/edge-appearance.ts";
import type { DiagramPalette } from "#src/core/appearance/palette.ts";
import type { Position } from "#src/core/design/document.ts";
import {
  type ArrowTip,
  arrowScalesAt,
  arrowSize,
  type HeadShape,
  headLength,
  headPaths,
  tipOf,
} from "#src/core/design/geometry/arrow-heads.ts";
import { type EdgeRoute, linePath, roundedPath } from "#src/core/design/geometry/edge-routing.ts";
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
  style: Pick<EdgeAppearance, "strokeStyle" | "state"> & Partial<Pick<EdgeRoute, "sharedEnd" | "branch">>,
  palette: DiagramPalette,
  unitsPerPixel = 1,
): string {
  const { strokeStyle, state, sharedEnd, branch = points } = style;
  const scales = arrowScalesAt(unitsPerPixel);
  const width = edgeWidths[state] + arrowSize.line * (scales.line - 1);
  const pattern = dashes[state === "down" ? "down" : strokeStyle].replace(/\d+/g, (length) =>
    num(Number(length) * scales.line),
  );
  const ink = state === "over" ? palette.over : state === "journey" ? palette.brand : palette.connection;
  const path = linePath(points, sharedEnd);
  const stroke = (color: string, strokeWidth: number, attributes: string, line = path): string =>
    `<path d="${line}" fill="none" stroke="${color}" stroke-width="${num(strokeWidth)}"${attributes}/>`;
  const rounded = ' stroke-linecap="round"';
  const tip = tipOf(points);
  return [
    state === "over" || state === "journey" ? stroke(ink, 9, ' opacity="0.11"', roundedPath(branch)) : "",
    strokeStyle === "double" && state !== "down"
      ? `<g>${stroke(ink, width + 3.25 * scales.head, "")}${stroke(palette.canvas, 2.3 * scales.head, "")}</g>`
      : stroke(ink, width, rounded + pattern),
    state === "over" ? stroke(ink, 7, rounded + dashes.beads) : "",
    tip === null
      ? ""
      : drawArrowhead(
          tip,
          strokeStyle === "dotted" ? "open" : "filled",
          headLength(edgeWidths[state], unitsPerPixel),
          ink,
        ),
  ].join("");
}

export function drawArrowhead({ x, y, degrees }: ArrowTip, shape: HeadShape, length: number, ink: string): string {
  const transform = `transform="translate(${num(x)} ${num(y)}) rotate(${num(degrees)}) scale(${num(length)})"`;
  return shape === "filled"
    ? `<path d="${headPaths.filled}" ${transform} fill="${ink}"/>`
    : `<path d="${headPaths.open}" ${transform} fill="none" stroke="${ink}" stroke-width="0.18" stroke-linecap="round" stroke-linejoin="round"/>`;
}
