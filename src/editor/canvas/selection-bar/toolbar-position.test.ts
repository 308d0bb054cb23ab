import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Box } from "#src/core/design/geometry/box.ts";
import { placeToolbar } from "./toolbar-position.ts";

const frame = { width: 1200, height: 800 };
const bar = { width: 260, height: 36 };
const selection = { x: 500, y: 400, width: 194, height: 76 };
const positionFor = (box: Box, items: Box[], lines: Box[] = []) =>
  placeToolbar(box, bar, frame, { overlays: [], items, lines });

test("the toolbar is centered above the selection", () => {
  expect(positionFor(selection, [])).toEqual({ x: 467, y: 338, ...bar });
});

test("the toolbar moves below the selection if a node or the canvas edge is above it", () => {
  const above = { ...selection, y: 300 };
  expect(positionFor(selection, [above])).toEqual({ x: 467, y: 502, ...bar });
  expect(positionFor({ ...selection, y: 10 }, []).y).toBe(112);
});

test("the toolbar avoids lines, unless they're everywhere", () => {
  expect(positionFor(selection, [], [{ x: 597, y: 0, width: 0, height: 400 }]).y).toBe(502);
  expect(positionFor(selection, [], [{ x: 0, y: 0, ...frame }]).y).toBe(338);
});

test("the toolbar goes to the top of the canvas if no free position is near the selection", () => {
  expect(positionFor(selection, [{ x: 0, y: 0, ...frame }])).toEqual({ x: 470, y: 8, ...bar });
});

test("a toolbar near the selection never overlaps a node or leaves the canvas", async () => {
  const box = fc.record({
    x: fc.integer({ min: -100, max: 1200 }),
    y: fc.integer({ min: -100, max: 800 }),
    width: fc.integer({ min: 20, max: 300 }),
    height: fc.integer({ min: 20, max: 200 }),
  });
  await fc.assert(
    fc.property(fc.array(box, { maxLength: 20 }), (others) => {
      const position = positionFor(selection, others);
      if (position.y === 8) return;
      expect(position.x).toBeGreaterThanOrEqual(0);
      expect(position.x + position.width).toBeLessThanOrEqual(frame.width);
      expect(position.y).toBeGreaterThanOrEqual(0);
      expect(position.y + position.height).toBeLessThanOrEqual(frame.height);
      for (const other of [selection, ...others]) {
        const isApart =
          position.x >= other.x + other.width ||
          other.x >= position.x + position.width ||
          position.y >= other.y + other.height ||
          other.y >= position.y + position.height;
        expect(isApart).toBe(true);
      }
    }),
    { seed: 1, numRuns: 300 },
  );
});
