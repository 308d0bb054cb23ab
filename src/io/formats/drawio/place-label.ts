import { type Box, bottomOf, boxAround, centerOf, rightOf } from "#src/core/design/geometry/box.ts";
import { safetyFactor, textWidth } from "#src/core/design/geometry/text-width.ts";
import { styleValues, verticalAligns } from "#src/core/design/style/style.ts";
import { definedFields, maxOf, sumBy } from "#src/core/util/collections.ts";
import { toCoordinate } from "../drawing/drawing.ts";
import { type DrawnStyle, toFontSize } from "../drawing/drawn-style.ts";
import { rotate } from "../drawing/geometry.ts";
import { toTextAngle, turnBox } from "../drawing/rotation.ts";
import { alignIn, textOffsetTo } from "../drawing/text-offset.ts";
import type { LabelLine } from "./html-to-text.ts";
import type { Cell } from "./parse-cells.ts";
import { type CellStyle, rotationOf } from "./style-table.ts";

export interface PlacedLabel {
  /** The area that the letters cover. */
  readonly letters: Box;
  /** True if a line is wrapped. */
  readonly isWrapped: boolean;
  /** Draws the label at `letters`, in the shape's displayed box. */
  readonly style: DrawnStyle;
}

const lineHeight = 1.2;
/** draw.io adds these to the spacing of a label that's aligned at the top or the bottom. */
export const baseSpacing = { top: 5, middle: 0, bottom: 1 } as const;
const maxMeasuredLines = 100;

/** Returns the label with the line breaks and empty lines that draw.io shows. */
export function displayedText({ labelLines }: Cell): string {
  const lines = labelLines.map(({ text, gap }) => "\n".repeat(gap) + text.trim());
  return lines.join("\n").trim();
}

/** A design has one font for a name and one for the rest, so each gets that of its first words. */
export function fontStyleOf({ labelLines }: Cell): DrawnStyle {
  const [font, ...others] = labelLines.flatMap(({ fonts }) => fonts.slice(0, 1));
  if (font === undefined) return {};
  const rest = others.find(({ size, isBold }) => size !== font.size || (font.isBold && !isBold));
  return definedFields({
    fontSize: toFontSize(font.size),
    textColor: font.color,
    bold: font.isBold,
    descriptionSize: rest && toFontSize(rest.size),
  });
}

/** Returns the height of a swimlane's or a table's title bar, or undefined for another shape. */
export function titleSizeOf({ shape, style }: Cell): number | undefined {
  return shape === "swimlane" || shape === "table" ? toCoordinate(style.get("startSize") ?? 40) : undefined;
}

export const isVertical = (style: CellStyle): boolean => style.get("horizontal") === "0";

/** @param box the cell's box before its rotation */
export function placeLabel(cell: Cell, box: Box): PlacedLabel {
  const { style, labelLines } = cell;
  const degrees = rotationOf(style) - (isVertical(style) ? 90 : 0);
  // The label is laid out as if it were level, and then turned around the shape's center.
  const level = isVertical(style) ? turnBox(box, 90) : box;
  const verticalAlign = verticalAligns.find((value) => value === style.get("verticalAlign")) ?? "middle";
  const blockAlign = toAlign(style.get("align")) ?? "center";
  const area = withSpacing(labelAreaOf(cell, level), style, verticalAlign);
  const canWrap = style.get("whiteSpace") === "wrap";
  const { isWrapped, ...size } = measure(labelLines, canWrap ? Math.max(1, area.width) : Number.POSITIVE_INFINITY);
  const letters = alignIn(area, size, { align: blockAlign, verticalAlign });
  const align = (labelLines.length > 1 && toAlign(labelLines[0]?.fonts[0]?.align)) || blockAlign;
  const textOffset = textOffsetTo(letters, level, { align, verticalAlign });
  const center = rotate(centerOf(letters), centerOf(box), (degrees * Math.PI) / 180);
  return {
    letters: degrees === 0 ? letters : turnBox(boxAround(center, size), degrees),
    isWrapped,
    style: {
      ...fontStyleOf(cell),
      align,
      verticalAlign,
      // Plimsoll's font is wider than draw.io's, so it would wrap a line that fits there.
      ...(!isWrapped && { noWrap: true }),
      ...definedFields({ textOffset, textAngle: toTextAngle(degrees) }),
    },
  };
}

const toAlign = (value: string | undefined): DrawnStyle["align"] => styleValues.align.find((align) => align === value);

/** A label outside its shape has an area of the shape's size next to it. */
function labelAreaOf(cell: Cell, box: Box): Box {
  const { style } = cell;
  const horizontal = style.get("labelPosition");
  const vertical = style.get("verticalLabelPosition");
  const width = toCoordinate(style.get("labelWidth")) || box.width;
  const inside = alignIn(box, { width, height: box.height }, { align: toAlign(style.get("align")) ?? "center" });
  const x = horizontal === "left" ? box.x - width : horizontal === "right" ? rightOf(box) : inside.x;
  const y = vertical === "top" ? box.y - box.height : vertical === "bottom" ? bottomOf(box) : box.y;
  if (x !== inside.x || y !== box.y) return { x, y, width, height: box.height };
  const top = topMarginOf(cell, box);
  return { x, y: y + top, width, height: Math.min(box.height - top, titleSizeOf(cell) ?? box.height) };
}

/** A label is below a person's head or a cylinder's lid. */
function topMarginOf({ shape, style }: Cell, { width, height }: Box): number {
  if (shape === "mxgraph.c4.person2") return 0.8 * Math.min(0.45 * width, 0.45 * height);
  const isBelowLid = shape === "cylinder3" && style.get("boundedLbl") === "1";
  return isBelowLid ? Math.min(height, 1.7 * toCoordinate(style.get("size") ?? 15)) : 0;
}

function withSpacing(area: Box, style: CellStyle, verticalAlign: keyof typeof baseSpacing): Box {
  const spacingAt = (side: string): number =>
    toCoordinate(style.get("spacing") ?? 2) + toCoordinate(style.get(`spacing${side}`));
  const left = spacingAt("Left");
  const top = spacingAt("Top") + baseSpacing[verticalAlign];
  const bottom = spacingAt("Bottom") + baseSpacing[verticalAlign];
  const width = area.width - left - spacingAt("Right");
  return { x: area.x + left, y: area.y + top, width, height: area.height - top - bottom };
}

/** The width of draw.io's default font, Helvetica, relative to Plimsoll's. */
const widthRatio = 0.93 / safetyFactor;

function measure(lines: readonly LabelLine[], maxWidth: number) {
  const measured = lines.slice(0, maxMeasuredLines).map(({ text, fonts, gap }) => {
    const size = maxOf(fonts, (font) => toFontSize(font.size), 1);
    const words = text.trim().slice(0, 1000);
    const width = widthRatio * textWidth(words, size, fonts[0]?.isBold ? 600 : 400);
    const rows = Math.max(1, Math.min(Math.ceil(width / maxWidth), words.split(" ").length));
    return {
      rows,
      width: rows > 1 ? Math.max(maxWidth, width / rows) : width,
      height: (gap + rows) * size * lineHeight,
    };
  });
  return {
    width: maxOf(measured, ({ width }) => width, 0),
    height: sumBy(measured, ({ height }) => height),
    isWrapped: measured.some(({ rows }) => rows > 1),
  };
}
