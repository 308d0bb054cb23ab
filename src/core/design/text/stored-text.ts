import * as v from "valibot";
import { limits } from "../limits.ts";
import { idSchema, listOf, longText, type Parsed, recordOf } from "../schema-builders.ts";

export const storedTextSchema = recordOf({
  lines: v.exactOptional(listOf(longText, limits.textLines)),
  ids: v.exactOptional(listOf(recordOf({ inText: idSchema, id: idSchema }), limits.nodes + limits.journeys)),
});

/**
 * The text syntax as the user last typed it. It only supplies the wording: later edits can outdate it, and the records
 * decide what the design is. `ids` lists the items whose ID differs from the one that their name in the text would give.
 */
export type StoredText = Parsed<typeof storedTextSchema>;

/** Returns the `text` field to spread into a design, or nothing if there are no lines. */
export function textField(text: StoredText = {}): { readonly text?: StoredText } {
  return text.lines === undefined ? {} : { text };
}
