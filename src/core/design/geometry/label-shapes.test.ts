import { expect, test } from "vitest";
import { labelFont, labelShapes } from "./label-shapes.ts";

const linesOf = (label: string) => labelShapes(label).map(({ lines }) => lines);

test("offers one line for up to 24 characters, and two lines if that's narrower", () => {
  expect(linesOf("sold")).toEqual([["sold"]]);
  expect(linesOf("hold seat")).toEqual([["hold seat"], ["hold", "seat"]]);
});

test("wraps a longer label to two or three lines, and truncates the rest with an ellipsis", () => {
  expect(linesOf("find the seats that are free")).toEqual([
    ["find the seats", "that are free"],
    ["find the", "seats that", "are free"],
  ]);
  const [[first = "", second = ""] = []] = linesOf(`${"word ".repeat(20)}end`);
  expect([first.length <= 24, second.length <= 24, second.endsWith("…")]).toEqual([true, true, true]);
  const [[start = "", rest = ""] = []] = linesOf("x".repeat(60));
  expect([start.length, rest.length, rest.endsWith("…")]).toEqual([24, 24, true]);
});

test("ends with abbreviated forms of the standard phrases", () => {
  expect(linesOf("0.1% of requests").at(-1)).toEqual(["0.1%"]);
  expect(linesOf("10 per request").at(-1)).toEqual(["×10"]);
  const full = labelShapes("on cache miss").filter(({ isAbbreviated }) => !isAbbreviated);
  expect(full.map(({ lines }) => lines.join(" "))).not.toContain("on miss");
  expect(linesOf("on cache miss")).toContainEqual(["on miss"]);
});

test("prefers to break at a comma", () => {
  expect(linesOf("find the domain, on a miss")[0]).toEqual(["find the domain,", "on a miss"]);
});

test("scales the label's size by the zoom factor", () => {
  const [natural] = labelShapes("book");
  const [larger] = labelShapes("book", 2);
  expect(natural?.height).toBe(labelFont.lineHeight + 2 * labelFont.paddingY);
  expect(larger).toEqual({
    ...natural,
    width: 2 * (natural?.width ?? 0),
    height: 2 * (natural?.height ?? 0),
    scale: 2,
  });
});
