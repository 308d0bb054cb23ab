import { expect, it } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { diffDesigns } from "#src/core/design/change.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { mergeChange } from "./merge-change.ts";

/** Each character is a line. */
const worded = (lines: string): Design => ({ ...emptyDesign(), text: { lines: [...lines] } });

it.each([
  ["edit adjacent lines", "abc", "aBc", "abC", "aBC"],
  ["edit the same line", "abc", "aXc", "aYc", "aYc"],
  ["add a block each", "a", "aX}", "aY}", "aX}Y}"],
  ["add the same line", "ab", "AbX", "abX", "AbX"],
  ["delete a line and edit around it", "abc", "AbC", "ac", "AC"],
])("merges the wording without a notice if two users %s", (_, before, theirs, ours, merged) => {
  for (const isUndo of [false, true]) {
    const change = diffDesigns(worded(before), worded(ours));
    const { design, says } = mergeChange(worded(theirs), change, isUndo, kindDirectory);
    expect([design.text?.lines?.join(""), says]).toEqual([merged, null]);
  }
});
