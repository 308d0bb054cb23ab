import fc from "fast-check";
import { expect, test } from "vitest";
import { findToolbarPosition } from "./toolbar-position.ts";

const frame = { width: 1200, height: 800 };
const bar = { width: 260, height: 36 };
const selection = { x: 500, y: 400, width: 194, height: 76 };

test("the toolbar is centered above the selection", () => {
  expect(findToolbarPosition(selection, bar, [], frame)).toEqual({ x: 467, y: 346, ...bar });
});

test("the toolbar moves below the selection if a node or the canvas edge is above it", () => {
  const above = { ...selection, y: 300 };
  expect(findToolbarPosition(selection, bar, [above], frame)).toEqual({ x: 467, y: 494, ...bar });
  expect(findToolbarPosition({ ...selection, y: 10 }, bar, [], frame)?.y).toBe(104);
});

test("findToolbarPosition returns null if no free position is near the selection", () => {
  expect(findToolbarPosition(selection, bar, [{ x: 0, y: 0, ...frame }], frame)).toBeNull();
});

test("the toolbar never overlaps a node or leaves the canvas", () => {
  const box = fc.record({
    x: fc.integer({ min: -100, max: 1200 }),
    y: fc.integer({ min: -100, max: 800 }),
    width: fc.integer({ min: 20, max: 300 }),
    height: fc.integer({ min: 20, max: 200 }),
  });
  fc.assert(
    fc.property(fc.array(box, { maxLength: 20 }), (others) => {
      const position = findToolbarPosition(selection, bar, others, frame);
      if (position === null) return;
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
