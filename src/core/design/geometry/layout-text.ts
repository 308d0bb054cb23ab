import { maxOf, sum } from "#src/core/util/collections.ts";
import { lastInteger } from "#src/core/util/numbers.ts";
import type { StyleValue } from "../style/style.ts";
import { type Block, type ListItem, parseNote, parseStepList, type Span, type TableBlock } from "../text/markdown.ts";
import { type Box, rightOf } from "./box.ts";
import { stepSize } from "./label-shapes.ts";
import { textWidth } from "./text-width.ts";
import { type WrappedLine, wrapSpans } from "./wrap-spans.ts";

/** Font sizes, in canvas units. */
export const textSizes = { small: 12, medium: 16, large: 30 } as const;

export interface TextFont {
  readonly size: number;
  readonly lineHeight: number;
  readonly isBold?: boolean;
  /** Draws list numbers like the step numbers on connections, at this scale. */
  readonly stepScale?: number | undefined;
}

export const textFonts: Readonly<Record<StyleValue<"textSize">, TextFont>> = {
  small: { size: textSizes.small, lineHeight: 17 },
  medium: { size: textSizes.medium, lineHeight: 24 },
  large: { size: textSizes.large, lineHeight: 38, isBold: true },
};

export interface TextLine extends WrappedLine {
  /** The distance from the side where the line starts. */
  readonly indent: number;
  /** The vertical center. */
  readonly y: number;
  readonly size: number;
  /** The bullet or number before the first line of a list item. */
  marker?: string;
  stepScale?: number | undefined;
  /** A line in a table or a code block ignores the text's alignment and color. */
  readonly cell?:
    | { readonly width: number; readonly align?: StyleValue<"align"> | null | undefined; readonly isMuted?: boolean }
    | undefined;
}

/** The background of a table or a code block. Only a table has `rowEnds`, the bottom of each row. */
export interface TextPanel extends Box {
  readonly rowEnds: readonly number[];
}

export interface TextLayout {
  readonly lines: TextLine[];
  readonly panels: TextPanel[];
  /** The size of the content. */
  width: number;
  height: number;
}

interface Column {
  readonly font: TextFont;
  readonly indent: number;
  readonly width: number;
  /** If true, `width` is only a maximum, so tables don't stretch to it. */
  readonly fitsContent: boolean;
}

/** Font scales by heading depth. A medium text's top heading is as large as large text. */
const headingScales: readonly number[] = [1, 1.875, 1.375, 1.125];

/** Positions Markdown text from the top left corner. Alignment is left to drawing, because it doesn't change the size. */
export function layoutText(markdown: string, font: TextFont, width: number, fitsContent = false): TextLayout {
  const layout: TextLayout = { lines: [], panels: [], width: 0, height: 0 };
  const parse = font.stepScale ? parseStepList : parseNote;
  if (markdown !== "") addBlocks(layout, parse(markdown), { font, indent: 0, width, fitsContent });
  return layout;
}

/** A word that's broken across lines counts once for each line. */
export function wordCount({ lines }: TextLayout): number {
  const texts = lines.map(({ runs }) => runs.map(({ text }) => text).join(""));
  return texts.join(" ").split(/\s+/).length;
}

const hasPanel = ({ type }: Block): boolean => type === "table" || type === "code";

function addBlocks(layout: TextLayout, blocks: readonly Block[], column: Column): void {
  const { size, lineHeight } = column.font;
  for (const [index, block] of blocks.entries()) {
    if (index > 0 && blocks.slice(index - 1, index + 1).some(hasPanel)) layout.height += 6;
    if (block.type === "table") addTable(layout, block, column);
    else if (block.type === "list") addList(layout, block.items, column);
    else if (block.type === "code") addCode(layout, block.spans, column);
    else if (block.depth === undefined) addLines(layout, block.spans, column);
    else {
      const scale = headingScales[block.depth] ?? 1;
      const font = { size: size * scale, lineHeight: Math.round(lineHeight * scale), isBold: true };
      addLines(layout, block.spans, { ...column, font });
    }
  }
}

function wrap(spans: readonly Span[], { size, isBold = false }: TextFont, width: number): readonly WrappedLine[] {
  return wrapSpans(
    spans.map((span) => ({ isBold, ...span })),
    size,
    width,
  );
}

