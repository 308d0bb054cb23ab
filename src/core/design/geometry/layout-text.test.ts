import * as fc from "fast-check";
import { expect, test } from "vitest";
import { bySize } from "#tests/support/sample-size.ts";
import type { Annotation } from "../document.ts";
import { limits } from "../limits.ts";
import { annotationSize, defaultAnnotationSize } from "./annotation-text.ts";
import { layoutText, type TextLine, textFonts } from "./layout-text.ts";
import { wrapText } from "./wrap-text.ts";

const textOf = ({ runs }: TextLine): string => runs.map(({ text }) => text).join("");

test.each([
  "Write-through keeps it under 5 ms,\n\n  even at peak load",
  "座席は二度と販売されません。予約は十分後に失効します。",
  "אף מושב לא נמכר פעמיים גם בעומס",
])("wraps %j like plain text", (text) => {
  const expected = wrapText(text, textFonts.small, 90).flatMap(({ lines }) => lines);
  expect(layoutText(text, textFonts.small, 90).lines.map(textOf)).toEqual(expected);
});

test("keeps a style across a line break, and indents nested items", () => {
  const { lines } = layoutText("- a **bold words**\n  1. b", textFonts.small, 65);
  expect(lines.map((line) => [line.marker, textOf(line), line.runs.at(-1)?.isBold])).toEqual([
    ["•", "a bold", true],
    [undefined, "words", true],
    ["1.", "b", false],
  ]);
  expect(lines[2]?.indent).toBeGreaterThan(2 * Number(lines[1]?.indent));
});

test("narrows only the widest column of a table", () => {
  const { lines, width } = layoutText(`|status|${"word ".repeat(30)}|\n|-|-|`, textFonts.small, 200);
  expect(width).toBeCloseTo(200);
  expect(lines.map(textOf)[0]).toBe("status");
});

test("fits text to its content only if it has a text size and wasn't resized", () => {
  const stored: Annotation = {
    id: "a",
    type: "text",
    text: "Buying a ticket online",
    size: defaultAnnotationSize.text,
  };
  expect(annotationSize(stored)).toEqual({ width: 220, height: 22 });
  const title = annotationSize({ ...stored, textSize: "large" });
  expect(title.width).toBeGreaterThan(300);
  expect(title.height).toBe(38);
  expect(annotationSize({ ...stored, textSize: "large", size: { width: 250, height: 22 } })).toEqual({
    width: 250,
    height: 76,
  });
});

test("lays out repetitive markup of the maximum length within the test's time limit", async () => {
  const piece = fc.constantFrom(
    "*",
    "**",
    "_",
    "`",
    "[",
    "](",
    "- ",
    "1. ",
    "|",
    "|-|\n",
    "\n",
    " ",
    "\t",
    "a",
    "<",
    "\\",
    "# ",
    "> ",
    "語",
  );
  const pattern = fc.array(piece, { minLength: 1, maxLength: 5 }).map((pieces) => pieces.join(""));
  await fc.assert(
    fc.property(pattern, pattern, (start, repeated) => {
      const { width, height } = layoutText(start.padEnd(limits.textFieldLength, repeated), textFonts.small, 220);
      expect(Number.isFinite(width + height)).toBe(true);
    }),
    {
      seed: 7,
      numRuns: bySize({ small: 4, full: 15 }),
      examples: [
        ["1. ", "\\"],
        ["", "- "],
        [`${"*a ".repeat(50)}\n`.repeat(32), `${" a*".repeat(50)}\n`],
      ],
    },
  );
});
