import { maxOf } from "#src/core/util/collections.ts";
import { lastInteger } from "#src/core/util/numbers.ts";
import { rightOf } from "./box.ts";
import { layoutText, type TextFont } from "./layout-text.ts";

/** The width at which text that fits its content wraps, in ems. */
export const maxTextEms = 36;

/** A table with many columns can be this wide, so that no word is split. */
const maxTableEms = 100;

/**
 * Widens a column of Markdown until its tables, code, and headings fit, and no word is split. Paragraphs still wrap, and
 * so does a word that no reasonable width fits, such as a long URL.
 */
export function fitTextWidth(markdown: string, font: TextFont, minWidth: number): number {
  const { lines, panels } = layoutText(markdown, font, maxTextEms * font.size, true);
  const headings = lines.filter(({ size }) => size > font.size);
  const headingWidth = maxOf(headings, ({ indent, width }) => indent + width);
  const wanted = Math.ceil(Math.max(minWidth, headingWidth, maxOf(panels, rightOf)));

  const splitsWord = (width: number): boolean =>
    layoutText(markdown, font, width).lines.some((line) => line.continuesWord);
  const hasTable = panels.some(({ rowEnds }) => rowEnds.length > 0);
  const maxWidth = Math.ceil((hasTable ? maxTableEms : maxTextEms) * font.size);
  if (!splitsWord(wanted) || splitsWord(maxWidth)) return wanted;
  return lastInteger(wanted, maxWidth, splitsWord) + 1;
}
