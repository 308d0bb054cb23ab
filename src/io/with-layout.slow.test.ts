import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { withAllExpanded } from "#src/core/design/collapse/set-collapsed.ts";
import { moveNodes } from "#src/core/design/commands/move-nodes.ts";
import type { Annotation, Design, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { type Box, type BoxesById, overlaps } from "#src/core/design/geometry/box.ts";
import { routeEdges } from "#src/core/design/geometry/edge-routing.ts";
import { labelShapes } from "#src/core/design/geometry/label-shapes.ts";
import { placeLabels } from "#src/core/design/geometry/place-labels.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { gridLayout } from "#src/core/design/layout/grid-layout.ts";
import { placeMissing } from "#src/core/design/place-missing.ts";
import { needsLayout } from "#src/core/design/queries.ts";
import { findContainmentErrors } from "#tests/support/design/containment-errors.ts";
import { nestedDesigns } from "#tests/support/design/nested-designs.ts";
import { applyTextSyntax } from "#tests/support/io/text-syntax.ts";
import { bySize, range } from "#tests/support/sample-size.ts";

const { isContainer } = kindDirectory;

function snapToGrid(design: Design, sourceBoxes: BoxesById): Design {
  const moved = moveNodes(design, gridLayout(design, { isContainer, sourceBoxes }));
  if (!moved.ok) throw new Error(moved.problem.message);
  return moved.value;
}

function withMissingPlaced(design: Design): Design {
  const moved = moveNodes(design, placeMissing(design, isContainer));
  if (!moved.ok) throw new Error(moved.problem.message);
  return moved.value;
}

/** Positions only the first nodes, as if a later import had added the others. */
function withFirstPlaced(design: Design, count: number): Design {
  const { nodes } = withMissingPlaced({ ...design, nodes: new Map([...design.nodes].slice(0, count)) });
  return { ...design, nodes: new Map([...design.nodes, ...nodes]) };
}

function expectValidLayout(design: Design): void {
  expect(needsLayout(design)).toBe(false);
  expect(findContainmentErrors(design)).toEqual([]);
  expect(findContainmentErrors(withAllExpanded(design, isContainer))).toEqual([]);
}

describe("containers enclose only their members, titles fit, and nothing overlaps", () => {
  const [searchRuns, quickRuns] = [bySize({ small: 12, full: 400 }), bySize({ small: 100, full: 3000 })];

  test("after a full layout", async () => {
    const property = fc.property(nestedDesigns(14), (design) => expectValidLayout(withLayout(design)));
    await fc.assert(property, { numRuns: searchRuns });
  });

  test("after a layout that follows a drawing in which boxes overlap", async () => {
    const corners = fc.array(fc.record({ x: fc.nat(600), y: fc.nat(400) }), { minLength: 12, maxLength: 12 });
    const property = fc.property(nestedDesigns(14), corners, (design, drawn) => {
      const boxes = new Map(drawn.map((corner, index) => [`n${index}`, { ...corner, width: 80, height: 60 }]));
      expectValidLayout(snapToGrid(design, boxes));
    });
    await fc.assert(property, { numRuns: searchRuns });
  });

  test.each([
    ["a view", withMissingPlaced],
    ["a re-import", withLayout],
  ])("after %s places the nodes that have no position", async (_, layOut) => {
    const property = fc.property(nestedDesigns(40), fc.integer({ min: 1, max: 30 }), (design, count) =>
      expectValidLayout(layOut(withFirstPlaced(design, count))),
    );
    await fc.assert(property, { numRuns: quickRuns });
  });

  test("after typed text adds groups line by line", async () => {
    const names = fc.uniqueArray(fc.nat(20), { minLength: 1, maxLength: 5 });
    const line = fc.tuple(names, fc.constantFrom("", "eu", "payments and billing for the checkout team in europe"));
    const property = fc.property(fc.array(line, { maxLength: 5 }), (lines) => {
      let design = emptyDesign();
      for (const [numbers, group] of lines) {
        const chain = numbers.map((number) => `service ${number}`).join(" -> ");
        design = applyTextSyntax(group === "" ? chain : `${group} { ${chain} }`, { design }).design;
      }
      expectValidLayout(design);
    });
    await fc.assert(property, { numRuns: searchRuns });
  });
});

/** Builds a design from chains such as "a b c". A word such as "zone/a" puts `a` in the group `zone`. */
function designOf(...chains: readonly string[]): Design {
  const nodes = new Map<string, DesignNode>();
  const edges = chains.flatMap((chain) => {
    const ids = chain.split(" ").map((word) => {
      const [id = "", parent] = word.split("/").reverse();
      if (parent !== undefined) nodes.set(parent, { id: parent, kind: "boundary" });
      if (!nodes.has(id)) nodes.set(id, { id, kind: id === "users" ? "client" : "service", ...(parent && { parent }) });
      return id;
    });
    return ids.slice(1).map((target, index) => ({ id: `${ids[index]}-${target}`, source: ids[index] ?? "", target }));
  });
  return { ...emptyDesign(), nodes, edges: new Map(edges.map((edge) => [edge.id, edge])) };
}

function boxesOf(design: Design): (id: string) => Box {
  const { nodeBoxes } = sceneOf(design, isContainer);
  return (id) => nodeBoxes.get(id) ?? expect.fail(`${id} has no box`);
}

test("keeps a new group clear of a component at the diagram's left edge, far from its caller", () => {
  const design = designOf("far", "api zone/db");
  const nodes = new Map(design.nodes)
    .set("far", { id: "far", kind: "service", position: { x: 0, y: 0 } })
    .set("api", { id: "api", kind: "service", position: { x: 2000, y: 0 } });
  // Other components take every cell near the caller.
  for (const row of range(17))
    for (const x of [1706, 2000, 2294])
      if (row !== 8 || x !== 2000)
        nodes.set(`${x}-${row}`, { id: `${x}-${row}`, kind: "service", position: { x, y: (row - 8) * 128 } });
  expectValidLayout(withLayout({ ...design, nodes }));
});

test("puts the client first and interchangeable servers in one column, in file order", () => {
  const box = boxesOf(withLayout(designOf("users lb web1 db", "lb web2 db", "lb web3 db")));
  const columns = ["users", "lb", "web1", "db"].map((id) => box(id).x);
  expect(columns).toEqual([0, 294, 588, 882]);
  expect(["web1", "web2", "web3"].map(box)).toMatchObject([0, 128, 256].map((y) => ({ x: 588, y })));
});

test.each([
  ["a chain of 20", designOf(range(20).join(" "))],
  ["a fan-out to 20", designOf(...range(20).map((index) => `api s${index}`))],
  ["20 unconnected components", designOf(...range(20).map((index) => `s${index}`))],
])("fits %s on a laptop screen at a zoom that shows names", (_, design) => {
  const { width, height } = sceneOf(withLayout(design, { target: { width: 1100, height: 620 } }), isContainer).bounds;
  expect(Math.min(1100 / width, 620 / height)).toBeGreaterThan(0.44);
});

test("widens the gaps until every label fits in full", () => {
  const plain = designOf("api orders", "api search", "api billing");
  const name = "Publishes asynchronous notifications";
  const design = withLayout({
    ...plain,
    edges: new Map([...plain.edges].map(([id, edge]) => [id, { ...edge, name }])),
  });
  const { nodeBoxes } = sceneOf(design, isContainer);
  const routes = routeEdges(nodeBoxes, [...design.edges.values()]);
  const shapes = new Map([...routes.keys()].map((id) => [id, labelShapes(name)]));
  const labels = [...placeLabels(routes, shapes, nodeBoxes.values(), "leave-out").values()];
  expect(labels.map(({ shape }) => shape.lines.join(" "))).toEqual([name, name, name]);
});

test("preserves the arrangement of a drawing, even against the direction of its calls", () => {
  const corners = { a: [300, 5], b: [150, 0], c: [2, 8], d: [145, 130] };
  const boxes = new Map(Object.entries(corners).map(([id, [x = 0, y = 0]]) => [id, { x, y, width: 48, height: 48 }]));
  const box = boxesOf(snapToGrid(designOf("a b c", "b d"), boxes));
  expect(["c", "b", "a", "d"].map(box)).toMatchObject([
    { x: 0, y: 0 },
    { x: 294, y: 0 },
    { x: 588, y: 0 },
    { x: 294, y: 128 },
  ]);
});

test("gives a collapsed group the space of one card", () => {
  const open = designOf(
    `users ${range(12)
      .map((index) => `zone/s${index}`)
      .join(" ")} db`,
  );
  const nodes = new Map(open.nodes).set("zone", { id: "zone", kind: "boundary", collapsed: true });
  expect(sceneOf(withLayout({ ...open, nodes }), isContainer).bounds).toMatchObject({ width: 782, height: 124 });
});

test("places notes clear of the diagram and of each other", () => {
  const notes = range(5).map(
    (index): Annotation => ({ id: `note${index}`, type: "note", text: "Read me. ".repeat(9) }),
  );
  const design = withLayout({
    ...designOf("users api db"),
    annotations: new Map(notes.map((note) => [note.id, note])),
  });
  const boxes = [...sceneOf(design, isContainer).obstacles.values()];
  expect(boxes).toHaveLength(8);
  expect(boxes.filter((box) => boxes.some((other) => other !== box && overlaps(box, other)))).toEqual([]);
});

test("is deterministic, and doesn't change a design that has positions", () => {
  const design = designOf("users zone/a zone/b db", "a db", "b a");
  const placed = withLayout(design);
  expect(withLayout(design)).toEqual(placed);
  expect(withLayout(placed)).toBe(placed);
});
