import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { textWidth } from "./text-width.ts";
import { isRightToLeft, truncateToWidth, wrapText } from "./wrap-text.ts";

const font = { size: 12 };
const linesOf = (text: string, width: number) => wrapText(text, font, width).flatMap(({ lines }) => lines);

describe("wrapText", () => {
  test("preserves all text and never exceeds the width", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "grapheme", maxLength: 60 }), fc.integer({ min: 40, max: 300 }), (text, width) => {
        const lines = linesOf(text, width);
        expect(lines.join("").replace(/\s/g, "")).toBe(text.replace(/\s/g, ""));
        for (const line of lines) expect(textWidth(line, font.size)).toBeLessThanOrEqual(width + 1e-9);
      }),
    );
  });

  test.each([
    ["doesn't split words", "one two three", 50, ["one two", "three"]],
    ["preserves line breaks", "one\r\ntwo\n\nthree", 200, ["one", "two", "", "three"]],
    ["breaks Chinese between words", "缓存不仅是为了速度。", 62, ["缓存不仅是", "为了速度。"]],
    ["breaks Thai between words", "แคชไม่ได้มีไว้เพื่อความเร็ว", 90, ["แคชไม่ได้มีไว้", "เพื่อความเร็ว"]],
    [
      "breaks URLs after punctuation",
      "see https://wiki.example.com/teams/payments/decisions",
      170,
      ["see", "https://wiki.example.com/", "teams/payments/decisions"],
    ],
  ])("%s", (_, text, width, lines) => {
    expect(linesOf(text, width)).toEqual(lines);
  });
});

test("isRightToLeft uses the first letter's direction", () => {
  expect(["(1) שלום world", "مرحبا", "API של", "12:30", ""].map(isRightToLeft)).toEqual([
    true,
    true,
    false,
    false,
    false,
  ]);
});

test("truncateToWidth cuts the end, and never splits a grapheme", () => {
  expect(truncateToWidth("Region eu-west-1, zone a", font, 90)).toMatch(/^Region eu-w.*…$/);
  expect(truncateToWidth("👩‍💻".repeat(9), font, 60)).toMatch(/^(👩‍💻)+…$/u);
  expect(truncateToWidth("short", font, 90)).toBe("short");
});
