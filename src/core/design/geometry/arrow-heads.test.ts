import { expect, test } from "vitest";
import { headLength, shortenEnd, tipOf } from "./arrow-heads.ts";

test("tipOf returns the last point and the direction of the last segment", () => {
  const corner = { x: 100, y: 0 };
  expect(tipOf([{ x: 0, y: 0 }, corner])).toEqual({ x: 100, y: 0, degrees: 0 });
  expect(tipOf([{ x: 0, y: 0 }, corner, { x: 100, y: 50 }])).toEqual({ x: 100, y: 50, degrees: 90 });
  expect(tipOf([corner, { x: 0, y: 0 }])?.degrees).toBe(180);
  expect(
    tipOf([
      { x: 0, y: 0 },
      { x: 10, y: -10 },
    ])?.degrees,
  ).toBeCloseTo(-45, 9);
  // A duplicate point has no direction, so it's skipped.
  expect(tipOf([{ x: 0, y: 0 }, corner, corner])?.degrees).toBe(0);
  expect(tipOf([corner])).toBeNull();
});

test("shortenEnd preserves corners, and does nothing if the last segment is too short", () => {
  const line = [
    { x: 0, y: 0 },
    { x: 100, y: 0 },
    { x: 100, y: 30 },
  ];
  expect(shortenEnd(line, 5)).toEqual([
    { x: 0, y: 0 },
    { x: 100, y: 0 },
    { x: 100, y: 25 },
  ]);
  expect(shortenEnd(line, 40)).toBe(line);
});

test("headLength is at least 8 and grows with the stroke width", () => {
  expect(headLength(1.25)).toBe(8);
  expect(headLength(5)).toBeGreaterThan(headLength(3));
});
