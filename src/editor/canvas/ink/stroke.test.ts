import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Position } from "#src/core/design/document.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { simplifyStroke, toStoredStroke } from "./stroke.ts";

const positionArbitrary = fc.record({ x: fc.integer({ min: -500, max: 500 }), y: fc.integer({ min: -500, max: 500 }) });

function distance(point: Position, line: readonly Position[]): number {
  const distanceToSegment = ([from, end]: readonly [Position, Position]) => {
    const [dx, dy] = [end.x - from.x, end.y - from.y];
    const square = dx ** 2 + dy ** 2;
    const at = square === 0 ? 0 : ((point.x - from.x) * dx + (point.y - from.y) * dy) / square;
    const clamped = Math.max(0, Math.min(1, at));
    return Math.hypot(from.x + clamped * dx - point.x, from.y + clamped * dy - point.y);
  };
  return Math.min(...line.slice(1).map((end, index) => distanceToSegment([line[index] ?? end, end])));
}

test("a simplified stroke stays within the tolerance of every input point", async () => {
  await fc.assert(
    fc.property(
      fc.array(positionArbitrary, { minLength: 2, maxLength: 60 }),
      fc.integer({ min: 1, max: 40 }),
      (points, tolerance) => {
        const line = simplifyStroke(points, tolerance);
        expect([line[0], line.at(-1)]).toEqual([points[0], points.at(-1)]);
        for (const point of points) expect(distance(point, line)).toBeLessThanOrEqual(tolerance + 1e-9);
      },
    ),
    { seed: 7, numRuns: bySize({ small: 75, full: 300 }) },
  );
});

test("simplifyStroke reduces a straight line to 2 points and any stroke to at most 400", () => {
  const straight = Array.from({ length: 50 }, (_, x) => ({ x, y: 2 * x }));
  expect(simplifyStroke(straight, 0.5)).toEqual([straight[0], straight[49]]);
  const scribble = Array.from({ length: bySize({ small: 600, full: 20_000 }) }, (_, x) => ({ x, y: 90 * (x % 2) }));
  expect(simplifyStroke(scribble, 0.5).length).toBeLessThanOrEqual(400);
});

test("toStoredStroke makes points relative to the stroke's corner and turns a tap into a dot", () => {
  expect(
    toStoredStroke([
      { x: 10.25, y: 8 },
      { x: 4.5, y: 12 },
    ]),
  ).toEqual({
    position: { x: 4, y: 8 },
    points: [6.3, 0, 0.5, 4],
  });
  expect(toStoredStroke([{ x: 3, y: 3 }]).points).toEqual([0, 0, 0.1, 0]);
});
