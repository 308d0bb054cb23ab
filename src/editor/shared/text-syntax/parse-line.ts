import { checkTextSize } from "#src/io/text-syntax/check-text-size.ts";
import { parseStatements } from "#src/io/text-syntax/parse-statements.ts";
import type { ParsedText } from "#src/io/text-syntax/parsed-text.ts";

const maxCachedLines = 2000;
const cache = new Map<string, ParsedText>();

/** Parses one line without its context. The cache lets a keystroke parse only the line that it changes. */
export function parseLine(line: string): ParsedText {
  if (checkTextSize(line, true) !== null) return parseLine("");
  if (cache.size > maxCachedLines) cache.clear();
  // Out of context, a journey header is only recognized before a brace.
  return cache.getOrInsertComputed(line, () => parseStatements(/^\s*journey [^{]*$/i.test(line) ? `${line}{` : line));
}
