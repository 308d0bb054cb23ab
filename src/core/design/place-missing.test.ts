import { describe, expect, test } from "vitest";
import { moveNodes } from "./commands/move-nodes.ts";
import type { Design, DesignNode } from "./document.ts";
import { emptyDesign } from "./empty-design.ts";
import { containerPadding, nodeSize } from "./node-sizes.ts";
import { placeMissing } from "./place-missing.ts";
import { needsLayout } from "./queries.ts";

function designOf(nodes: readonly DesignNode[], edges: readonly (readonly [string, string])[]): Design {
  return {
    ...emptyDesign("layout"),
    nodes: new Map(nodes.map((node) => [node.id, node])),
    edges: new Map(
      edges.map(([source, target]) => [`${source}-${target}`, { id: `${source}-${target}`, source, target }]),
    ),
  };
}

const service = (id: string, parent?: string): DesignNode => ({
  id,
  kind: "service",
  ...(parent === undefined ? {} : { parent }),
});

describe("a design without positions", () => {
  test("places each node to the right of all its callers", () => {
    const design = designOf(
      ["db", "api", "client", "cache"].map((id) => service(id)),
      [
        ["client", "api"],
        ["api", "cache"],
        ["cache", "db"],
        ["api", "db"],
      ],
    );
    const { positions } = placeMissing(design);
    const x = (id: string) => positions.get(id)?.x ?? Number.NaN;
    expect(x("client")).toBeLessThan(x("api"));
    expect(x("api")).toBeLessThan(x("cache"));
    expect(x("cache")).toBeLessThan(x("db"));
  });

  test("gives every node a distinct position in a cycle of 3,000 nodes", () => {
    const ids = Array.from({ length: 3000 }, (_, index) => `n${index}`);
    const edges = ids.map((id, index): [string, string] => [id, ids[(index + 1) % ids.length] ?? id]);
    const { positions } = placeMissing(
      designOf(
        ids.map((id) => service(id)),
        edges,
      ),
    );
    expect(positions.size).toBe(ids.length);
    const taken = new Set([...positions.values()].map(({ x, y }) => `${x},${y}`));
    expect(taken.size).toBe(ids.length);
  });

  test("sizes nested groups to contain their children and titles", () => {
    const design = designOf(
      [service("region"), service("zone", "region"), service("a", "zone"), service("b", "zone"), service("out")],
      [
        ["a", "b"],
        ["b", "out"],
      ],
    );
    const { positions, sizes } = placeMissing(design);
    for (const [child, parent] of [
      ["a", "zone"],
      ["b", "zone"],
      ["zone", "region"],
    ] as const) {
      const position = positions.get(child);
      const parentSize = sizes.get(parent);
      const box = sizes.get(child) ?? nodeSize;
      expect(position?.x).toBeGreaterThanOrEqual(containerPadding.side);
      expect(position?.y).toBeGreaterThanOrEqual(containerPadding.top);
      expect((position?.x ?? 0) + box.width).toBeLessThanOrEqual((parentSize?.width ?? 0) - containerPadding.side);
      expect((position?.y ?? 0) + box.height).toBeLessThanOrEqual((parentSize?.height ?? 0) - containerPadding.bottom);
    }
    expect(positions.get("out")?.x).toBeGreaterThanOrEqual(sizes.get("region")?.width ?? Infinity);
    const placed = moveNodes(design, { positions, sizes });
    expect(placed.ok && needsLayout(placed.value)).toBe(false);
  });

  test("is deterministic", () => {
    const design = designOf([service("a"), service("b"), service("c")], [["a", "c"]]);
    expect(placeMissing(design)).toEqual(placeMissing(design));
  });
});

test("treats a diagram-only connection as pointing back to the caller", () => {
  const design = designOf([service("gateway"), service("phones")], []);
  const push = { id: "push", source: "gateway", target: "phones", drawnOnly: true };
  const { positions } = placeMissing({ ...design, edges: new Map([[push.id, push]]) });
  expect(positions.get("gateway")?.x).toBeGreaterThan(positions.get("phones")?.x ?? Number.NaN);
});

describe("a design with some positions", () => {
  test("leaves positioned nodes in place and places the rest clear of them", () => {
    const placed: DesignNode = { ...service("placed"), position: { x: 500, y: 40 } };
    const design = designOf([placed, service("new-1"), service("new-2")], []);
    const { positions } = placeMissing(design);
    expect(positions.has("placed")).toBe(false);
    expect(positions.get("new-1")).toEqual({ x: 500, y: 40 + nodeSize.height + 52 });
    expect(positions.get("new-2")?.x).toBeGreaterThanOrEqual(500 + nodeSize.width);
  });
});
