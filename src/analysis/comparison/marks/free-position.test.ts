import { expect, test } from "vitest";
import { findFreePosition } from "./free-position.ts";

const box = { x: 0, y: 0, width: 194, height: 76 };

test("findFreePosition doesn't move a box that overlaps nothing", () => {
  expect(findFreePosition(box, [{ ...box, y: 77 }])).toEqual(box);
});

test("findFreePosition moves an overlapping box to the nearest free position", () => {
  expect(findFreePosition(box, [box])).toEqual({ ...box, y: -106 });
  expect(findFreePosition(box, [box, { ...box, y: -106 }])).toEqual({ ...box, y: 106 });
});

test("findFreePosition doesn't move the box if no position is free", () => {
  expect(findFreePosition(box, [{ x: -1e6, y: -1e6, width: 2e6, height: 2e6 }])).toEqual(box);
});
