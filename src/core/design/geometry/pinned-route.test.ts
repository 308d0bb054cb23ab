import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { PinnedSegment } from "../document.ts";
import type { Box } from "./box.ts";
import { routeEdges } from "./edge-routing.ts";

const size = { width: 200, height: 80 };
const boxes = (...corners: readonly (readonly [x: number, y: number])[]) =>
  new Map(corners.map(([x, y], index): [string, Box] => [`n${index}`, { x, y, ...size }]));
const route = (nodeBoxes: ReadonlyMap<string, Box>, pins: readonly PinnedSegment[]) =>
  routeEdges(nodeBoxes, [{ id: "e", source: "n0", target: "n1", route: pins }]).get("e")?.points;

describe("pinned segments", () => {
  // The box centers are (100, 40) and (700, 340).
  const pair = boxes([0, 0], [600, 300]);

  test("are positioned relative to the source's center", () => {
    expect(route(pair, [{ x: 350 }])).toEqual([
      { x: 200, y: 40 },
      { x: 450, y: 40 },
      { x: 450, y: 340 },
      { x: 600, y: 340 },
    ]);
  });

  test("are connected by the shortest free route", () => {
    const points = route(pair, [{ y: 100 }]) ?? [];
    // The edge leaves the source, drops to the pinned segment, follows it, and drops again before the target.
    expect(points.map(({ y }) => y)).toEqual([40, 40, 140, 140, 340, 340]);
    expect(points.at(-1)).toEqual({ x: 600, y: 340 });
  });

  test("are ignored while they cross a component", () => {
    const blocked = boxes([0, 0], [600, 300], [380, 130]);
    expect(route(blocked, [{ x: 350 }])).toEqual(route(blocked, []));
    // Only the last pinned segment crosses a node, so the route still follows the other two.
    const points = route(blocked, [{ x: 130 }, { y: 60 }, { x: 450 }]);
    expect(points?.slice(0, 3)).toEqual([
      { x: 200, y: 40 },
      { x: 230, y: 40 },
      { x: 230, y: 100 },
    ]);
  });

  test("stay fixed and displace nearby routes", () => {
    const nodeBoxes = boxes([0, 0], [600, 300], [0, 100], [600, 400]);
    const edges = [
      { id: "e", source: "n0", target: "n1", route: [{ x: 300 }] },
      { id: "other", source: "n2", target: "n3" },
      { id: "third", source: "n2", target: "n1" },
    ];
    const routes = routeEdges(nodeBoxes, edges);
    const verticalX = (id: string) => routes.get(id)?.points[1]?.x ?? Number.NaN;
    expect(verticalX("e")).toBe(400);
    expect(Math.abs(verticalX("other") - 400)).toBeGreaterThanOrEqual(3);
    expect(Math.abs(verticalX("third") - 400)).toBeGreaterThanOrEqual(3);
  });

  test("always produce a continuous, orthogonal route with the default endpoints", async () => {
    const pin = fc.oneof(
      fc.record({ x: fc.integer({ min: -900, max: 900 }) }),
      fc.record({ y: fc.integer({ min: -900, max: 900 }) }),
    );
    const corner = fc.tuple(fc.integer({ min: -600, max: 600 }), fc.integer({ min: -600, max: 600 }));
    await fc.assert(
      fc.property(fc.array(pin, { maxLength: 8 }), corner, corner, (pins, target, third) => {
        const points = route(boxes([0, 0], target, third), pins) ?? [];
        expect(points.length).toBeGreaterThan(1);
        for (const [index, to] of points.entries()) {
          const from = points[index - 1] ?? to;
          expect(from.x === to.x || from.y === to.y).toBe(true);
        }
        const free = route(boxes([0, 0], target, third), []) ?? [];
        // If the edge passes a box in its column, the pins also choose between its three pairs of sides.
        const direct = route(boxes([0, 0], target), []) ?? [];
        const sides = [-900, 900].map((x) => route(boxes([0, 0], target, third), [{ x }]) ?? []);
        const endsOf = (line: typeof points) => [line[0], line.at(-1)];
        const isBypass = free[0]?.y !== direct[0]?.y;
        expect((isBypass ? [direct, ...sides] : [free]).map(endsOf)).toContainEqual(endsOf(points));
      }),
      // In this example, two segments of the route share a corner.
      {
        examples: [
          [
            [{ y: -39 }, { y: 0 }],
            [0, 0],
            [-218, 0],
          ],
        ],
      },
    );
  });
});
