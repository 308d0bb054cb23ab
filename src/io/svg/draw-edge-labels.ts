import type { DiagramPalette } from "#src/core/appearance/palette.ts";
import { roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import { type LabelShape, labelFont } from "#src/core/design/geometry/label-shapes.ts";
import { type LabelPlacement, leaderLineOf } from "#src/core/design/geometry/place-labels.ts";
import { escapeXml, num, svgRect, svgText } from "./svg-text.ts";

const { size, lineHeight, paddingY } = labelFont;
const radius = 11;

/** If the label is truncated, its tooltip has the full text. */
export function drawEdgeLabel(
  text: string,
  { center, shape }: LabelPlacement<LabelShape>,
  isAlert: boolean,
  palette: DiagramPalette,
): string {
  const { lines, width, height, scale, isTruncated } = shape;
  const [fill, stroke, ink] = isAlert
    ? [palette.overWash, palette.over, palette.overText]
    : [palette.panel, palette.line, palette.ink];
  const box = { x: center.x - width / 2, y: center.y - height / 2, width, height };
  const baselineOf = (line: number): number => box.y + scale * (paddingY + size - 0.25 + line * lineHeight);
  return [
    isTruncated ? `<g><title>${escapeXml(text)}</title>` : "<g>",
    svgRect(box, radius * scale, `fill="${fill}" stroke="${stroke}"`),
    ...lines.map((line, index) =>
      svgText(center.x, baselineOf(index), line, { size: size * scale, ink, align: "middle" }),
    ),
    "</g>",
  ].join("");
}

export function drawLeaderLine(placement: LabelPlacement<LabelShape>, { fieldLine }: DiagramPalette): string {
  const line = leaderLineOf(placement);
  return line === null
    ? ""
    : `<path d="${roundedPath(line)}" stroke="${fieldLine}" stroke-width="${num(placement.shape.scale)}" stroke-dasharray="2 2"/>`;
}
