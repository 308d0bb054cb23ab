import { graphemesOf, segmentWords } from "#src/core/util/intl-text.ts";
import { lazyPattern } from "#src/core/util/lazy-pattern.ts";
import { withNoBreakNumbers } from "#src/core/util/no-break-numbers.ts";
import { lastInteger } from "#src/core/util/numbers.ts";
import { type FontWeight, textWidth } from "./text-width.ts";

/** Font properties for measuring text. Sizes are in canvas units. */
export interface FontSpec {
  readonly size: number;
  readonly weight?: FontWeight;
}

/** Characters that can't start a line: closing brackets, periods, small kana, and iteration marks. */
const noBreakBefore = lazyPattern(
  String.raw`^[\p{Pe}\p{Pf}\p{Po}\p{Mn}\p{Mc}%°ーぁぃぅぇぉっゃゅょゎァィゥェォッャュョヮ々〜～]`,
);
/** Characters that can't end a line. */
const noBreakAfter = lazyPattern(String.raw`[\p{Ps}\p{Pi}#@$€£¥]$`);
/** Scripts that don't put spaces between words. */
const unspaced = lazyPattern(
  String.raw`[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}\p{Script=Lao}\p{Script=Khmer}\p{Script=Myanmar}]`,
);
/** A long URL can break after these punctuation characters, and a camelCase name can break before a capital letter. */
const wordBreakPattern = /(?<=[/\\.,:;_\-–?&=+@|])(?=[^/])|(?<=\p{Ll})(?=\p{Lu})/u;

/** A strategy for splitting a token that is too long for one line. Strategies are tried in order. */
type SplitStrategy = (piece: string) => readonly string[];

const atPunctuation: SplitStrategy = (piece) => piece.split(wordBreakPattern);
const anywhere: SplitStrategy = (piece) => [...graphemesOf(piece)];

/** Line break policies, from strictest to most permissive. */
export const breakPolicies = { atBlanks: [], atSigns: [atPunctuation], anywhere: [atPunctuation, anywhere] } as const;

export interface Paragraph {
  readonly lines: readonly string[];
  readonly isRightToLeft: boolean;
}

/**
 * Wraps text to a width and preserves existing newlines. Prefers word boundaries (including in scripts without spaces),
 * then punctuation within long words, then any character boundary.
 */
export function wrapText(text: string, font: FontSpec, width: number): readonly Paragraph[] {
  return withNoBreakNumbers(text)
    .split(/\r\n|\r|\n/)
    .map((paragraph) => ({
      lines: wrapParagraph(paragraph, font, () => width),
      isRightToLeft: isRightToLeft(paragraph),
    }));
}

const firstLetter = lazyPattern(String.raw`\p{Letter}`);
const rightToLeft = lazyPattern(
  String.raw`[\p{Script=Hebrew}\p{Script=Arabic}\p{Script=Syriac}\p{Script=Thaana}\p{Script=Nko}\p{Script=Adlam}]`,
);

/** Detects the text direction from the first letter, as browsers do for `dir="auto"`. */
export function isRightToLeft(text: string): boolean {
  return rightToLeft().test(firstLetter().exec(text)?.[0] ?? "");
}

/** Wraps text that has no newlines. `widthOf` returns the available width for a line index. */
export function wrapParagraph(
  text: string,
  font: FontSpec,
  widthOf: (line: number) => number,
  strategies: readonly SplitStrategy[] = breakPolicies.anywhere,
): readonly string[] {
  const fits: LineTest = (line, _, index) => textWidth(line, font.size, font.weight) <= widthOf(index);
  if (fits(text.trimEnd(), 0, 0)) return [text.trimEnd()];
  return breakLines(text, fits, strategies).map((line) => line.text);
}

/** Returns true if a line fits. `start` is its offset in the paragraph. */
type LineTest = (line: string, start: number, index: number) => boolean;

interface Line {
  readonly text: string;
  readonly start: number;
}

export function breakLines(
  text: string,
  test: LineTest,
  strategies: readonly SplitStrategy[] = breakPolicies.anywhere,
): readonly Line[] {
  const lines: Line[] = [];
  let [line, start] = ["", 0];
  const fits = (more: string) => test((line + more).trimEnd(), start, lines.length);
  const end = () => {
    lines.push({ text: line.trimEnd(), start });
    start += line.length;
    line = "";
  };
  const add = (piece: string, [split, ...rest]: readonly SplitStrategy[]): void => {
    if (line !== "" && !fits(piece)) end();
    if (line !== "" || split === undefined || fits(piece)) line += piece;
    else for (const fragment of split(piece)) add(fragment, rest);
  };
  for (const piece of tokenize(text)) add(piece, strategies);
  if (line !== "" || lines.length === 0) end();
  return lines;
}

/** Returns true if a line that starts at an offset continues a word of the previous line. */
export function isWithinWord(text: string, offset: number): boolean {
  const around = offset === 0 ? " " : text.slice(offset - 1, offset + 1);
  return !/[ \t]/.test(around) && !unspaced().test(around);
}

/** Splits text into unbreakable tokens, each with its trailing spaces. */
function tokenize(text: string): readonly string[] {
  const pieces: string[] = [];
  for (const run of text.match(/[^ \t]*[ \t]*/g) ?? []) {
    if (run === "") continue;
    if (!unspaced().test(run)) {
      pieces.push(run);
      continue;
    }
    const start = pieces.length;
    for (const segment of segmentWords(run)) {
      const before = pieces.length > start ? (pieces.at(-1) ?? "") : "";
      const isJoined =
        before !== "" && (noBreakBefore().test(segment) || segment.trim() === "" || noBreakAfter().test(before));
      if (isJoined) pieces[pieces.length - 1] = before + segment;
      else pieces.push(segment);
    }
  }
  return pieces;
}

/** Replaces the end of the text with "…" if it's too wide. */
export function truncateToWidth(text: string, font: FontSpec, width: number): string {
  const fits = (candidate: string): boolean => textWidth(candidate, font.size, font.weight) <= width;
  if (fits(text)) return text;
  const chars = anywhere(text);
  const truncateTo = (charCount: number): string => `${chars.slice(0, charCount).join("").trimEnd()}…`;
  return truncateTo(lastInteger(0, chars.length - 1, (count) => fits(truncateTo(count))));
}
