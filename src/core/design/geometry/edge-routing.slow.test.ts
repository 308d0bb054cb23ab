import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Position } from "../document.ts";
import { nodeSize } from "../node-sizes.ts";
import type { Box } from "./box.ts";
import type { EdgeEnds } from "./edge-ports.ts";
import { roundedPath, routeEdges } from "./edge-routing.ts";

const nodeBox = (x: number, y: number): Box => ({ x, y, ...nodeSize });
const edge = (source: string, target: string): EdgeEnds => ({ id: `${source}-${target}`, source, target });

/** Generates diagrams of up to 12 nodes and 20 edges, on a grid with space for routes. */
const diagrams = fc
  .record({
    places: fc.uniqueArray(
      fc.tuple(fc.integer({ min: 0, max: 5 }), fc.integer({ min: 0, max: 5 }), fc.integer({ min: -20, max: 20 })),
      { minLength: 2, maxLength: 12, selector: ([column, row]) => `${column},${row}` },
    ),
    ends: fc.array(fc.tuple(fc.nat(11), fc.nat(11)), { maxLength: 20 }),
  })
  .map(({ places: cells, ends }) => ({
    boxes: new Map(
      cells.map(([column, row, offset], index): [string, Box] => [
        `n${index}`,
        nodeBox(column * 320, row * 140 + offset),
      ]),
    ),
    edges: ends.map(([from, to], index) => ({
      id: `e${index}`,
      source: `n${from % cells.length}`,
      target: `n${to % cells.length}`,
    })),
  }));

function isOnBorder({ x, y }: Position, box: Box): boolean {
  const within = x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height;
  return within && (x === box.x || x === box.x + box.width || y === box.y || y === box.y + box.height);
}

describe("routeEdges invariants", () => {
  test("routes end on box borders, are orthogonal, and have finite coordinates", async () => {
    await fc.assert(
      fc.property(diagrams, ({ boxes, edges }) => {
        const routes = routeEdges(boxes, edges);
        expect(routes.size).toBe(edges.length);
        for (const { id, source, target } of edges) {
          const points = routes.get(id)?.points ?? [];
          expect(points.length).toBeGreaterThanOrEqual(2);
          expect(points.every(({ x, y }) => Number.isFinite(x) && Number.isFinite(y))).toBe(true);
          const [first, last] = [points[0], points.at(-1)];
          const [from, to] = [boxes.get(source), boxes.get(target)];
          if (!first || !last || !from || !to) throw new Error("Missing endpoint");
          expect(isOnBorder(first, from)).toBe(true);
          expect(isOnBorder(last, to)).toBe(true);
          for (const [index, point] of points.slice(1).entries()) {
            const before = points[index];
            expect(point.x === before?.x || point.y === before?.y).toBe(true);
          }
        }
      }),
    );
  });

  test("routes are deterministic", async () => {
    await fc.assert(
      fc.property(diagrams, ({ boxes, edges }) => {
        expect([...routeEdges(new Map(boxes), [...edges])]).toEqual([...routeEdges(boxes, edges)]);
      }),
    );
  });

  test("moving a box doesn't affect distant, unconnected routes", async () => {
    await fc.assert(
      fc.property(diagrams, fc.nat(11), fc.integer({ min: -90, max: 90 }), ({ boxes, edges }, boxIndex, distance) => {
        // Add a distant duplicate of the diagram that isn't connected to the original.
        const both = new Map(boxes);
        for (const [id, box] of boxes) both.set(`far-${id}`, { ...box, y: box.y + 5000 });
        const far = edges.map(({ id, source, target }) => ({
          id: `far-${id}`,
          source: `far-${source}`,
          target: `far-${target}`,
        }));
        const before = routeEdges(both, [...edges, ...far]);
        const moved = `n${boxIndex % boxes.size}`;
        const box = both.get(moved);
        if (box === undefined) throw new Error("Missing box");
        const after = routeEdges(new Map([...both, [moved, { ...box, x: box.x + distance, y: box.y + distance }]]), [
          ...edges,
          ...far,
        ]);
        for (const { id } of far) expect(after.get(id)).toEqual(before.get(id));
      }),
    );
  });

  test("routes don't depend on the order of the boxes", async () => {
    await fc.assert(
      fc.property(diagrams, ({ boxes, edges }) => {
        expect([...routeEdges(new Map([...boxes].reverse()), edges)]).toEqual([...routeEdges(boxes, edges)]);
      }),
    );
  });
});

