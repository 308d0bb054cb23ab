import { stripComments } from "jsonc-parser";
import type { KindDirectory } from "../kind-directory.ts";
import { readJsonLayout } from "./json-layout.ts";
import { patchJson } from "./patch-json.ts";
import { printDesignFile } from "./print-design-file.ts";
import { readDesignFile } from "./read-design-file.ts";

/**
 * Edits a design file with comments so that it holds the design in `printed`. Throws if it can't.
 * @param original with "\n" line endings
 * @returns `printed` if the original has no comments, or isn't a design file
 */
export function keepComments(original: string, printed: string, kinds: KindDirectory): string {
  if (stripComments(original) === original) return printed;
  const before = readDesignFile(original, kinds);
  if (!before.ok) return printed;
  const after = readDesignFile(printed, kinds);
  if (!after.ok) throw new Error(`The design can't be saved. ${after.problem[0]?.message}`);

  const layout = readJsonLayout(original);
  const expected = printDesignFile(after.value);
  const change = { before: JSON.parse(printDesignFile(before.value)), after: JSON.parse(expected) };
  // Shorthand can conflict with an edit, as "label" does with a new "name". Then it's spelled out.
  for (const keepsShorthand of [true, false]) {
    const patched = patchJson(layout, change, keepsShorthand);
    const reread = readDesignFile(patched, kinds);
    if (reread.ok && printDesignFile(reread.value) === expected) return patched;
  }
  throw new Error("Saving would lose the file's comments. Remove them, or save to another file.");
}
