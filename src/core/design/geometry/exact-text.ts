import { maxOf, sumBy } from "#src/core/util/collections.ts";
import type { Annotation, DesignNode } from "../document.ts";
import { shownName } from "../names.ts";
import type { ExactBoxStyle, NameSide, Side, Style } from "../style/style.ts";
import { type Box, zeroPoint } from "./box.ts";
import { safetyFactor, textWidth } from "./text-width.ts";
import { breakLines, breakPolicies } from "./wrap-text.ts";

/** Literal text at an exact size, placed as drawing tools place it. */
export interface ExactText {
  readonly lines: readonly ExactLine[];
  /** The box around the lines. It can extend beyond the item. */
  readonly area: Box;
  /** The fraction of a line's spare width that's on its left. */
  readonly alignment: number;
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

function layOut(style: TextStyle, name: string | undefined, description: string | undefined, box: Box): ExactText {
  const { fontSize, descriptionSize, bold = false, nameSide, textOffset = zeroPoint } = style;
  const outside = nameSide === undefined || nameSide === "none" ? zeroPoint : outsidePlacements[nameSide];
  const { align = "left", verticalAlign = "top", x, y } = { ...style, ...outside };
  const maxWidth = style.noWrap ? Number.POSITIVE_INFINITY : box.width;
  const lines: ExactLine[] = [];
  if (name !== undefined && nameSide !== "none")
    lines.push(...wrap({ text: name, size: fontSize, isBold: bold }, maxWidth));
  if (description !== undefined) {
    const isBold = bold && descriptionSize === undefined;
    lines.push(...wrap({ text: description, size: descriptionSize ?? fontSize, isBold }, maxWidth));
  }
  const width = maxOf(lines, widthOf, 0);
  const height = exactFont.lineHeight * sumBy(lines, ({ size }) => size);
  const alignment = alignFractions[align];
  const area = {
    x: box.x + x * box.width + textOffset.x + padding + alignment * (box.width - 2 * padding - width),
    y:
      box.y +
      y * box.height +
      textOffset.y +
      padding +
      alignFractions[verticalAlign] * (box.height - 2 * padding - height),
    width,
    height,
  };
  return { lines, area, alignment };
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
