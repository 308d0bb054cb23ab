import { expect, test } from "vitest";
import { lockItems } from "#src/core/design/commands/style-commands.ts";
import { design } from "#tests/support/design/sample-designs.ts";
import { findDraggedFrameContents, findFrameContents } from "./frame-contents.ts";

test("findFrameContents returns items centered in the frame, except group children and pinned notes", () => {
  const shop = design("reader -> api", "zone: api", "api -> cache");
  const frame = { id: "frame", type: "frame" as const };
  const note = { id: "note", type: "note" as const, pinnedTo: "reader" };
  const withFrame = { ...shop, annotations: new Map([frame, note].map((item) => [item.id, item])) };
  const size = { width: 194, height: 76 };
  const boxes = new Map([
    ["frame", { x: 0, y: 0, width: 900, height: 400 }],
    ["reader", { x: 20, y: 40, ...size }],
    ["note", { x: 20, y: 130, ...size }],
    ["zone", { x: 300, y: 20, width: 300, height: 200 }],
    ["api", { x: 340, y: 60, ...size }],
    ["cache", { x: 850, y: 40, ...size }],
  ]);
  expect(findFrameContents(withFrame, boxes, "frame")).toEqual(["reader", "zone"]);
  expect(findFrameContents(withFrame, boxes, "zone")).toEqual([]);
  const locked = lockItems(withFrame, { ids: ["reader"], isLocked: true });
  expect(locked.ok && findFrameContents(locked.value, boxes, "frame")).toEqual(["zone"]);
});

test("findDraggedFrameContents omits items that already move with a group or are being dragged", () => {
  const shop = design("reader -> api", "zone: api");
  const frame = { id: "frame", type: "frame" as const };
  const note = { id: "note", type: "note" as const, parent: "zone" };
  const withFrame = { ...shop, annotations: new Map([frame, note].map((item) => [item.id, item])) };
  const size = { width: 194, height: 76 };
  const boxes = new Map([
    ["frame", { x: 0, y: 0, width: 900, height: 400 }],
    ["reader", { x: 20, y: 40, ...size }],
    ["zone", { x: 300, y: 20, width: 300, height: 300 }],
    ["api", { x: 340, y: 60, ...size }],
    ["note", { x: 340, y: 180, ...size }],
  ]);
  expect(findDraggedFrameContents(withFrame, boxes, ["frame"])).toEqual(["reader", "zone"]);
  expect(findDraggedFrameContents(withFrame, boxes, ["reader", "frame"])).toEqual(["zone"]);
  expect(findDraggedFrameContents(withFrame, boxes, ["reader"])).toEqual([]);
});
