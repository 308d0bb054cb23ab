import { expect, test } from "vitest";
import { stretchBox } from "./stretch-box.ts";

const box = { x: 100, y: 100, width: 200, height: 100 };

test.each([
  ["a side changes one axis", { x: 1, y: 0 }, { x: 50, y: 30 }, false, { ...box, width: 250 }],
  ["the opposite corner stays", { x: -1, y: -1 }, { x: -100, y: 50 }, false, { x: 0, y: 150, width: 300, height: 50 }],
  ["Shift keeps the ratio", { x: 1, y: 1 }, { x: 200, y: 10 }, true, { ...box, width: 400, height: 200 }],
  ["the box never flips", { x: 1, y: 0 }, { x: -900, y: 0 }, false, { ...box, width: 20 }],
])("%s", (_, direction, offset, keepsRatio, expected) => {
  expect(stretchBox(box, direction, offset, keepsRatio)).toEqual(expected);
});
