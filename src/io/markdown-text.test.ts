import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { cellsOf } from "#tests/support/io/markdown.ts";
import { escapeMarkdown, markdownTable } from "./markdown-text.ts";

/** Returns escaped text as a Markdown renderer shows it. */
const unescapeMarkdown = (markdown: string) => markdown.replace(/\\([!-/:-@[-`{-~])/g, "$1");

const columns = [
  { title: "One", kind: "text" },
  { title: "Two", kind: "number" },
] as const;

describe("Markdown escaping", () => {
  test("preserves the rendered text on one line", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "grapheme", maxLength: 60 }), (text) => {
        const escaped = escapeMarkdown(text);
        expect(escaped).not.toMatch(/[\r\n]/);
        expect(unescapeMarkdown(escaped)).toBe(text.replace(/\p{Cc}+/gu, " ").trim());
      }),
    );
  });

  test("escapes every pipe, bracket, and backtick", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: fc.constantFrom(..."ab|`[]<*\\&#"), maxLength: 30 }), (text) => {
        expect(escapeMarkdown(text).replace(/\\[!-/:-@[-`{-~]/g, "")).not.toMatch(/[|`[\]<*\\&#]/);
      }),
    );
  });

  test.each([
    ["https://evil.example", "https\\://evil.example"],
    ["www.evil.example", "www\\.evil.example"],
    ["- no list", "\\- no list"],
    ["1. no list", "1\\. no list"],
    ["# no heading", "\\# no heading"],
  ])("escapes %s as %s", (text, markdown) => {
    expect(escapeMarkdown(text)).toBe(markdown);
  });

  test("preserves a table's column count for any cell content", async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.string({ unit: "grapheme" }), fc.string({ unit: fc.constantFrom(..."|\\\n`a") }))),
        (rows) => {
          const lines = markdownTable(columns, rows);
          expect(lines).toHaveLength(rows.length + 2);
          for (const line of lines) expect(cellsOf(line)).toHaveLength(2);
        },
      ),
    );
  });
});
