import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { analyze, readDesign } from "#src/api/api.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { templates } from "#src/io/templates/templates.ts";
import { writeTextSyntax } from "#src/io/text-syntax/write-text-syntax.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { modelOf } from "#tests/support/io/text-syntax.ts";
import { realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { sampleOf } from "#tests/support/sample-size.ts";

const folder = new URL("../support/io/export-inputs/", import.meta.url);

/** An import, designs from earlier releases, and model-written sketches. */
const inputs = readdirSync(folder).map((fileName) => ({
  fileName,
  load: async () => readFileSync(new URL(fileName, folder), "utf8"),
}));
const others = [
  ...templates.map(({ id, load }) => ({ fileName: `${id}.plimsoll.json`, load })),
  ...realisticDesigns.map(({ fileName, text }) => ({ fileName, load: async () => text })),
];

function open(fileName: string, text: string): { readonly design: Design; readonly warnings: readonly unknown[] } {
  const read = openFile(fileName, new TextEncoder().encode(text), kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return { design: read.value, warnings: read.notes ?? [] };
}

test.each([...inputs, ...others])("$fileName comes back from text with the same values", async ({ fileName, load }) => {
  const { design } = open(fileName, await load());
  const text = writeTextSyntax(design);
  const again = open("-", text);
  expect([modelOf(again.design), again.warnings]).toEqual([modelOf(design), []]);
  expect(writeTextSyntax(again.design)).toBe(text);
  expect(text.split("\n").filter((line) => line.length > 100)).toEqual([]);
});

test.each([...sampleOf(inputs, 2), ...sampleOf(others, 12)])(
  "$fileName comes back from text with the same analysis",
  async ({ fileName, load }) => {
    const { design } = open(fileName, await load());
    // The export leaves out accepted risks, and says so.
    const file = printDesignFile({ ...design, decisions: new Map() });
    const [before, after] = [file, writeTextSyntax(design)].map((text) => analyze(readDesign(text)));
    // The verdict, max throughput, rates, latencies, availability, cost, and risks are all exactly equal.
    expect(after).toEqual(before);
  },
);
