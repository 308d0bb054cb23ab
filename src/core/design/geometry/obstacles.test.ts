import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Box } from "./box.ts";
import { type Area, BoxIndex, intersectsArea } from "./box-index.ts";
import type { SideQuery } from "./box-sides.ts";
import { obstaclesOf } from "./obstacles.ts";

/** Uses few distinct coordinates so that boxes often align, overlap, or touch. */
const coordinate = fc.integer({ min: -6, max: 6 }).map((step) => step * 100);
const size = fc.constantFrom(50, 100, 700, 10_000);
const boxes = fc.array(fc.record({ x: coordinate, y: coordinate, width: size, height: size }), { maxLength: 40 });
const length = fc.constantFrom(1, 100, 5000);
const areas = fc
  .tuple(coordinate, coordinate, length, length)
  .map(([left, top, width, height]): Area => ({ left, top, right: left + width, bottom: top + height }));

test("intersection queries match a linear scan", async () => {
  await fc.assert(
    fc.property(boxes, areas, (all, area) => {
      const touched = all.filter((box) => intersectsArea(box, area));
      const index = new BoxIndex(all);
      expect(index.findIntersecting(area)).toEqual(touched);
      expect(index.isFree(area)).toBe(touched.length === 0);
      expect(obstaclesOf(all).count.within(area)).toBe(touched.length);
    }),
    { seed: 1, numRuns: 300 },
  );
});

const spansOf = ({ left, right, top, bottom }: Area) =>
  ({ x: { low: left, high: right }, y: { low: top, high: bottom } }) as const;

function sidesOf(box: Box, axis: "x" | "y") {
  return { low: box[axis], high: box[axis] + (axis === "x" ? box.width : box.height) };
}

test("findAdjacent returns the same nearest positions as a linear scan", async () => {
  await fc.assert(
    fc.property(
      boxes,
      areas,
      coordinate,
      fc.constantFrom("x", "y"),
      fc.integer({ min: 0, max: 3 }),
      (all, area, near, axis, left) => {
        const spans = spansOf(area);
        const query: SideQuery = {
          along: spans[axis],
          across: spans[axis === "x" ? "y" : "x"],
          except: all.slice(0, left),
          clearance: 12,
          near,
          within: { low: -350, high: 420 },
          maxCount: 3,
        };
        const nearest = (positions: readonly number[]) =>
          [...new Set(positions)]
            .sort((first, second) => Math.abs(first - near) - Math.abs(second - near) || first - second)
            .slice(0, query.maxCount);
        const positions = all
          .slice(left)
          .filter((box) => intersectsArea(box, area))
          .flatMap((box) => [sidesOf(box, axis).low - 12, sidesOf(box, axis).high + 12])
          .filter((at) => at >= -350 && at <= 420);
        expect(nearest(obstaclesOf(all).sides[axis].findAdjacent(query))).toEqual(nearest(positions));
      },
    ),
    { seed: 1, numRuns: 500 },
  );
});

test("freeSpanAround extends in both directions up to the first obstacle", async () => {
  await fc.assert(
    fc.property(boxes, coordinate, coordinate, length, fc.constantFrom("x", "y"), (all, at, low, spanLength, axis) => {
      const within = { low: at - 350, high: at + 350 };
      const across = { low, high: low + spanLength };
      const crossing = all.filter((box) => {
        const other = sidesOf(box, axis === "x" ? "y" : "x");
        return other.low < across.high && other.high > across.low;
      });
      const before = crossing.map((box) => sidesOf(box, axis).high).filter((high) => high <= at && high > within.low);
      const after = crossing.map((box) => sidesOf(box, axis).low).filter((start) => start >= at && start < within.high);
      expect(obstaclesOf(all).sides[axis].freeSpanAround(at, within, across, 6)).toEqual({
        low: Math.max(within.low, ...before.map((high) => Math.min(at, high + 6))),
        high: Math.min(within.high, ...after.map((start) => Math.max(at, start - 6))),
      });
    }),
    { seed: 1, numRuns: 500 },
  );
});