/** Returns the width of the widest line. */
function addLines(
  layout: TextLayout,
  spans: readonly Span[],
  { font, indent, width }: Column,
  cell?: TextLine["cell"],
): number {
  const lines = wrap(spans, font, width);
  for (const line of lines) {
    layout.lines.push({ ...line, indent, y: layout.height + font.lineHeight / 2, size: font.size, cell });
    layout.height += font.lineHeight;
    layout.width = Math.max(layout.width, indent + line.width);
  }
  return maxOf(lines, (line) => line.width);
}

/** The space between the widest step badge of a list and its text. */
export const stepGap = 10;

function addList(layout: TextLayout, items: readonly ListItem[], column: Column): void {
  const { size, stepScale } = column.font;
  const inset = maxOf(items, ({ marker }) =>
    stepScale ? stepSize(marker.slice(0, -1), stepScale).width + stepGap : textWidth(marker, size) + 0.8 * size,
  );
  const inner = { ...column, indent: column.indent + inset, width: column.width - inset };
  for (const { marker, blocks } of items) {
    if (stepScale) layout.height += 8 * stepScale;
    const start = layout.lines.length;
    // The marker needs a line of its own unless the item starts with text.
    if (blocks[0]?.type !== "paragraph") addLines(layout, [], inner);
    addBlocks(layout, blocks, inner);
    const first = layout.lines[start];
    if (first !== undefined) Object.assign(first, { marker: marker.replace(/[-*]/, "•"), stepScale });
  }
}

function addCode(layout: TextLayout, spans: readonly Span[], column: Column): void {
  const [top, padding] = [layout.height, column.font.size / 2];
  const inner = { ...column, indent: column.indent + padding, width: column.width - 2 * padding };
  layout.height += padding;
  const width = addLines(layout, spans, inner, { width: inner.width, align: "left" }) + 2 * padding;
  layout.height += padding;
  addPanel(layout, { x: column.indent, y: top, width, height: layout.height - top, rowEnds: [] });
}

function addTable(layout: TextLayout, { rows, align }: TableBlock, column: Column): void {
  const size = Math.max(textSizes.small, 0.875 * column.font.size);
  const fontOf = (row: number): TextFont => ({ size, lineHeight: Math.round(1.3 * size), isBold: row === 0 });
  const padding = { x: 0.85 * size, y: Math.round(0.3 * size) };
  const needed = align.map((_, index) => {
    const lines = rows.flatMap((cells, row) => wrap(cells[index] ?? [], fontOf(row), column.width));
    return Math.ceil(maxOf(lines, (line) => line.width) + 2 * padding.x);
  });
  const widths = columnWidths(needed, column);
  const top = layout.height;
  const rowEnds = rows.map((cells, row) => {
    const rowTop = layout.height + padding.y;
    const bottoms = widths.map((outer, index) => {
      const [indent, width] = [column.indent + sum(widths.slice(0, index)) + padding.x, outer - 2 * padding.x];
      // A column without a title describes the first one, as the types of an entity's fields do.
      const cell = { width, align: align[index], isMuted: index > 0 && rows[0]?.[index]?.length === 0 };
      layout.height = rowTop;
      addLines(layout, cells[index] ?? [], { ...column, font: fontOf(row), indent, width }, cell);
      return layout.height;
    });
    layout.height = Math.max(...bottoms) + padding.y;
    return layout.height;
  });
  addPanel(layout, { x: column.indent, y: top, width: sum(widths), height: layout.height - top, rowEnds });
}

/** Stretches all columns to fill the table, or narrows the widest ones to fit it. */
function columnWidths(needed: readonly number[], { width, fitsContent, font }: Column): readonly number[] {
  const limitTo = (limit: number): readonly number[] => needed.map((each) => Math.min(each, limit));
  const widths = limitTo(lastInteger(1, Math.max(...needed), (limit) => sum(limitTo(limit)) <= width));
  const scale = Math.max(1, (fitsContent ? 12 * font.size : width) / sum(widths));
  return widths.map((each) => each * scale);
}

function addPanel(layout: TextLayout, panel: TextPanel): void {
  layout.panels.push(panel);
  layout.width = Math.max(layout.width, rightOf(panel));
}
