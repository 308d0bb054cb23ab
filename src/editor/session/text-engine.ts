import type { Design } from "#src/core/design/document.ts";
import type { TextEdit, TextEditOptions, TextView } from "#src/io/live-text/text-view.ts";

/** Converts between a design and its text off the main thread. A call rejects if the worker stops. */
export interface TextEngine {
  showText(design: Design): Promise<TextView>;
  editText(base: Design, typed: string, options?: TextEditOptions): Promise<TextEdit>;
}
