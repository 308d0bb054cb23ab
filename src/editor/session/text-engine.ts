import type { Design } from "#src/core/design/document.ts";
import type { PlacementArea } from "#src/core/design/place-new-nodes.ts";
import type { View } from "#src/core/design/views/view.ts";
import type { TextEdit, TextView } from "#src/io/live-text/text-view.ts";

/** Converts between a design and its text off the main thread. A call rejects if the worker stops. */
export interface TextEngine {
  showText(design: Design): Promise<TextView>;
  editText(base: Design, typed: string, area?: PlacementArea, isLiteral?: boolean, openView?: View): Promise<TextEdit>;
}
