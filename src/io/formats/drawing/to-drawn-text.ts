import type { Box } from "#src/core/design/geometry/box.ts";
import { textChecksum } from "#src/core/design/geometry/exact-text.ts";
import { limits } from "#src/core/design/limits.ts";
import type { DrawnText, TextFill, TextRun } from "#src/core/design/style/style.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { DrawnStyle } from "./drawn-style.ts";

/** The pieces of a text, with lengths in pixels. */
export interface Lettering {
  readonly runs: readonly TextRun[];
  readonly fills: readonly TextFill[];
}

/** Splits a line that starts at `x` into runs. A run shows only single spaces, so a wider gap ends it. */
export function splitRuns(line: string, x: number, widthOf: (text: string) => number) {
  const runs: Pick<TextRun, "length" | "x" | "width">[] = [];
  let left = x;
  for (const [, gap = "", words = ""] of line.trimEnd().matchAll(/(\s*)(\S+(?:\s\S+)*)/g)) {
    const width = widthOf(words);
    left += widthOf(gap);
    runs.push({ length: words.replace(/\s/g, "").length, x: left, width });
    left += width;
  }
  return runs;
}

const maxEms = 100_000;
const maxSize = 1000;

/**
 * Returns the `drawnText` field for a text, or nothing if a design can't store it.
 * @param letters the box around the text, in the coordinates of its pieces
 */
export function drawnTextField(
  text: string,
  { runs, fills }: Lettering,
  letters: Box,
  { fontSize, textColor }: DrawnStyle,
): { readonly drawnText?: DrawnText } {
  const isTooLong = text.length > limits.textFieldLength || Math.max(runs.length, fills.length) > limits.textPieces;
  if (fontSize === undefined || runs.length === 0 || isTooLong) return {};
  const toEms = (length: number, min = 0): number => Math.round(100 * clamp(length / fontSize, min, maxEms)) / 100 || 0;
  const positionOf = ({ x, y, width, color }: TextRun | TextFill) => ({
    x: toEms(x - letters.x, -maxEms),
    y: toEms(y - letters.y, -maxEms),
    width: toEms(width),
    ...definedFields({ color: color === textColor ? undefined : color }),
  });
  const toRun = (run: TextRun): TextRun => ({
    length: run.length,
    ...positionOf(run),
    ...(run.size !== undefined && run.size !== fontSize && { size: Math.min(maxSize, toEms(run.size)) }),
    ...(run.bold && { bold: true }),
    ...(run.italic && { italic: true }),
    ...(run.monospace && { monospace: true }),
  });
  const drawnText: DrawnText = {
    checksum: textChecksum(text),
    width: toEms(letters.width),
    height: toEms(letters.height),
    runs: runs.map(toRun),
    ...(fills.length > 0 && { fills: fills.map((fill) => ({ ...positionOf(fill), height: toEms(fill.height) })) }),
  };
  return { drawnText };
}
