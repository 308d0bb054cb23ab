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
  return { session, state, before, done, reveal, cancel: showProgress.mock.lastCall?.[1], layout };
}

test("auto layout uses the free area, fits the result, and is one undo step", async () => {
  const { session, state, before, done, layout, reveal } = startLayout();
  await done;
  const request = layout.mock.lastCall?.[1];
  expect([request?.area, state().undoLabel]).toEqual([{ width: 500, height: 400 }, "Auto layout"]);
  expect(reveal).toHaveBeenCalledWith(null);
  session.undo();
  expect(state().design).toEqual(before);
});

test("canceling stops the engine and discards its result", async () => {
  const { state, done, layout, cancel } = startLayout();
  const aborted: boolean[] = [];
  layout.mockImplementationOnce(async (_design, { signal }) => {
    aborted.push(signal.aborted);
    cancel?.();
    aborted.push(signal.aborted);
    return {
      positions: new Map([...shop.nodes.keys()].map((id, index) => [id, { x: index * 777, y: 0 }])),
      sizes: new Map(),
    };
  });
  await done;
  expect(aborted).toEqual([false, true]);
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
