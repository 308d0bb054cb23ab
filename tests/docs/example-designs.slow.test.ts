import { expect, test } from "vitest";
import { openText } from "#src/io/text-syntax/open-text.ts";
import { allPages, guides, readCodeBlocks } from "./pages.ts";

/** A guide follows one example, so each of its blocks adds to the earlier ones. */
function sketchesOf(page: string): readonly string[] {
  const blocks = readCodeBlocks(page, "text");
  return guides.includes(page) ? blocks.map((_, index) => blocks.slice(0, index + 1).join("\n")) : blocks;
}

test.each(allPages.filter((page) => sketchesOf(page).length > 0))(
  "every sketch in %s opens without a warning",
  (page) => {
    for (const text of sketchesOf(page)) {
      expect.soft(openText("example.line.txt", text), text).toMatchObject({ notes: [] });
    }
  },
);
