import { startsAsJson } from "#src/core/design/file/starts-as-json.ts";
import { removeControlCodes, removeStrayInvisibles } from "#src/core/util/control-chars.ts";
import { designHeader } from "./text-syntax/declarations/parse-declarations.ts";

/**
 * Removes what a terminal or a web page adds to the text of a file or a paste. An invisible character would otherwise
 * become part of a name, and make one component into two.
 */
export function cleanInput(raw: string): string {
  const text = removeControlCodes(raw);
  // A program wrote the names in these formats, and they must open exactly as they were saved.
  const isExact = startsAsJson(text) || /^\s*</.test(text) || designHeader.test(text);
  return isExact ? text : removeStrayInvisibles(text);
}
