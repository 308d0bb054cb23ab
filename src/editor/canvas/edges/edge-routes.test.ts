import { describe, expect, it } from "vitest";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { findRouteTranslation, routeAll, routeMoved, sameGeometry } from "./edge-routes.ts";

/** Builds a row of nodes, each calling the next. */
function row(count: number): { readonly design: Design; readonly boxes: Map<string, Box> } {
  const nodes: DesignNode[] = [];
  const edges: DesignEdge[] = [];
  const boxes = new Map<string, Box>();
  for (let index = 0; index < count; index += 1) {
    nodes.push({ id: `n${index}`, kind: "service", position: { x: index * 300, y: 0 } });
    boxes.set(`n${index}`, { x: index * 300, y: 0, width: 194, height: 76 });
    if (index > 0) edges.push({ id: `e${index}`, source: `n${index - 1}`, target: `n${index}` });
  }
  const table = <Item extends { readonly id: string }>(items: readonly Item[]) =>
    new Map(items.map((item) => [item.id, item]));
  return { design: { ...emptyDesign("Row"), nodes: table(nodes), edges: table(edges) }, boxes };
}

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

describe("routeMoved", () => {
  it("reroutes only the edges of the moved node, with the same result as routeAll", () => {
    const { design, boxes } = row(100);
    const before = routeAll(design.edges.values(), boxes, new Map());
    const earlier = new Map(boxes);
    boxes.set("n50", { x: 15_000, y: 200, width: 194, height: 76 });
    const after = routeMoved([...design.edges.values()], boxes, earlier, before);
    const allRoutes = routeAll(design.edges.values(), boxes, new Map());
    for (const [id, route] of after) {
      if (id === "e50" || id === "e51") expect(route.points).toEqual(allRoutes.get(id)?.points);
      else expect(route).toBe(before.get(id));
    }
    expect(after.get("e50")).not.toBe(before.get("e50"));
    expect(after.size).toBe(99);
  });

  it("draws a straight line between the same endpoints when zoomed out", () => {
    const { design, boxes } = row(100);
    const before = routeAll(design.edges.values(), boxes, new Map());
    const earlier = new Map(boxes);
    boxes.set("n50", { x: 15_620, y: 0, width: 60, height: 76 });
    boxes.set("n52", { x: 15_800, y: 0, width: 60, height: 76 });
    const [near, far] = [false, true].map((isFar) =>
      routeMoved([...design.edges.values()], boxes, earlier, before, isFar).get("e50"),
    );
    expect(near?.points.length).toBeGreaterThan(2);
    expect(far?.points).toEqual([near?.points[0], near?.points.at(-1)]);
  });

  it("reuses unchanged routes", () => {
    const { design, boxes } = row(10);
    const before = routeAll(design.edges.values(), boxes, new Map());
    const after = routeMoved([...design.edges.values()], boxes, new Map(boxes), before);
    for (const [id, route] of after) expect(route).toBe(before.get(id));
  });

  it("translates edges between nodes that move together, and reroutes edges to stationary nodes", () => {
    const { design, boxes } = row(100);
    const before = routeAll(design.edges.values(), boxes, new Map());
    const earlier = new Map(boxes);
    for (const index of [40, 41, 42, 43])
      boxes.set(`n${index}`, { x: index * 300 + 24, y: 160, width: 194, height: 76 });
    const after = routeMoved([...design.edges.values()], boxes, earlier, before);
    expect(findRouteTranslation(before.get("e42"), after.get("e42"))).toEqual({ x: 24, y: 160 });
    expect(findRouteTranslation(before.get("e40"), after.get("e40"))).toBeNull();
    const allRoutes = routeAll(design.edges.values(), boxes, new Map());
    for (const [id, route] of allRoutes) expect(after.get(id)?.points).toEqual(route.points);
  });
});

describe("sameGeometry", () => {
  it("ignores names and settings, but detects changed positions and endpoints", () => {
    const { design } = row(3);
    const changed = (node: DesignNode): Design => ({ ...design, nodes: new Map(design.nodes).set(node.id, node) });
    const first = { id: "n0", kind: "service" };
    expect(sameGeometry(design, changed({ ...first, name: "Other", position: { x: 0, y: 0 } }))).toBe(true);
    expect(sameGeometry(design, changed({ ...first, position: { x: 1, y: 0 } }))).toBe(false);
    const edges = new Map(design.edges).set("e1", { id: "e1", source: "n0", target: "n2" });
    expect(sameGeometry(design, { ...design, edges })).toBe(false);
  });
});

it.each([{ y: 30 }, { height: 20 }])("routes a drag or resize among groups as it does the drop: %o", (change) => {
  const card = (index: number) => ({ x: index * 600, y: 0, width: 194, height: 76 });
  const before = new Map(Array.from({ length: 80 }, (_, index) => [`n${index}`, card(index)]));
  const edges = [...before.keys()].map((source, index) => ({ id: source, source, target: `n${index + 1}` }));
  const groups = [{ x: 900, y: -20, width: 200, height: 120 }];
  const after = new Map(before).set("n1", { ...card(1), ...change });
  const moved = routeMoved(edges, after, before, routeAll(edges, before, new Map(), groups), false, groups);
  expect(moved).toEqual(routeAll(edges, after, new Map(), groups));
  expect(moved).not.toEqual(routeAll(edges, after, new Map()));
});
