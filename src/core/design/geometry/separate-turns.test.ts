import { expect, test } from "vitest";
import { nodeSize } from "../node-sizes.ts";
import type { Box } from "./box.ts";
import { routeEdges } from "./edge-routing.ts";

const nodeBox = (x: number, y: number): Box => ({ x, y, ...nodeSize });

/** Returns the length over which the first two routes overlap, in canvas units. */
function overlapLength(boxes: Readonly<Record<string, Box>>, calls: readonly (readonly [string, string])[]): number {
  const edges = calls.map(([source, target]) => ({ id: `${source}-${target}`, source, target }));
  const [one = [], other = []] = [...routeEdges(new Map(Object.entries(boxes)), edges).values()].map(({ points }) =>
    points.slice(1).map((to, index) => [points[index] ?? to, to] as const),
  );
  let sum = 0;
  for (const [from, to] of one) {
    for (const [start, end] of other) {
      for (const [across, along] of [
        ["x", "y"],
        ["y", "x"],
      ] as const) {
        const isParallel = from[across] === to[across] && start[across] === end[across];
        if (!isParallel || Math.abs(from[across] - start[across]) >= 6) continue;
        const low = Math.max(Math.min(from[along], to[along]), Math.min(start[along], end[along]));
        const high = Math.min(Math.max(from[along], to[along]), Math.max(start[along], end[along]));
        sum += Math.max(0, high - low);
      }
    }
  }
  return sum;
}

test("routes from two callers to one component don't overlap", () => {
  const boxes = {
    shop: nodeBox(906, 132),
    till: nodeBox(282, 372),
    orders: nodeBox(-24, 372),
    stock: nodeBox(-24, 550),
  };
  expect(
    overlapLength(boxes, [
      ["shop", "orders"],
      ["till", "orders"],
      ["till", "stock"],
    ]),
  ).toBe(0);
});

test("routes don't overlap if one ends at the height where another starts", () => {
  const boxes = { one: nodeBox(0, 372), up: nodeBox(600, 228), other: nodeBox(-200, 0), down: nodeBox(600, 372) };
  expect(
    overlapLength(boxes, [
      ["one", "up"],
      ["other", "down"],
    ]),
  ).toBe(0);
});
