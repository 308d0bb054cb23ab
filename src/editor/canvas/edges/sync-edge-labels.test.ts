import { expect, test } from "vitest";
import { overlaps } from "#src/core/design/geometry/box.ts";
import { outsideCountBox } from "#src/core/design/geometry/card-decorations.ts";
import { indexById } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { createCanvasStore } from "../canvas-store.ts";
import { syncEdgeLabels } from "./sync-edge-labels.ts";

function coversCorner(text: string): boolean {
  const nodes = [0, 130].map((y, index) => ({ id: index === 0 ? "api" : "orders", position: { x: 0, y } }));
  const view = { id: "view", members: ["api", "orders"], nodes };
  const design = sketchFrom(text);
  const { session } = openSession({ ...design, views: indexById([view]) });
  session.openView(view);
  const canvas = createCanvasStore(session);
  canvas.sync();
  syncEdgeLabels(canvas, session)();
  const { labels, boxes } = canvas.getState();
  const { center, shape } = required([...labels.values()][0], "label");
  const label = { ...shape, x: center.x - shape.width / 2, y: center.y - shape.height / 2 };
  return overlaps(label, outsideCountBox(required(boxes.get("api"), "card"), 1));
}

test("a connection's label avoids a card's count of outside connections", () => {
  const call = 'api -> orders: "save the new order"';
  expect([coversCorner(call), coversCorner(`web -> api; ${call}`)]).toEqual([true, false]);
});
