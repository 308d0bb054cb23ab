import { expect, test, vi } from "vitest";
import { renameDesign } from "#src/core/design/commands/design-commands.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import type { LayoutEngine, LayoutView } from "./ports.ts";

const shop = sketchFrom("users -> api -> db");

function startLayout() {
  const layout = vi.fn<LayoutEngine["layout"]>(async ({ nodes }) => ({
    positions: new Map([...nodes.keys()].map((id, index) => [id, { x: index * 777, y: 0 }])),
    sizes: new Map(),
  }));
  const { session, state } = openSession(shop, undefined, null, { layout });
  const [showProgress, reveal] = [vi.fn<LayoutView["showProgress"]>(), vi.fn()];
  session.setLayoutView({ measureFreeArea: () => ({ width: 500, height: 400 }), showProgress, reveal });
  const before = state().design;
  const done = session.autoLayout();
  const [request, cancel] = [layout.mock.lastCall?.[1], showProgress.mock.lastCall?.[1]];
  return { session, state, before, done, reveal, request, cancel, layout };
}

test("auto layout uses the free area, fits the result, and is one undo step", async () => {
  const { session, state, before, done, request, reveal } = startLayout();
  await done;
  expect([request?.area, state().undoLabel]).toEqual([{ width: 500, height: 400 }, "Auto layout"]);
  expect(reveal).toHaveBeenCalledWith(null);
  session.undo();
  expect(state().design).toEqual(before);
});

test("canceling stops the engine and discards its result", async () => {
  const { state, done, request, cancel } = startLayout();
  cancel?.();
  expect(request?.signal.aborted).toBe(true);
  await done;
  expect([state().canUndo, state().notice?.text]).toEqual([false, "Auto layout was canceled."]);
});

test("the result is discarded if the design changes in the meantime", async () => {
  const { session, state, done } = startLayout();
  session.run("Rename", renameDesign, { name: "Other" });
  await done;
  expect([state().undoLabel, state().notice?.text]).toEqual(["Rename", expect.stringContaining("design changed")]);
});

test("auto layout repeats the last direction", async () => {
  const { session, done, layout } = startLayout();
  await done;
  await session.autoLayout("down");
  await session.autoLayout();
  expect(layout.mock.calls.map(([, { direction }]) => direction)).toEqual(["right", "down", "down"]);
});
