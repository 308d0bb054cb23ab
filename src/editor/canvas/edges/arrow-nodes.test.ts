import { expect, test } from "vitest";
import type { Annotation, Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { type FlowNode, flowNodesOf } from "../react-flow-nodes.ts";
import { storedPositionAfterMove, withArrowBoxes } from "./arrow-nodes.ts";

const arrow: Annotation = {
  id: "arrow",
  type: "arrow",
  position: { x: 300, y: 100 },
  ends: [{ at: "api" }, { x: 50, y: 200 }],
};

function nodesOf(annotation: Annotation, previous: ReadonlyMap<string, FlowNode> = new Map()): readonly FlowNode[] {
  const design: Design = {
    ...emptyDesign("Shop"),
    nodes: new Map([["api", { id: "api", kind: "service", position: { x: 0, y: 0 } }]]),
    annotations: new Map([[annotation.id, annotation]]),
  };
  return withArrowBoxes(
    flowNodesOf(design, () => false, new Set(), previous),
    previous,
  );
}

test("the box of an arrow annotation spans from the border of its attached node to its free end", () => {
  const found = nodesOf(arrow).find(({ id }) => id === "arrow");
  if (found === undefined) throw new Error("The arrow node is missing");
  const { x, y } = found.position;
  // The arrow starts at a node whose bottom-right corner is (194, 76) and whose center is (97, 38).
  expect(x).toBeGreaterThan(97);
  expect(y).toBeGreaterThan(76);
  expect([x + (found.width ?? 0), y + (found.height ?? 0)]).toEqual([350, 300]);
});

test("withArrowBoxes reuses an unchanged arrow and omits one attached to a missing node", () => {
  const before = new Map(nodesOf(arrow).map((node) => [node.id, node]));
  expect(nodesOf(arrow, before).find(({ id }) => id === "arrow")).toBe(before.get("arrow"));
  const dangling = { ...arrow, ends: [{ at: "gone" }, { x: 0, y: 0 }] };
  expect(nodesOf(dangling).map(({ id }) => id)).toEqual(["api"]);
});

test("storedPositionAfterMove offsets an arrow by the drag distance and returns a node's new position", () => {
  const [api, arrowNode] = nodesOf(arrow);
  if (api === undefined || arrowNode === undefined) throw new Error("The component or the arrow is missing");
  const to = { x: arrowNode.position.x + 7, y: arrowNode.position.y - 3 };
  expect(storedPositionAfterMove(arrowNode, arrowNode.position, to)).toEqual({ x: 307, y: 97 });
  expect(storedPositionAfterMove(api, { x: 0, y: 0 }, { x: 5, y: 6 })).toEqual({ x: 5, y: 6 });
});
