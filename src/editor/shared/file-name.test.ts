import * as fc from "fast-check";
import { expect, test } from "vitest";
import { fileName } from "./download.ts";

test.each([
  ["URL shortener", "URL shortener.svg"],
  ["Bücherladen Köln", "Bücherladen Köln.svg"],
  // Combining characters are normalized to one code point.
  ["Bu\u0308cher", "Bücher.svg"],
  ["Zażółć gęślą jaźń", "Zażółć gęślą jaźń.svg"],
  ["Магазин книг", "Магазин книг.svg"],
  ["Ηλεκτρονικό κατάστημα", "Ηλεκτρονικό κατάστημα.svg"],
  ["חנות ספרים", "חנות ספרים.svg"],
  ["متجر الكتب", "متجر الكتب.svg"],
  ["पुस्तक की दुकान", "पुस्तक की दुकान.svg"],
  ["ร้านหนังสือ", "ร้านหนังสือ.svg"],
  ["書店システム", "書店システム.svg"],
  ["서점 시스템", "서점 시스템.svg"],
  ["Shop 👩‍💻 v2.1", "Shop 👩‍💻 v2.1.svg"],
  ['a/b\\c: "d" <e>|f?*', "a b c d e f.svg"],
  ["..hidden. ", "hidden.svg"],
  ["line\nbreak\u202egpj", "line break gpj.svg"],
  ["con", "Design con.svg"],
  ["Aux.old", "Design Aux.old.svg"],
  ["COM²", "Design COM².svg"],
  ["Console", "Console.svg"],
  ["", "design.svg"],
  ["???", "design.svg"],
])("fileName converts %j to %j", (title, name) => {
  expect(fileName(title, "svg")).toBe(name);
});

test("fileName truncates a long name to the file system limit without splitting a grapheme", () => {
  const family = "👨‍👩‍👧‍👦";
  const name = fileName(family.repeat(40), "plimsoll.json");
  expect(name).toBe(`${family.repeat(7)}.plimsoll.json`);
});

test("fileName returns a name that is valid on every file system for any title", async () => {
  await fc.assert(
    fc.property(fc.string({ unit: "binary", maxLength: 300 }), (title) => {
      const name = fileName(title, "plimsoll.json");
      expect(new TextEncoder().encode(name).length).toBeLessThanOrEqual(220);
      // biome-ignore lint/suspicious/noControlCharactersInRegex: Windows forbids control characters in file names.
      expect(name).not.toMatch(/[<>:"/\\|?*\u0000-\u001f]|^[. ]|[. ]\.plimsoll/);
      expect(name).not.toMatch(/\p{Surrogate}/u);
    }),
  );
});
