import { expect, test } from "vitest";
import { nodeSize } from "../node-sizes.ts";
import type { Box } from "./box.ts";
import { routeEdges } from "./edge-routing.ts";

const nodeBox = (x: number, y: number): Box => ({ x, y, ...nodeSize });

test("edges run straight into a box that's wide enough to face each of their sources", () => {
  const boxes = new Map([
    ["left", nodeBox(0, 0)],
    ["right", nodeBox(600, 0)],
    ["wide", { x: 0, y: 200, width: 920, height: 460 }],
  ]);
  const routes = routeEdges(
    boxes,
    ["left", "right"].map((source) => ({ id: source, source, target: "wide" })),
  );
  expect([...routes.values()].map(({ points }) => points.map(({ x }) => x))).toEqual([
    [97, 97],
    [697, 697],
  ]);
});
