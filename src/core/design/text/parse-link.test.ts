import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parseLink } from "./parse-link.ts";

test.each([
  [" https://example.com/a?b=1#c ", "https://example.com/a?b=1#c"],
  ["HTTP://localhost:8080", "HTTP://localhost:8080"],
  ['https://example.com/my page/"{x}"', "https://example.com/my%20page/%22%7Bx%7D%22"],
  ["view:checkout", "view:checkout"],
  ["view:", "view:"],
])("accepts %j", (text, link) => expect(parseLink(text)).toBe(link));

test.each([
  "",
  "javascript:alert(1)",
  "javascript://https://example.com",
  "data:text/html,x",
  "file:///notes.txt",
  "mailto:ann@example.com",
  "//example.com",
  "https://",
  "https://exa mple.com",
  "https://example.com/a\nb",
  "view:two words",
  `https://example.com/${"a".repeat(2000)}`,
])("rejects %j", (text) => expect(parseLink(text)).toBeUndefined());

test("an accepted link is stable, and has an allowed scheme and no character that ends a quoted value", async () => {
  const start = fc.constantFrom("", "https://", "http://a.b/", "view:", "javascript:", " https:");
  const text = fc.tuple(start, fc.string({ unit: "grapheme-ascii" })).map((parts) => parts.join(""));
  await fc.assert(
    fc.property(text, (typed) => {
      const link = parseLink(typed);
      if (link === undefined) return;
      expect(link).toMatch(/^(?:https?:\/\/|view:)[^\s"<>\\]*$/i);
      expect(parseLink(link)).toBe(link);
    }),
    { seed: 1, numRuns: 500 },
  );
});
