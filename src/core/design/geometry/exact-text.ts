import { checksum } from "#src/core/util/checksum.ts";
import { joinNonEmpty, maxOf, sumBy } from "#src/core/util/collections.ts";
import type { Annotation, DesignNode } from "../document.ts";
import { shownName } from "../names.ts";
import type { DrawnText, ExactBoxStyle, LineStyle, NameSide, Side, Style } from "../style/style.ts";
import { type Box, boxAround, centerOf, pointBox, type Size, zeroPoint } from "./box.ts";
import { safetyFactor, textWidth } from "./text-width.ts";
import { rotate, turnBox } from "./turn-box.ts";
import { breakLines, breakPolicies } from "./wrap-text.ts";

/** Literal text at an exact size, placed as drawing tools place it. */
export interface ExactText {
  readonly lines: readonly ExactLine[];
  /** The box around the lines. It can extend beyond the item. */
  readonly area: Box;
  /** The fraction of a line's spare width that's on its left. */
  readonly alignment: number;
  /** In degrees clockwise. `area` is then the box after the nearest quarter turn. */
  readonly angle?: number | undefined;
  /** If it's set, the diagram shows it instead of `lines`. */
  readonly drawn?: AppliedText | undefined;
}

/** An imported layout, with the text that it applies to and its size in canvas units. */
export interface AppliedText extends Size {
  readonly text: string;
  readonly layout: DrawnText;
  readonly fontSize: number;
  /** False if a chosen color or a status has replaced the imported colors. */
  readonly hasColors: boolean;
}

interface ExactLine {
  readonly text: string;
  readonly size: number;
  readonly isBold: boolean;
}

interface TextStyle extends ExactBoxStyle, Style<"align"> {
  readonly fontSize: number;
  readonly nameSide?: NameSide;
}

/** In ems. The spacing makes Inter as narrow as the drawing tools' Helvetica, so that text fits where it did there. */
export const exactFont = { lineHeight: 1.2, letterSpacing: -0.03 } as const;

const padding = 2;

export const alignFractions = { left: 0, top: 0, center: 0.5, middle: 0.5, right: 1, bottom: 1 } as const;

/** A name outside its shape is in an adjacent box of the same size, and touches the shape. */
export const outsidePlacements: Readonly<
  Record<Side, Partial<TextStyle> & { readonly x: number; readonly y: number }>
> = {
  top: { x: 0, y: -1, verticalAlign: "bottom" },
  right: { x: 1, y: 0, align: "left" },
  bottom: { x: 0, y: 1, verticalAlign: "top" },
  left: { x: -1, y: 0, align: "right" },
};

function widthOf({ text, size, isBold }: ExactLine): number {
  const natural = textWidth(text, size, isBold ? 600 : 400) / safetyFactor;
  return Math.max(0, natural + text.length * size * exactFont.letterSpacing);
}

function wrap(paragraphs: ExactLine, width: number): readonly ExactLine[] {
  // Each word measures its whole line again, so the length limit bounds the time.
  const fits = (text: string): boolean => text.length < 400 && widthOf({ ...paragraphs, text }) <= width;
  return paragraphs.text
    .split(/\r\n?|\n/)
    .flatMap((paragraph) => breakLines(paragraph, fits, breakPolicies.atBlanks))
    .map(({ text }) => ({ ...paragraphs, text }));
}

/** Has only 16 bits, so that it reveals nothing about a text that was replaced. */
export const textChecksum = (text: string): number => Number.parseInt(checksum(text.trim()).slice(-4), 16);

/** Returns undefined unless the style has an imported layout for this text. */
export function applyDrawnText(style: ExactBoxStyle, text: string): AppliedText | undefined {
  const { drawnText: layout, fontSize, textColor } = style;
  if (fontSize === undefined || layout === undefined || layout.checksum !== textChecksum(text)) return undefined;
  const hasColors = textColor?.startsWith("#") === true;
  return { text, layout, fontSize, hasColors, width: layout.width * fontSize, height: layout.height * fontSize };
}

/** Returns the text of each run, with the white space before it. */
export function runTextsOf({ text, layout }: AppliedText): string[] {
  const characters = text.trim().match(/\s*\S/g) ?? [];
  return layout.runs.map(({ length }) => characters.splice(0, length).join(""));
}

/** Rounding a font size can make an imported text this much wider than its box. */
const widthTolerance = 1.05;

function layOut(style: TextStyle, name: string | undefined, description: string | undefined, item: Box): ExactText {
  const { fontSize, descriptionSize, bold = false, nameSide, textOffset = zeroPoint, textAngle: angle = 0 } = style;
  const outside = nameSide === undefined || nameSide === "none" ? zeroPoint : outsidePlacements[nameSide];
  const { align = "left", verticalAlign = "top", x, y } = { ...style, ...outside };
  const box = turnBox(item, angle);
  const maxWidth = style.noWrap ? Number.POSITIVE_INFINITY : box.width;
  const shown = nameSide === "none" ? undefined : name;
  const lines: ExactLine[] = [];
  if (shown !== undefined) lines.push(...wrap({ text: shown, size: fontSize, isBold: bold }, maxWidth));
  if (description !== undefined) {
    const isBold = bold && descriptionSize === undefined;
    lines.push(...wrap({ text: description, size: descriptionSize ?? fontSize, isBold }, maxWidth));
  }
  const imported = applyDrawnText(style, joinNonEmpty([shown, description], "\n"));
  const drawn = imported && imported.width <= widthTolerance * maxWidth ? imported : undefined;
  const width = drawn?.width ?? maxOf(lines, widthOf, 0);
  const height = drawn?.height ?? exactFont.lineHeight * sumBy(lines, ({ size }) => size);
  const alignment = alignFractions[align];
  const left = x * box.width + padding + alignment * (box.width - 2 * padding - width);
  const top = y * box.height + padding + alignFractions[verticalAlign] * (box.height - 2 * padding - height);
  const level = { x: box.x + left + textOffset.x, y: box.y + top + textOffset.y, width, height };
  if (angle === 0) return { lines, area: level, alignment, drawn };
  const center = rotate(centerOf(level), centerOf(item), (angle * Math.PI) / 180);
  return { lines, area: turnBox(boxAround(center, level), angle), alignment, angle, drawn };
}

/** Lays out the name and description of a shape. Returns undefined if it has no exact font size. */
export function exactTextOfShape(node: DesignNode, box: Box): ExactText | undefined {
  const { fontSize, description } = node;
  const name = shownName(node);
  if (fontSize === undefined) return undefined;
  return layOut({ align: "center", verticalAlign: "middle", ...node, fontSize }, name || undefined, description, box);
}

/** Lays out the text of a note, text, or frame. Returns undefined if it has no exact font size. */
export function exactTextOf(annotation: Annotation, box: Box): ExactText | undefined {
  const { fontSize, text = "" } = annotation;
  if (fontSize === undefined) return undefined;
  const [first, ...others] = text.split("\n");
  return layOut({ ...annotation, fontSize }, first, others.length === 0 ? undefined : others.join("\n"), box);
}

/** Lays out a line's label around the origin. Returns undefined if it has no exact font size. */
export function exactTextOfLine(line: LineStyle, text: string): ExactText | undefined {
  const { fontSize } = line;
  if (fontSize === undefined) return undefined;
  const style = { ...line, fontSize, align: "center", verticalAlign: "middle", noWrap: true } as const;
  return layOut(style, text, undefined, pointBox(zeroPoint));
}
