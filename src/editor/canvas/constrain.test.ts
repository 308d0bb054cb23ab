import { expect, test } from "vitest";
import { roundPoint } from "#src/core/design/geometry/box.ts";
import { constrainAngle, constrainSquare } from "./constrain.ts";

const from = { x: 10, y: 10 };

test("constrainAngle snaps to 15 degree steps and keeps the length", () => {
  expect(roundPoint(constrainAngle(from, { x: 110, y: 15 }))).toEqual({ x: 110, y: 10 });
  expect(roundPoint(constrainAngle(from, { x: 90, y: 70 }))).toEqual({ x: 97, y: 60 });
});

test("constrainSquare uses the longer side, in the direction of the drag", () => {
  expect(constrainSquare(from, { x: -10, y: 110 })).toEqual({ x: -90, y: 110 });
});
