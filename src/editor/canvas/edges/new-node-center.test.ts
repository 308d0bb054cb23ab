import { expect, test } from "vitest";
import { computeNewNodeCenter } from "./new-node-center.ts";

const caller = { x: 0, y: 0, width: 194, height: 76 };

test.each([
  ["just to the right, almost aligned", { x: 300, y: 30 }, { x: 391, y: 38 }],
  ["far to the right and slightly lower", { x: 500, y: 80 }, { x: 500, y: 80 }],
  ["just below", { x: 90, y: 120 }, { x: 97, y: 166 }],
  ["just above", { x: 150, y: -60 }, { x: 150, y: -90 }],
  ["to the left", { x: -120, y: 38 }, { x: -197, y: 38 }],
  ["diagonally below", { x: 300, y: 260 }, { x: 300, y: 260 }],
])("positions the new node if a connection is dropped %s", (_name, released, center) => {
  expect(computeNewNodeCenter(caller, released)).toEqual(center);
});
