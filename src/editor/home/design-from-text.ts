import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { DesignReadResult } from "#src/core/design/file/read-design-file.ts";
import { cleanInput } from "#src/io/clean-input.ts";
import { openText } from "#src/io/text-syntax/open-text.ts";
import { withWording } from "#src/io/with-wording.ts";

/** Starts an untitled design, with the positions that quick add would give its components. */
export function designFromText(typed: string): DesignReadResult {
  const text = cleanInput(typed);
  const read = openText("", text, false);
  return read.ok ? { ...read, value: withWording(emptyDesign(), read.value, text) } : read;
}
