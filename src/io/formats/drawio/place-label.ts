import { type Box, bottomOf, boxAround, centerOf, moveBox, rightOf } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { rotate, turnBox } from "#src/core/design/geometry/turn-box.ts";
import { styleValues, verticalAligns } from "#src/core/design/style/style.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { toCoordinate } from "../drawing/drawing.ts";
import { type DrawnStyle, toFontSize } from "../drawing/drawn-style.ts";
import { toExactColor } from "../drawing/exact-color.ts";
import { toTextAngle } from "../drawing/rotation.ts";
import { alignIn, textOffsetTo } from "../drawing/text-offset.ts";
import { drawnTextField, type Lettering } from "../drawing/to-drawn-text.ts";
import { layOutHtml, unlimitedWidth } from "./lay-out-html.ts";
import { ascent } from "./lay-out-lines.ts";
import type { Cell } from "./parse-cells.ts";
import { type CellStyle, directionOf, rotationOf } from "./style-table.ts";

export interface PlacedLabel {
  /** The area that the letters cover. */
  readonly letters: Box;
  /** True if a line is wrapped. */
  readonly isWrapped: boolean;
  /** Draws the label at `letters`, in the shape's displayed box. */
  readonly style: DrawnStyle;
}

/** draw.io adds these to the spacing of a label that's aligned at the top or the bottom. */
export const baseSpacing = { top: 5, middle: 0, bottom: 1 } as const;

/** Returns the label with the line breaks and empty lines that draw.io shows. */
export function displayedText({ labelLines }: Cell): string {
  const lines = labelLines.map(({ text, gap }) => "\n".repeat(gap) + text.trim());
  return lines.join("\n").trim();
}

/** Edited text has one font for the name and one for the rest, so each gets that of its first words. */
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
  const outer = labelAreaOf(cell, level);
  const area = fillsWidth(style) ? outer : withSpacing(outer, style, verticalAlign);
  const { lettering, size, isWrapped } = layOutLabel(cell, area, wrapWidthOf(style, outer, area));
  const block = alignIn(area, size, { align: blockAlign, verticalAlign });
  const covered = coveredBy(lettering);
  const letters = moveBox(covered, block);
  const align = (labelLines.length > 1 && toAlign(labelLines[0]?.fonts[0]?.align)) || blockAlign;
  const textOffset = textOffsetTo(letters, level, { align, verticalAlign });
  const center = rotate(centerOf(letters), centerOf(box), (degrees * Math.PI) / 180);
  const fontStyle = fontStyleOf(cell);
  return {
    letters: degrees === 0 ? letters : turnBox(boxAround(center, letters), degrees),
    isWrapped,
    style: {
      ...fontStyle,
      align,
      verticalAlign,
      ...((!isWrapped || letters.width > level.width) && { noWrap: true }),
      ...definedFields({ textOffset, textAngle: toTextAngle(degrees) }),
      ...drawnTextField(displayedText(cell), lettering, covered, fontStyle),
    },
  };
}

/** Such a label is as wide as its shape, and has no spacing. */
const fillsWidth = (style: CellStyle): boolean => /^(?:fill|width)$/.test(style.get("overflow") ?? "");

/** draw.io adds 2 pixels. Spacing only moves a label that's beside its shape or has its own width. */
function wrapWidthOf(style: CellStyle, outer: Box, area: Box): number {
  if (fillsWidth(style)) return outer.width;
  const isBeside = /^(?:left|right)$/.test(style.get("labelPosition") ?? "");
  const width = isBeside || style.has("labelWidth") ? outer.width : area.width;
  return style.get("whiteSpace") === "wrap" && outer.width > 0 ? Math.max(0, width) + 2 : unlimitedWidth;
}

/** A label is only as wide as its content, unless it wraps or fills its shape. */
function layOutLabel({ style, labelRoot: root }: Cell, area: Box, wrapWidth: number) {
  const trial = layOutHtml(root, { width: wrapWidth });
  const isFull = fillsWidth(style) || trial.isWrapped;
  const width = fillsWidth(style) ? wrapWidth : Math.max(trial.width, isFull ? wrapWidth : 0);
  const overflow = style.get("overflow");
  const sheet = layOutHtml(root, { width, height: overflow === "fill" ? area.height : 0 });
  const isClipped = (overflow === "hidden" || overflow === "fill") && area.height > 0;
  const height = overflow === "fill" ? area.height : isClipped ? Math.min(sheet.y, area.height) : sheet.y;
  const isCut = (top: number): boolean => isClipped && top > height;
  // A line that's only partly cut off stays.
  const runs = sheet.runs.map((run) => (isCut(run.y - (run.size ?? 0) / 2) ? { ...run, width: 0 } : run));
  const color = toExactColor(style.get("labelBackgroundColor")) ?? "none";
  const background = color === "none" || isFull ? [] : [{ x: 0, y: 0, width, height, color }];
  const fills = [...background, ...sheet.fills.filter(({ y }) => !isCut(y - 1))];
  return { lettering: { runs, fills }, size: { width, height }, isWrapped: sheet.isWrapped };
}

/** Returns the box around the visible lines and fills. */
function coveredBy({ runs, fills }: Lettering): Box {
  const lines = runs
    .filter(({ width }) => width > 0)
    .map(({ x, y, width, size = 0 }) => ({ x, y: y - (ascent + 0.1) * size, width, height: 1.2 * size }));
  return boundingBoxOf([...lines, ...fills]);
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
  const { top = 0, bottom = 0, side = 0 } = marginsOf(cell, box);
  const height = Math.min(box.height - top - bottom, titleSizeOf(cell) ?? box.height);
  return { x: x + side, y: y + top, width: width - 2 * side, height };
}

/** Some shapes keep their label clear of a detail, such as a head or a lid. */
function marginsOf({ shape, style }: Cell, { width, height }: Box): Partial<Record<"top" | "bottom" | "side", number>> {
  const sizeOr = (fallback: number): number => toCoordinate(style.get("size") ?? fallback);
  if (shape === "mxgraph.c4.person2") return { top: 0.8 * Math.min(0.45 * width, 0.45 * height) };
  if (shape === "datastore") return { top: 2.5 * Math.round(height / 8) };
  if (shape === "callout") return { bottom: sizeOr(30) };
  if (shape === "umlLifeline") return { bottom: Math.max(0, height - sizeOr(40)) };
  if (shape === "process") return { side: sizeOr(0.1) * (style.get("fixedSize") === "1" ? 1 : width) };
  if (style.get("boundedLbl") !== "1") return {};
  if (shape === "document") return { bottom: sizeOr(0.3) * height };
  if (shape === "cylinder") return { top: Math.min(40, 2 * sizeOr(0.15) * height) };
  // A lid is at the side of a cylinder that faces another way.
  const isUpright = directionOf(style) % 180 === 0;
  return shape === "cylinder3" && isUpright ? { top: Math.min(height, 2 * sizeOr(15)), bottom: 0.3 * sizeOr(15) } : {};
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
