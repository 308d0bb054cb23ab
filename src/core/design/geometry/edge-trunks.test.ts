import { expect, test } from "vitest";
import { unique } from "#src/core/util/collections.ts";
import { seededRandom } from "#src/core/util/random.ts";
import { findBlockedRoutes, findMergeFaults } from "#tests/support/io/route-faults.ts";
import { range } from "#tests/support/sample-size.ts";
import { nodeSize } from "../node-sizes.ts";
import type { Box } from "./box.ts";
import type { EdgeEnds, StrokeStyle } from "./edge-ports.ts";
import { roundedPath, routeEdges } from "./edge-routing.ts";
import { fromSharedEnd } from "./edge-trunks.ts";
import { placeLabels } from "./place-labels.ts";

const gap = 60;
const cell = (column: number, row: number): Box => ({
  x: column * (nodeSize.width + gap),
  y: row * (nodeSize.height + gap),
  ...nodeSize,
});
const edge = (source: string, target: string, style: StrokeStyle = "solid"): EdgeEnds => ({
  id: source + target,
  source,
  target,
  style,
});
const square = new Map(Object.entries({ a: cell(0, 0), b: cell(0, 1), c: cell(1, 0), d: cell(1, 1) }));
const sharedEnds = (edges: readonly EdgeEnds[]) =>
  [...routeEdges(square, edges).values()].map(({ sharedEnd }) => sharedEnd);

test.each(["source", "target"] as const)(
  "20 edges with one %s use one lane, and their dashes start together",
  (end) => {
    const boxes = new Map([
      ["hub", cell(1, 8)],
      ...range(20).map((row) => [`n${row}`, cell(end === "source" ? 2 : 0, row)] as const),
    ]);
    const edges = range(20).map((row) => (end === "source" ? edge("hub", `n${row}`) : edge(`n${row}`, "hub")));
    const routes = [...routeEdges(boxes, edges).values()];
    expect(unique(routes.flatMap(({ points }) => points.slice(1, -1).map(({ x }) => x)))).toHaveLength(1);
    expect(
      unique(routes.map(({ points, sharedEnd }) => roundedPath(fromSharedEnd(points, sharedEnd)).split("L")[0])),
    ).toHaveLength(1);
  },
);

test("an edge merges at only one end", () => {
  const edges = [edge("a", "c"), edge("a", "d"), edge("b", "d")];
  expect(sharedEnds(edges)).toEqual(["source", "source", undefined]);
  expect(findMergeFaults(edges, routeEdges(square, edges))).toEqual([]);
  const routedAlone = new Map(edges.flatMap((one) => [...routeEdges(square, [one])]));
  expect(findMergeFaults(edges, routedAlone)).toContain("ad implies a false connection");
});

test.each([
  ["has another style", edge("a", "d", "dashed")],
  ["has the opposite direction", edge("d", "a")],
  ["is pinned", { ...edge("a", "d"), route: [{ x: 115 }] }],
  ["joins the same boxes", { ...edge("a", "c"), id: "again" }],
])("an edge doesn't merge if it %s", (_, other) => {
  expect(sharedEnds([edge("a", "c"), other])).toEqual([undefined, undefined]);
});

test("edges that skip a box in their column share a lane beside it, unless one is pinned", () => {
  const boxes = new Map(Object.entries({ a: cell(0, 0), b: cell(0, 1), c: cell(0, 2), d: cell(0, 3) }));
  const routes = routeEdges(boxes, [edge("a", "c"), edge("a", "d"), { ...edge("b", "d"), route: [{ x: -147 }] }]);
  expect([...routes.values()].map(({ points }) => points.map(({ x }) => x).join())).toEqual([
    "194,224,224,194",
    "194,224,224,194",
    "0,-50,-50,0",
  ]);
});

test("a label sits on its own branch, even if the trunk is longer", () => {
  const boxes = new Map(Object.entries({ a: cell(0, 0), b: cell(2, 8), c: cell(2, 9) }));
  const routes = routeEdges(boxes, [edge("a", "b"), edge("a", "c")]);
  const placed = placeLabels(routes, new Map([["ab", [{ width: 60, height: 22 }]]]), boxes.values());
  const y = cell(2, 8).y + nodeSize.height / 2;
  expect([placed.get("ab")?.center.y, routes.get("ab")?.label.y]).toEqual([y, y]);
});

test.each([0, 12])("random diagrams with tight gaps have no misleading lines (jitter %i)", (jitter) => {
  const styles = ["solid", "solid", "solid", "dashed", "double"] as const;
  const faults = range(60).flatMap((seed) => {
    const random = seededRandom(seed);
    const cells = unique(range(16).map(() => random.below(25)));
    const shift = (box: Box): Box => ({
      ...box,
      x: box.x + random.below(jitter + 1),
      y: box.y + random.below(jitter + 1),
    });
    const boxes = new Map(cells.map((at, index) => [`n${index}`, shift(cell(at % 5, Math.floor(at / 5)))]));
    const pick = (): string => `n${random.below(cells.length)}`;
    const edges = range(18)
      .map((index) => ({ ...edge(pick(), pick(), styles[random.below(styles.length)]), id: `e${index}` }))
      .filter(({ source, target }) => source !== target);
    const routes = routeEdges(boxes, edges);
    return [...findMergeFaults(edges, routes), ...findBlockedRoutes(boxes, routes)].map(
      (fault) => `seed ${seed}: ${fault}`,
    );
  });
  expect(faults).toEqual([]);
});
