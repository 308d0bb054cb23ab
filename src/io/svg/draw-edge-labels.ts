import type { EdgeText } from "#src/core/appearance/edge-text.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { zeroPoint } from "#src/core/design/geometry/box.ts";
import { type ChipShape, chipGap, markWidth } from "#src/core/design/geometry/chip-shapes.ts";
import { roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import { labelFont } from "#src/core/design/geometry/label-shapes.ts";
import { type LabelPlacement, leaderLineOf } from "#src/core/design/geometry/place-labels.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { maxOf } from "#src/core/util/collections.ts";
import type { DiagramPalette } from "./palette.ts";
import { baselineAt, escapeXml, num, svgRect, svgText } from "./svg-text.ts";

const { size, lineHeight, paddingX, paddingY } = labelFont;
const radius = 11;

/** Draws a connection's dashed chip for guessed values, and its solid chip for the rest below it. */
export function drawEdgeLabels(
  text: EdgeText,
  { center, shape }: LabelPlacement<ChipShape>,
  isAlert: boolean,
  palette: DiagramPalette,
): string {
  const { chip, lines, height, scale } = shape;
  if (scale !== 1) {
    const unscaled = { ...shape, height: height / scale, scale: 1 };
    const svg = drawEdgeLabels(text, { center: zeroPoint, shape: unscaled }, isAlert, palette);
    return `<g transform="translate(${num(center.x)} ${num(center.y)}) scale(${scale})">${svg}</g>`;
  }
  const colors = isAlert
    ? { ...palette, panel: palette.overWash, line: palette.over, fieldLine: palette.over, ink: palette.overText }
    : palette;
  const top = center.y - height / 2;
  const boxAt = (y: number, width: number, boxHeight: number): Box => ({
    x: center.x - width / 2,
    y,
    width,
    height: boxHeight,
  });
  const guess = chip === undefined ? "" : drawGuessChip(boxAt(top, chip.width, chip.height), chip.lines, colors);
  if (lines.length === 0) return withTooltip(guess, text.chip, chip?.lines ?? []);
  const offset = chip === undefined ? 0 : chip.height + chipGap;
  const box = boxAt(top + offset, maxOf(lines, (line) => textWidth(line, size)) + 2 * paddingX, height - offset);
  const label =
    svgRect(box, radius, `fill="${colors.panel}" stroke="${colors.line}"`) + drawLines(center.x, box.y, lines, colors);
  return (chip === undefined ? "" : withTooltip(guess, text.chip, chip.lines)) + withTooltip(label, text.label, lines);
}

export function drawLeaderLine(placement: LabelPlacement<ChipShape>, { fieldLine }: DiagramPalette): string {
  const line = leaderLineOf(placement);
  return line === null
    ? ""
    : `<path d="${roundedPath(line)}" stroke="${fieldLine}" stroke-width="${num(placement.shape.scale)}" stroke-dasharray="2 2"/>`;
}

function drawGuessChip(box: Box, lines: readonly string[], palette: DiagramPalette): string {
  const mark = { x: box.x + 11, y: box.y + box.height / 2 };
  return [
    svgRect(box, radius, `fill="${palette.panel}" stroke="${palette.fieldLine}" stroke-dasharray="3 2"`),
    `<circle cx="${num(mark.x)}" cy="${num(mark.y)}" r="7" fill="${palette.track}"/>`,
    svgText(mark.x, baselineAt(mark.y, 11), "?", { size: 11, ink: palette.muted, isStrong: true, align: "middle" }),
    drawLines(box.x + (box.width + markWidth) / 2 - 1, box.y, lines, palette),
  ].join("");
}

function drawLines(middle: number, top: number, lines: readonly string[], { ink }: DiagramPalette): string {
  const baseline = top + paddingY + size - 0.25;
  return lines
    .map((line, index) => svgText(middle, baseline + index * lineHeight, line, { size, ink, align: "middle" }))
    .join("");
}

/** Gives truncated text its full form as a tooltip. */
function withTooltip(svg: string, text: string, lines: readonly string[]): string {
  const isTruncated = lines.at(-1)?.endsWith("…") === true && !text.endsWith("…");
  return `<g>${isTruncated ? `<title>${escapeXml(text)}</title>` : ""}${svg}</g>`;
}
