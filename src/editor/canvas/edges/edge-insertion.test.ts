import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { EdgeRoute } from "#src/core/design/geometry/edge-routing.ts";
import { canInsertIntoEdge, findEdgeAt, findFreeCenterInColumn } from "./edge-insertion.ts";

const route = (...points: readonly (readonly [number, number])[]): EdgeRoute => ({
  points: points.map(([x, y]) => ({ x, y })),
  style: "solid" as const,
  sharedEnd: undefined,
  branch: [],
  label: { x: 0, y: 0 },
});
const routes = new Map([
  ["level", route([0, 0], [300, 0])],
  ["bent", route([0, 100], [150, 100], [150, 300])],
]);

test("findEdgeAt returns the nearest edge within range of a point", () => {
  expect(findEdgeAt(routes, { x: 120, y: 12 })).toBe("level");
  expect(findEdgeAt(routes, { x: 160, y: 220 })).toBe("bent");
  expect(findEdgeAt(routes, { x: 120, y: 50 })).toBeNull();
  expect(findEdgeAt(routes, { x: 400, y: 0 })).toBeNull();
});

test("canInsertIntoEdge accepts only a callable component with no edges", () => {
  const nodes = [
    { id: "free", kind: "worker" },
    { id: "used", kind: "worker" },
    { id: "web", kind: "client" },
    { id: "eu", kind: "region" },
  ];
  const design: Design = {
    ...emptyDesign("Shop"),
    nodes: new Map(nodes.map((node) => [node.id, node])),
    edges: new Map([["e", { id: "e", source: "web", target: "used" }]]),
  };
  expect(nodes.map(({ id }) => canInsertIntoEdge(design, id))).toEqual([true, false, false, false]);
});

test("findFreeCenterInColumn moves a node up or down to avoid overlapping others", () => {
  const size = { width: 194, height: 76 };
  const others = [
    { x: 0, y: 0, ...size },
    { x: 294, y: 0, ...size },
  ];
  const preferred = { x: 244, y: 38 };
  const { x, y } = findFreeCenterInColumn(others, preferred, size);
  expect(x).toBe(preferred.x);
  expect(Math.abs(y - preferred.y)).toBeGreaterThanOrEqual(76);
  expect(Math.abs(y - preferred.y)).toBeLessThan(200);
  expect(findFreeCenterInColumn([], preferred, size)).toBe(preferred);
});
