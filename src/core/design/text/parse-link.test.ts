import * as fc from "fast-check";
import { expect, test } from "vitest";
import { checkLink, linkRule, parseLink } from "./parse-link.ts";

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

const linkOfLength = (length: number): string => "https://example.com/".padEnd(length, "a");

test.each([
  ["an unknown scheme", "mailto:ann@example.com", linkRule],
  ["a space in the host", "https://exa mple.com", "a URL with a valid host name"],
  ["a line break", "https://example.com/a\nb", "without line breaks"],
  ["an invalid view ID", "view:two words", "a view ID of 1 to 64 characters"],
  ["too many characters", linkOfLength(2001), "a URL of at most 2,000 characters, not 2,001"],
  ["too many characters after encoding", `${linkOfLength(1998)} a`, "at most 2,000 characters, not 2,002"],
])("names the rule that a link breaks if it has %s", (_, text, rule) => {
  expect(checkLink(text)).toEqual({ ok: false, problem: expect.stringContaining(rule) });
});

test("accepts a link of exactly 2,000 characters", () => expect(checkLink(linkOfLength(2000)).ok).toBe(true));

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
