import { expect, test } from "vitest";
import { lockToAxis } from "./snap-moves.ts";

const origins = new Map([
  ["api", { position: { x: 100, y: 200 } }],
  ["db", { position: { x: 400, y: 50 } }],
]);

const moveBy = (x: number, y: number) =>
  [...origins].map(([id, { position }]) => ({
    type: "position" as const,
    id,
    position: { x: position.x + x, y: position.y + y },
  }));

test.each([
  { direction: "right", drag: moveBy(80, 10), locked: moveBy(80, 0) },
  { direction: "left", drag: moveBy(-80, 10), locked: moveBy(-80, 0) },
  { direction: "down", drag: moveBy(-10, 80), locked: moveBy(0, 80) },
  { direction: "up", drag: moveBy(10, -80), locked: moveBy(0, -80) },
])("a locked drag that goes mostly $direction moves every item only that way", ({ drag, locked }) => {
  expect(lockToAxis(drag, origins)).toEqual(locked);
});
