import { readFileSync } from "node:fs";
import { test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { expectNeutralHints, typeDesign } from "#tests/support/io/accept-hints.ts";
import { generatedDesigns, realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { bySize } from "#tests/support/sample-size.ts";

test.each([...realisticDesigns, ...generatedDesigns(bySize({ small: 1, full: 6 }))])(
  "accepts each hint of $id without moving traffic",
  ({ fileName, text, open }) => {
    expectNeutralHints(open());
    if (fileName.endsWith(".txt")) expectNeutralHints(typeDesign(text));
  },
);

test.each(["analytics-guessed", "food-guessed", "billing-31-final"])(
  "accepts each stored guess of %s without moving traffic",
  (name) => {
    const opened = readDesignFile(readFileSync(`tests/support/realistic/${name}.plimsoll.json`, "utf8"), kindDirectory);
    if (!opened.ok) throw new Error(`${name} didn't open.`);
    expectNeutralHints(opened.value);
  },
);
