import type { DesignReadResult } from "#src/core/design/file/read-design-file.ts";
import { openText } from "#src/io/text-syntax/open-text.ts";

/** Starts an untitled design, with the positions that quick add would give its components. */
export function designFromText(text: string): DesignReadResult {
  return openText("", text, false);
}
