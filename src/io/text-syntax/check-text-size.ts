import { limits, overLimit } from "#src/core/design/limits.ts";
import { formatCount } from "#src/core/util/format.ts";
import { normalizeForSearch } from "#src/core/util/search-match.ts";
import { designHeader } from "./declarations/parse-declarations.ts";
import type { TextError } from "./parsed-text.ts";

const maxSketchLength = 2_000_000;

/** A sketch with the most components and connections needs 25,000 names. */
const maxSketchItems = 100_000;

/** A connection or a call takes at least two of a design's values. */
const maxExportArrows = limits.values / 2;

const lineBreak = /\r\n?|\n/g;
const item = /[^\s,;{}|<>→←↔⇢⇒][^\r\n,;{}|<>→←↔⇢⇒]*/g;
const plainCall = /^[ \t]{0,16}([a-z][\w-]{0,63}) ?[-~]> ?(?:([a-z][\w-]{0,63})$)?/gim;
const indentedLine = /^[ \t].*\r?\n/gm;
const longLine = new RegExp(`(?<![^\\n])[^\\n]{${limits.textFieldLength + 1}}`);

/**
 * Returns the error for text syntax that's too large to parse, or null. It only counts, and stops at the limit.
 * @param isStored true if a design will store the lines, as it does for the text pane and a watched file
 */
export function checkTextSize(text: string, isStored = false): TextError | null {
  if (text.length <= limits.textFieldLength) return null;
  if (isStored) return checkSketch(text) ?? checkLineLength(text);
  return designHeader.test(text) ? checkExport(text) : checkSketch(text);
}

function checkSketch(text: string): TextError | null {
  if (hasMoreThan(limits.textLines - 1, lineBreak, text)) return tooMany(limits.textLines, "lines");
  if (text.length > maxSketchLength) return tooMany(maxSketchLength, "characters");
  if (hasMoreThan(maxSketchItems, item, text)) return tooMany(maxSketchItems, "names and values");
  return checkNameCount(text);
}

/** Counts only the names that need no parsing. Two names can mean one component, so the planner decides a close case. */
function checkNameCount(text: string): TextError | null {
  const names = new Set<string>();
  let offset = 0;
  for (const { 1: caller = "", 2: callee = caller, index } of text.matchAll(plainCall)) {
    if (names.size <= limits.nodes) offset = index;
    names.add(normalizeForSearch(caller)).add(normalizeForSearch(callee));
    if (names.size > 2 * limits.nodes)
      return { ...overLimit(limits.nodes, "new components"), at: { from: offset, to: offset } };
  }
  return null;
}

/** An export can need an indented line for each of a design's values. Its other lines are a sketch. */
function checkExport(text: string): TextError | null {
  if (text.length > limits.textLength) return tooMany(limits.textLength, "characters");
  if (hasMoreThan(limits.values, lineBreak, text)) return tooMany(limits.values, "lines");
  if (hasMoreThan(maxExportArrows, />/g, text)) return tooMany(maxExportArrows, "arrows");
  return checkSketch(text.replace(indentedLine, ""));
}

function checkLineLength(text: string): TextError | null {
  const offset = text.search(longLine);
  return offset < 0 ? null : tooMany(limits.textFieldLength, "characters on one line", offset);
}

function hasMoreThan(limit: number, pattern: RegExp, text: string): boolean {
  pattern.lastIndex = 0;
  let count = 0;
  while (count <= limit && pattern.test(text)) count += 1;
  return count > limit;
}

function tooMany(limit: number, pluralNoun: string, offset = 0): TextError {
  return {
    code: "too-large",
    message: "The text is too long.",
    expected: `at most ${formatCount(limit)} ${pluralNoun}`,
    at: { from: offset, to: offset },
  };
}
