import { expect, test } from "vitest";
import { noteLeaderLine } from "./note-leader-line.ts";

const nodeBox = { x: 0, y: 0, width: 194, height: 76 };
const size = { width: 194, height: 37 };

test.each([
  ["below", { x: 0, y: 89 }, { x: 22, y: 89 }, { x: 22, y: 76 }],
  ["above", { x: 0, y: -50 }, { x: 22, y: -13 }, { x: 22, y: 0 }],
  ["right of", { x: 207, y: 0 }, { x: 207, y: 18.5 }, { x: 194, y: 18.5 }],
  ["left of", { x: -207, y: 0 }, { x: -13, y: 18.5 }, { x: 0, y: 18.5 }],
  ["diagonally below", { x: 220, y: 100 }, { x: 220, y: 100 }, { x: 194, y: 76 }],
])("connects the nearest borders if the note is %s its component", (_name, position, from, to) => {
  expect(noteLeaderLine({ ...position, ...size }, nodeBox)).toEqual([from, to]);
});

test("returns null if the note overlaps its component", () => {
  expect(noteLeaderLine({ x: 10, y: 10, ...size }, nodeBox)).toBeNull();
});