test("routes around a box between the endpoints", () => {
  const boxes = new Map([
    ["a", nodeBox(0, 0)],
    ["wall", nodeBox(300, 0)],
    ["b", nodeBox(600, 0)],
  ]);
  const { points } = routeEdges(boxes, [edge("a", "b")]).get("a-b") ?? { points: [] };
  const wall = nodeBox(300, 0);
  for (const [index, to] of points.slice(1).entries()) {
    const from = points[index] ?? to;
    const passes =
      Math.max(from.x, to.x) > wall.x &&
      Math.min(from.x, to.x) < wall.x + wall.width &&
      Math.max(from.y, to.y) > wall.y &&
      Math.min(from.y, to.y) < wall.y + wall.height;
    expect(passes).toBe(false);
  }
});

test.each([
  ["below", nodeBox(100, 90)],
  ["above", nodeBox(100, -90)],
  ["right", nodeBox(208, 30)],
  ["left", nodeBox(-208, 30)],
])("routes to a nearby node (%s) through the gap between the nodes", (_name, near) => {
  const boxes = new Map([
    ["from", nodeBox(0, 0)],
    ["to", near],
  ]);
  const points = routeEdges(boxes, [edge("from", "to")]).get("from-to")?.points ?? [];
  const inside = points.slice(1).filter((to, index) => {
    const from = points[index] ?? to;
    const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
    return [...boxes.values()].some(
      ({ x, y, width, height }) => middle.x > x && middle.x < x + width && middle.y > y && middle.y < y + height,
    );
  });
  expect(points.length).toBeGreaterThan(1);
  expect(inside).toEqual([]);
});

test("gives edges between the same two columns separate lanes", () => {
  const boxes = new Map<string, Box>();
  for (const row of [0, 1, 2, 3]) {
    boxes.set(`l${row}`, nodeBox(0, row * 110));
    boxes.set(`r${row}`, nodeBox(320, row * 110));
  }
  const edges = [edge("l0", "r2"), edge("l1", "r3"), edge("l2", "r0"), edge("l3", "r1"), edge("l0", "r3")];
  const segments = [...routeEdges(boxes, edges).values()].map(({ points }) => points.slice(1, 3));
  for (const [index, [from, to]] of segments.entries()) {
    for (const [otherFrom, otherTo] of segments.slice(index + 1)) {
      if (!from || !to || !otherFrom || !otherTo) throw new Error("Expected a route with a bend");
      const overlap =
        Math.min(Math.max(from.y, to.y), Math.max(otherFrom.y, otherTo.y)) -
        Math.max(Math.min(from.y, to.y), Math.min(otherFrom.y, otherTo.y));
      if (overlap > 0) expect(Math.abs(from.x - otherFrom.x)).toBeGreaterThanOrEqual(7.9);
    }
  }
});

test("edges that fan out from one side don't cross", () => {
  const boxes = new Map([["hub", nodeBox(0, 165)]]);
  for (const row of [0, 1, 2, 3]) boxes.set(`t${row}`, nodeBox(320, row * 110));
  const lines = [
    ...routeEdges(
      boxes,
      [0, 1, 2, 3].map((row) => edge("hub", `t${row}`)),
    ).values(),
  ];
  const horizontal: { y: number; left: number; right: number; line: number }[] = [];
  const vertical: { x: number; top: number; bottom: number; line: number }[] = [];
  for (const [line, { points }] of lines.entries()) {
    for (const [index, to] of points.slice(1).entries()) {
      const from = points[index] ?? to;
      if (from.y === to.y)
        horizontal.push({ y: to.y, left: Math.min(from.x, to.x), right: Math.max(from.x, to.x), line });
      else vertical.push({ x: to.x, top: Math.min(from.y, to.y), bottom: Math.max(from.y, to.y), line });
    }
  }
  const crossings = horizontal.flatMap((one) =>
    vertical.filter(
      (other) =>
        one.line !== other.line &&
        other.x > one.left &&
        other.x < one.right &&
        one.y > other.top &&
        one.y < other.bottom,
    ),
  );
  expect(crossings).toEqual([]);
});

test("uses a straight line if the endpoints are nearly aligned", () => {
  const boxes = new Map([
    ["a", nodeBox(0, 0)],
    ["b", nodeBox(300, 12)],
  ]);
  expect(routeEdges(boxes, [edge("a", "b")]).get("a-b")?.points).toHaveLength(2);
});

test("skips edges to missing boxes", () => {
  expect(routeEdges(new Map([["a", nodeBox(0, 0)]]), [edge("a", "gone")]).size).toBe(0);
});

describe("roundedPath", () => {
  test("rounds each corner, with a smaller radius on short segments", () => {
    const points = [
      { x: 0, y: 0 },
      { x: 20, y: 0 },
      { x: 20, y: 6 },
      { x: 60, y: 6 },
    ];
    expect(roundedPath(points)).toBe("M0 0L17 0Q20 0 20 3L20 3Q20 6 23 6L60 6");
  });

  test("returns an empty string if there are no points", () => {
    expect(roundedPath([])).toBe("");
  });
});
