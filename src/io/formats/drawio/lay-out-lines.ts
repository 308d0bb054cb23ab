import type { TextFill, TextRun } from "#src/core/design/style/style.ts";
import { maxOf, sumBy } from "#src/core/util/collections.ts";
import { helveticaWidth, monospaceWidth } from "../drawing/helvetica-width.ts";
import { splitRuns } from "../drawing/to-drawn-text.ts";
import type { Font, LabelText } from "./html-to-text.ts";

/** Collects the pieces of a label from top to bottom. Lengths are in pixels. */
export interface Sheet {
  readonly runs: TextRun[];
  readonly fills: TextFill[];
  /** The bottom of the content so far. */
  y: number;
  /** The space above the next content. Adjacent margins overlap. */
  margin: number;
  /** The width that the content needs. */
  width: number;
  isWrapped: boolean;
}

/** The horizontal space of a block. */
export interface Column {
  readonly x: number;
  readonly width: number;
  /** The sum of the margins on both sides. */
  readonly inset: number;
  /** The block's own font, which sets the minimum height of a line. */
  readonly font: Font;
  /** The number of enclosing tables. */
  readonly tableDepth: number;
}

/** The part of a font's size that's above the baseline, if a line is as high as the size. */
export const ascent = 0.85;

const isMonospace = ({ family }: Font): boolean => /courier|mono|consol|menlo/i.test(family);

/** Relative to Helvetica. */
function familyScale({ family }: Font): number {
  if (/^\W*verdana/i.test(family)) return 1.14;
  return /^\W*(?:times|garamond|calibri|serif)/i.test(family) ? 0.9 : 1;
}

function widthOf(text: string, font: Font): number {
  const ems = helveticaWidth(text.replaceAll("\u00a0", " "), font.isBold);
  return font.size * (isMonospace(font) ? Math.max(ems, monospaceWidth * text.length) : ems * familyScale(font));
}

const totalWidth = (texts: readonly LabelText[]): number =>
  sumBy(texts, ({ text, font, isMarker }) => (isMarker ? 0 : widthOf(text, font)));

const ideograph = String.raw`[\u3040-\u30ff\u3400-\u9fff\uac00-\ud7af]`;
/** A browser breaks a line after a space or a hyphen, and around an ideograph. */
const breakPattern = new RegExp(
  String.raw`(?<= )|(?<=[^ ][-–—])(?=[\p{L}\p{N}])|(?<=[\p{L}\p{N}、。，）])(?=${ideograph})|(?<=${ideograph})(?=\w)`,
  "u",
);

/** Collapses white space, and groups the texts into words, which can change their font but can't break. */
function splitAtBreaks(texts: readonly LabelText[]): LabelText[][] {
  const words: LabelText[][] = [];
  let isAfterSpace = true;
  for (const piece of texts) {
    const spaced = piece.font.keepsSpaces ? piece.text.replace(/ (?= )|^ /g, "\u00a0") : piece.text;
    const collapsed = spaced.replace(/[ \t\r]+/g, " ");
    const text: string = isAfterSpace ? collapsed.replace(/^ /, "") : collapsed;
    if (text === "") continue;
    for (const [index, segment] of (piece.font.canWrap ? text.split(breakPattern) : [text]).entries()) {
      if (index > 0 || words.length === 0 || (isAfterSpace && piece.font.canWrap)) words.push([]);
      words.at(-1)?.push({ ...piece, text: segment });
    }
    isAfterSpace = text.endsWith(" ");
  }
  return words;
}

function withoutLastSpace(texts: readonly LabelText[]): readonly LabelText[] {
  const last = texts.at(-1);
  return last?.text.endsWith(" ") ? texts.with(-1, { ...last, text: last.text.slice(0, -1) }) : texts;
}

/** Adds the text between two line breaks, wrapped to a column. Empty text adds a line only if it ends in a break. */
export function layOutLines(sheet: Sheet, texts: readonly LabelText[], column: Column, breakFont?: Font): void {
  let line: LabelText[] = [];
  let width = 0;
  for (const word of splitAtBreaks(texts)) {
    if (width > 0 && width + totalWidth(withoutLastSpace(word)) > column.width + 0.01) {
      addLine(sheet, line, column);
      sheet.isWrapped = true;
      line = [];
      width = 0;
    }
    for (const piece of word) {
      const last = line.at(-1);
      if (last?.font !== piece.font || last.isMarker || piece.isMarker) line.push(piece);
      else line[line.length - 1] = { ...last, text: last.text + piece.text };
    }
    width += totalWidth(word);
  }
  if (line.length > 0) addLine(sheet, line, column);
  else if (breakFont !== undefined) addLine(sheet, [{ text: "", font: breakFont }], column);
}

const alignFractions: ReadonlyMap<string | undefined, number> = new Map([
  ["center", 0.5],
  ["right", 1],
]);

function addLine(sheet: Sheet, texts: readonly LabelText[], column: Column): void {
  const line = withoutLastSpace(texts);
  const fonts = [column.font, ...line.map(({ font }) => font)];
  const leadingOf = ({ size, lineHeight }: Font): number => (size * (lineHeight - 1)) / 2;
  const baseline = sheet.y + sheet.margin + maxOf(fonts, (font) => ascent * font.size + leadingOf(font), 0);
  const width = totalWidth(line);
  let x = column.x + (alignFractions.get(column.font.align) ?? 0) * Math.max(0, column.width - width);
  for (const { text, font, isMarker } of line) {
    const advance = widthOf(text, font);
    // A list's marker hangs to the left of its item.
    addText(sheet, { text, font }, isMarker ? x - advance - font.size / 4 : x, baseline);
    if (!isMarker) x += advance;
  }
  sheet.y = baseline + maxOf(fonts, (font) => (1 - ascent) * font.size + leadingOf(font), 0);
  sheet.margin = 0;
  sheet.width = Math.max(sheet.width, width + column.inset);
}

function addText({ runs, fills }: Sheet, { text, font }: LabelText, x: number, y: number): void {
  const { size, color = "#000000", isBold: bold, isItalic: italic, background } = font;
  const style = { y, size, color, bold, italic, monospace: isMonospace(font) };
  for (const run of splitRuns(text, x, (segment) => widthOf(segment, font))) runs.push({ ...run, ...style });
  if (text.trim() === "") return;
  const width = widthOf(text, font);
  const rule = { x, width, height: size / 14, color };
  if (background !== undefined) fills.push({ x, y: y - 0.9 * size, width, height: 1.12 * size, color: background });
  if (font.isUnderlined) fills.push({ ...rule, y: y + 0.1 * size });
  if (font.isStruck) fills.push({ ...rule, y: y - 0.3 * size });
}
