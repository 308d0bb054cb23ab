import { expect, test } from "vitest";
import type { Annotation, Design, DesignNode, Position } from "../document.ts";
import { emptyDesign } from "../empty-design.ts";
import { nodeSize } from "../node-sizes.ts";
import { type Box, overlaps } from "./box.ts";
import { routeEdges } from "./edge-routing.ts";
import { boundingBoxOf, sceneOf } from "./scene.ts";

function designOf(nodes: readonly DesignNode[], annotations: readonly Annotation[] = []): Design {
  return {
    ...emptyDesign(),
    nodes: new Map(nodes.map((node) => [node.id, node])),
    annotations: new Map(annotations.map((annotation) => [annotation.id, annotation])),
  };
}

const isContainer = (kind: string) => kind === "zone";

test("sums nested positions and lists outer groups first", () => {
  const scene = sceneOf(
    designOf([
      { id: "api", kind: "service", parent: "inner", position: { x: 5, y: 7 } },
      { id: "inner", kind: "zone", parent: "outer", position: { x: 10, y: 20 }, size: { width: 300, height: 200 } },
      { id: "outer", kind: "zone", position: { x: 100, y: 100 }, size: { width: 500, height: 400 } },
    ]),
    isContainer,
  );
  expect(scene.nodeBoxes.get("api")).toEqual({ x: 115, y: 127, ...nodeSize });
  expect(scene.containers.map(({ id, depth }) => [id, depth])).toEqual([
    ["outer", 0],
    ["inner", 1],
  ]);
  expect(scene.bounds).toEqual({ x: 100, y: 100, width: 500, height: 400 });
});

test("lays out nodes that have no position without moving the others", () => {
  const scene = sceneOf(
    designOf([
      { id: "placed", kind: "service", position: { x: 40, y: 50 } },
      { id: "new", kind: "service" },
    ]),
    isContainer,
  );
  expect(scene.nodeBoxes.get("placed")).toEqual({ x: 40, y: 50, ...nodeSize });
  expect(scene.nodeBoxes.has("new")).toBe(true);
  expect(scene.design.nodes.get("new")?.position).toBeDefined();
});

test("includes annotations in the bounds, and sizes freehand lines by their points", () => {
  const scene = sceneOf(
    designOf(
      [{ id: "zone", kind: "zone", position: { x: 0, y: 0 }, size: { width: 100, height: 100 } }],
      [
        { id: "note", type: "note", parent: "zone", position: { x: 10, y: 20 }, size: { width: 400, height: 30 } },
        { id: "line", type: "freehand", position: { x: 50, y: 50 }, points: [0, 0, -70, 10, 5, 300] },
        { id: "nowhere", type: "text" },
      ],
    ),
    isContainer,
  );
  expect(scene.annotations.map(({ annotation, box }) => [annotation.id, box])).toEqual([
    ["note", { x: 10, y: 20, width: 400, height: 30 }],
    ["line", { x: -20, y: 50, width: 75, height: 300 }],
  ]);
  expect(scene.bounds).toEqual({ x: -20, y: 0, width: 430, height: 350 });
});

test("an empty design has an empty scene", () => {
  expect(sceneOf(designOf([]), isContainer).bounds).toEqual({ x: 0, y: 0, width: 0, height: 0 });
});

test("routes connections around notes but not around text annotations", () => {
  const annotationBox: Box = { x: 300, y: -40, width: 200, height: 160 };
  const { x, y, ...size } = annotationBox;
  const pointsWith = (type: "note" | "text") => {
    const design = designOf(
      [
        { id: "api", kind: "service", position: { x: 0, y: 0 } },
        { id: "db", kind: "service", position: { x: 600, y: 0 } },
      ],
      [{ id: "words", type, position: { x, y }, size }],
    );
    const routes = routeEdges(sceneOf(design, isContainer).obstacles, [{ id: "call", source: "api", target: "db" }]);
    return routes.get("call")?.points ?? [];
  };
  const crossesAnnotation = (points: readonly Position[]) =>
    points.slice(1).some((to, index) => {
      const from = points[index] ?? to;
      return overlaps(annotationBox, boundingBoxOf([from, to].map((at) => ({ ...at, width: 0, height: 0 }))));
    });
  expect(pointsWith("text")).toHaveLength(2);
  expect(pointsWith("note").length).toBeGreaterThan(2);
  expect(crossesAnnotation(pointsWith("note"))).toBe(false);
});
