import { expect, test } from "vitest";
import { isDeliberateSize } from "./draw-area.ts";

test.each([
  [200, 70, false],
  [20, 10, false],
  [150, 100, true],
  [240, 76, true],
  [194, 100, true],
])("a component drawn at %i by %i keeps that size: %s", (width, height, isKept) => {
  expect(isDeliberateSize({ kind: "undecided" }, { width, height })).toBe(isKept);
});
