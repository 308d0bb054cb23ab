import { expect, test } from "vitest";
import { middleSegments } from "./middle-segments.ts";

test("middleSegments skips the end segments and marks pinned ones", () => {
  const points = [
    { x: 0, y: 0 },
    { x: 40, y: 0 },
    { x: 40, y: 60 },
    { x: 90, y: 60 },
    { x: 90, y: 20 },
    { x: 120, y: 20 },
  ];
  expect(middleSegments(points, [{ axis: "y", at: 60 }])).toEqual([
    { axis: "x", at: 40, ordinal: 1, isPinned: false },
    { axis: "y", at: 60, ordinal: 2, isPinned: true },
    { axis: "x", at: 90, ordinal: 3, isPinned: false },
  ]);
  expect(middleSegments(points.slice(0, 2), [])).toEqual([]);
});
