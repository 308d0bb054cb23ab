import { expect, test } from "vitest";
import { design, testKinds } from "#tests/support/design/sample-designs.ts";
import type { Design, DesignNode, Position } from "./document.ts";
import { overlaps } from "./geometry/box.ts";
import { sceneOf } from "./geometry/scene.ts";
import { placeNewNodes } from "./place-new-nodes.ts";

const { isContainer } = testKinds;

/** Returns the design with positions for only the given nodes. */
function withPositions(source: Design, knownPositions: Readonly<Record<string, Position>>): Design {
  const nodes = [...source.nodes].map(([id, { position: _, ...node }]): [string, DesignNode] => {
    const position = knownPositions[id];
    return [id, position === undefined ? node : { ...node, position }];
  });
  return { ...source, nodes: new Map(nodes) };
}

function runPlacement(
  source: Design,
  knownPositions: Readonly<Record<string, Position>> = {},
  asyncTargets: readonly string[] = [],
) {
  const before = withPositions(source, knownPositions);
  const added = new Set([...source.nodes.keys()].filter((id) => knownPositions[id] === undefined));
  const { positions, sizes } = placeNewNodes(before, added, {
    isContainer,
    isAsync: ({ target }) => asyncTargets.includes(target),
  });
  const nodes = [...before.nodes].map(([id, node]): [string, DesignNode] => {
    const [position, size] = [positions.get(id), sizes.get(id)];
    return [id, { ...node, ...(position && { position }), ...(size && { size }) }];
  });
  return { positions, sizes, after: { ...before, nodes: new Map(nodes) } };
}

const origin = { x: 0, y: 0 };

test("places callees one column to the right: in the caller's row, then below, then above", () => {
  const { positions } = runPlacement(design("api -> cache", "api -> db", "api -> api-2"), { api: { x: 100, y: 200 } });
  expect([...positions]).toEqual([
    ["cache", { x: 394, y: 200 }],
    ["db", { x: 394, y: 328 }],
    ["api-2", { x: 394, y: 72 }],
  ]);
});

test("places a caller one column to the left of an existing component", () => {
  const { positions } = runPlacement(design("client -> api"), { api: origin });
  expect([...positions]).toEqual([["client", { x: -294, y: 0 }]]);
});

test("places an async callee below its caller", () => {
  const { positions } = runPlacement(design("api -> db"), { api: origin }, ["db"]);
  expect([...positions]).toEqual([["db", { x: 0, y: 128 }]]);
});

test("continues downward if the diagram is as wide as the screen", () => {
  const { positions } = runPlacement(design("client -> api -> api-2 -> api-3 -> db"), { client: origin });
  expect([...positions.values()]).toEqual([
    { x: 294, y: 0 },
    { x: 588, y: 0 },
    { x: 882, y: 0 },
    { x: 882, y: 128 },
  ]);
});

test("places unconnected components below the diagram, at its left edge", () => {
  const { positions } = runPlacement(design("client -> api", "cache -> db"), { client: origin, api: { x: 294, y: 0 } });
  expect([...positions]).toEqual([
    ["cache", { x: 0, y: 128 }],
    ["db", { x: 294, y: 128 }],
  ]);
});

test("centers an entirely new diagram on the origin", () => {
  const { positions } = runPlacement(design("client -> api"));
  expect([...positions.values()]).toEqual([
    { x: -244, y: -38 },
    { x: 50, y: -38 },
  ]);
});

test("grows a group right and down, and moves only the components that it would cover", () => {
  const source = design("api -> cache", "zone: api cache", "db -> api-2", "db -> api-3");
  const zone = { x: 0, y: 0 };
  const knownPositions = {
    zone,
    api: { x: 24, y: 40 },
    db: { x: 300, y: 0 },
    "api-2": { x: 300, y: 400 },
    "api-3": { x: 900, y: 0 },
  };
  const sized = {
    ...source,
    nodes: new Map(source.nodes).set("zone", { id: "zone", kind: "zone", size: { width: 260, height: 140 } }),
  };
  const { positions, sizes } = runPlacement(sized, knownPositions);
  expect(sizes.get("zone")).toEqual({ width: 536, height: 140 });
  expect(positions.get("cache")).toEqual({ x: 318, y: 40 });
  expect([...positions.keys()].sort()).toEqual(["cache", "db"]);
  expect(positions.get("db")).toEqual({ x: 300, y: 168 });
});

test("places many components, some in groups, without overlaps", () => {
  const lines = Array.from({ length: 30 }, (_, index) => `api-${index} -> db-${index % 7}`);
  const { after } = runPlacement(design("client -> api-0", ...lines, "zone: db-1 db-2 db-3"), { client: origin });
  const { nodeBoxes } = sceneOf(after, isContainer);
  const boxes = [...nodeBoxes.values()];
  expect(boxes).toHaveLength(38);
  expect(boxes.flatMap((box, index) => boxes.slice(index + 1).filter((other) => overlaps(box, other)))).toEqual([]);
});
