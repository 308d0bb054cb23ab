import { expect, test } from "vitest";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { type Box, expandBox } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { indexById, lookUpAll } from "#src/core/util/collections.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { awsStore } from "#tests/support/realistic/realistic-designs.ts";
import { findItemsInArea } from "./area-selection.ts";
import { createCanvasStore } from "./canvas-store.ts";

function canvasOf(design: Design) {
  const canvas = createCanvasStore(openSession(design).session);
  canvas.sync();
  const state = canvas.getState();
  return {
    routes: state.routes,
    around: (ids: readonly string[], margin = 4) => expandBox(boundingBoxOf(lookUpAll(state.boxes, ids)), margin),
    select(area: Box) {
      const { nodes, edges } = findItemsInArea(state, new Map(), area);
      return [...nodes, ...edges].sort();
    },
  };
}

const aws = canvasOf(awsStore.open());

test("selects a row inside nested containers, without the containers or the connections that leave it", () => {
  const row = ["undecided-14", "undecided-19", "undecided-20", "undecided-5"];
  expect(aws.select(aws.around(row))).toEqual(row);
});

test("selects a container only if the area encloses it", () => {
  const contents = ["undecided-8", "undecided-8-to-undecided-9", "undecided-9"];
  expect(aws.select(aws.around(["network-3"], -1))).toEqual(contents);
  expect(aws.select(aws.around(["network-3"], 1))).toEqual(["network-3", ...contents]);
});

test("selects an icon without its invisible margin, but not for touching that margin", () => {
  const card = aws.around(["undecided-19"], 0);
  expect(aws.select(expandBox(card, -20, 0))).toEqual(["undecided-19"]);
  expect(aws.select({ ...card, width: 20 })).toEqual([]);
});

test("selects a connection by itself if the area encloses its line", () => {
  const id = "undecided-16-to-undecided-17";
  const points = aws.routes.get(id)?.points ?? [];
  const line = boundingBoxOf(points.map((point) => ({ ...point, width: 0, height: 0 })));
  expect(aws.select(expandBox(line, 4))).toEqual([id]);
  expect(aws.select(expandBox(line, -4, 4))).toEqual([]);
});

test("selects an invisible group with all of its members, and not with some", () => {
  const frame = { position: { x: 0, y: 0 }, size: { width: 600, height: 200 } };
  const nodes = indexById<DesignNode>([
    { id: "group", kind: "boundary", name: "Group", settings: { purpose: "group" }, ...frame },
    { id: "one", kind: "service", parent: "group", position: { x: 40, y: 50 } },
    { id: "two", kind: "service", parent: "group", position: { x: 340, y: 50 } },
  ]);
  const { around, select } = canvasOf({ ...emptyDesign(), nodes });
  expect(select(around(["one"]))).toEqual(["one"]);
  expect(select(around(["one", "two"]))).toEqual(["group", "one", "two"]);
});
