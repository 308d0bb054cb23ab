import { expect, test } from "vitest";
import { required } from "#src/core/util/required.ts";
import type { Position } from "../document.ts";
import { sides, styleValues } from "../style/style.ts";
import {
  type Box,
  boxBetween,
  centerOf,
  distanceBetween,
  offsetBetween,
  overlaps,
  pointBox,
  segmentsAlong,
} from "./box.ts";
import { bendThrough } from "./direct-line.ts";
import { type EdgeEnds, outward } from "./edge-ports.ts";
import { lineRoute, routeEdges } from "./edge-routing.ts";
import { directionOf } from "./polyline.ts";

const card = (x: number, y: number): Box => ({ x, y, width: 194, height: 76 });
const at = (points: readonly Position[], index: number): Position => required(points.at(index), "a point");

function route(boxes: Record<string, Box>, edges: readonly Partial<EdgeEnds>[]) {
  const all = edges.map(
    (edge, index): EdgeEnds => ({ id: `${index}`, source: "a", target: "b", style: "solid", ...edge }),
  );
  return [...routeEdges(new Map(Object.entries(boxes)), all).values()];
}

test.each(sides.flatMap((from) => sides.map((to) => [from, to] as const)))(
  "an elbow line pinned from %s to %s uses those sides, and avoids every box",
  (sourceSide, targetSide) => {
    for (const b of [card(600, 0), card(600, 200), card(0, 200), card(-400, -200), card(-260, 10)])
      for (const pins of [[], [{ y: 400 }]]) {
        const boxes = { a: card(0, 0), b, between: card(300, 0) };
        const { points } = required(route(boxes, [{ sourceSide, targetSide, route: pins }])[0], "a route");
        expect(directionOf(at(points, 0), at(points, 1))).toEqual(outward[sourceSide]);
        expect(directionOf(at(points, -1), at(points, -2))).toEqual(outward[targetSide]);
        for (const segment of segmentsAlong(points).map((ends) => boxBetween(...ends))) {
          expect(segment.width * segment.height).toBe(0);
          expect(Object.values(boxes).filter((box) => overlaps(box, segment))).toEqual([]);
        }
      }
  },
);

test("the end that isn't pinned takes the side with the fewest turns", () => {
  expect(lineRoute(card(0, 0), card(400, 200), { sourceSide: "bottom" }).points).toHaveLength(3);
  expect(lineRoute(card(0, 0), card(400, 0), { targetSide: "top" }).points).toHaveLength(4);
});

test.each(styleValues.line)("%s lines end on an ellipse and a diamond", (line) => {
  const boxes = { a: card(0, 0), b: card(400, 200) };
  const edge = { line, shapes: { source: "ellipse", target: "diamond" } } as const;
  for (const { points } of route(boxes, [edge, edge])) {
    const start = offsetBetween(centerOf(boxes.a), at(points, 0));
    const end = offsetBetween(centerOf(boxes.b), at(points, -1));
    expect(Math.hypot(start.x / 97, start.y / 38)).toBeCloseTo(1, 2);
    expect(Math.abs(end.x / 97) + Math.abs(end.y / 38)).toBeCloseTo(1, 2);
  }
});

test.each(styleValues.line)("%s lines between the same boxes stay apart", (line) => {
  const routes = route({ a: card(0, 0), b: card(400, 0) }, [{ line }, { line }, { line, source: "b", target: "a" }]);
  for (const [index, { label }] of routes.entries())
    for (const other of routes.slice(0, index)) expect(distanceBetween(label, other.label)).toBeGreaterThan(10);
});

test.each(styleValues.line)("a %s arrow joins its two points exactly", (line) => {
  const start = { x: 0, y: 0 };
  for (const end of [{ x: 200, y: 9 }, { x: -90, y: 300 }, { x: 5, y: -200 }, start]) {
    const { points } = lineRoute(pointBox(start), pointBox(end), { line });
    expect(distanceBetween(at(points, 0), start) + distanceBetween(at(points, -1), end)).toBe(0);
  }
});

test("a curve passes through its bend, to the right of travel", () => {
  const { points, label, chord } = lineRoute(card(0, 0), card(400, 0), { line: "curved", bend: 50 });
  expect(label).toEqual({ x: 297, y: 88 });
  expect(points.some((point) => distanceBetween(point, label) < 0.01)).toBe(true);
  expect(bendThrough(required(chord, "a chord"), label)).toBe(50);
});

test.each(["elbow", "straight"] as const)("a tall card has level %s lines to the cards that it faces", (line) => {
  const boxes = { a: { x: 0, y: 0, width: 130, height: 220 }, b: card(300, 0), c: card(300, 110), d: card(300, 400) };
  const routes = route(
    boxes,
    ["b", "c", "d"].map((target) => ({ target, line })),
  );
  expect(routes.slice(0, 2).map(({ points }) => points.map(({ y }) => y))).toEqual([
    [38, 38],
    [148, 148],
  ]);
});

test("nearly aligned boxes of different sizes get no jog", () => {
  for (const height of [90, 125, 160, 400])
    expect(lineRoute(card(0, 0), { x: 300, y: 3, width: 130, height }, {}).points, `${height}`).toHaveLength(2);
});

test.each([{ color: "red" }, { dash: "dotted" }, { weight: "thick" }, { heads: "both" }] as const)(
  "a line with %o leaves its trunk",
  (style) => {
    const boxes = { a: card(0, 0), b: card(400, 100), c: card(400, 200), d: card(400, 300) };
    const routes = route(boxes, [{}, { target: "c" }, { target: "d", ...style }]);
    expect(routes.map(({ sharedEnd }) => sharedEnd)).toEqual(["source", "source", undefined]);
  },
);

test("a short curve bows toward its bend", () => {
  const { points, label } = lineRoute(card(0, 0), card(240, 0), { line: "curved", bend: 10 });
  expect(label.y - at(points, 0).y).toBeGreaterThan(5);
});

test("an elbow line attaches beside a straight one", () => {
  const routes = route({ a: card(0, 0), b: card(400, 0), c: card(400, 200) }, [{ target: "c" }, { line: "straight" }]);
  expect(routes.map(({ points }) => at(points, 0).y)).toEqual([56, 38]);
});
