import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { ScalingPlan, ScalingStep } from "#src/analysis/planning/scaling/scaling-plan.ts";
import type { Design } from "#src/core/design/document.ts";
import { succeed } from "#src/core/util/result.ts";
import { createActionRegistry } from "#src/editor/session/actions.ts";
import { undimmedComparisonSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { simulationBlockerSlice } from "#src/editor/ui-store/playback.ts";
import {
  changePlanSettings,
  previewLoad,
  scalingPlanSlice,
  scalingPreviewSlice,
} from "#src/editor/ui-store/scaling-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { designWith, followSession, openSession } from "#tests/support/editor/session.ts";
import { applyPreview } from "./apply-preview.ts";
import { cancelScalingPlan, syncScalingPlan } from "./sync-scaling-plan.ts";
import { syncScalingPreview } from "./sync-scaling-preview.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const step = (fromLoad: number, toLoad: number, design: Design): ScalingStep => ({
  fromLoad,
  toLoad,
  design,
  neededInDays: null,
  bottleneck: null,
  change: { type: "instances", moves: [] },
  sizes: [],
  monthlyCost: null,
  startingMonthlyCost: null,
  p99Ms: null,
});
const steps = [step(1, 10, designWith("api")), step(10, 100, designWith("api", "cache"))];
const plan: ScalingPlan = { load: 100, headroom: 0.3, steps, stop: null, notes: [], toMeasure: [] };
const idsOf = ({ nodes }: Design) => [...nodes.keys()];

async function openPlan() {
  const { session, state, backgroundAnalysisEngine: worker } = openSession(designWith("api"));
  const follower = followSession(state().design, "Preview");
  const ui = uiStore(session);
  const closers = [
    syncScalingPlan(session),
    syncScalingPreview({ session, actions: createActionRegistry() }, () => ({ ...follower, close() {} })),
  ];
  await vi.advanceTimersByTimeAsync(0);
  return {
    session,
    state,
    worker,
    follower,
    ui,
    view: () => ui.get(scalingPlanSlice),
    finish: () => worker.listener({ type: "result", value: plan }),
    size: (load: number, design: Design) =>
      worker.listener({ type: "result", value: { load, design, monthlyCost: null } }),
    edit: () => session.run("Add", () => succeed(designWith("api", "other")), null),
    close() {
      for (const close of closers) close();
    },
  };
}

test("a canceled plan stays canceled until it's restarted", async () => {
  const { session, worker, view, edit } = await openPlan();
  worker.listener({ type: "progress", progress: { done: 1.5, total: 2 } });
  expect(view()).toMatchObject({ status: "running", steps: [] });
  cancelScalingPlan(session);
  edit();
  await vi.advanceTimersByTimeAsync(1000);
  expect([view()?.status, worker.stopped, worker.requests.length]).toEqual(["canceled", 1, 1]);
  changePlanSettings(session, {});
  await vi.advanceTimersByTimeAsync(1000);
  expect(worker.requests.map(({ design }) => idsOf(design))).toEqual([["api"], ["api", "other"]]);
});

test("a preview leaves the design unchanged, and applying it is one undo step", async () => {
  const { session, state, follower, finish, ui } = await openPlan();
  previewLoad(session, 100);
  finish();
  expect([idsOf(follower.state().design), follower.state().load]).toEqual([["api", "cache"], 100]);
  expect(uiStore(follower.session).get(undimmedComparisonSlice)?.markers).toEqual(
    new Map([["cache", { changeType: "new", text: "Step 2" }]]),
  );
  expect([idsOf(state().design), state().canUndo]).toEqual([["api"], false]);
  applyPreview(session);
  expect([idsOf(state().design), state().load, ui.get(scalingPreviewSlice)]).toEqual([["api", "cache"], 100, null]);
  session.undo();
  expect([idsOf(state().design), state().canUndo]).toEqual([["api"], false]);
});

test("undo and redo of a plan move the load slider, unless the user has moved it", async () => {
  const { session, state, finish, edit } = await openPlan();
  finish();
  previewLoad(session, 100);
  applyPreview(session);
  edit();
  const loads = [session.undo, session.undo, session.redo, () => session.setLoad(3), session.undo].map((step) => {
    step();
    return state().load;
  });
  expect(loads).toEqual([100, 1, 100, 3, 3]);
});

test("dragging sizes one load at a time, and skips to the latest", async () => {
  const { session, worker, finish, size, ui } = await openPlan();
  finish();
  for (const load of [2, 3, 4, 50]) previewLoad(session, load);
  size(2, designWith("api"));
  expect(ui.get(scalingPreviewSlice)).toMatchObject({ load: 2, stepIndex: 0 });
  size(50, designWith("api", "cache"));
  expect(ui.get(scalingPreviewSlice)).toMatchObject({ load: 50, stepIndex: 1 });
  expect(worker.requests.slice(1).map(({ question }) => "load" in question && question.load)).toEqual([2, 50]);
  expect(worker.stopped).toBe(0);
});

test("a size that arrives after the preview ended isn't shown", async () => {
  const { session, finish, size, ui } = await openPlan();
  finish();
  previewLoad(session, 2);
  previewLoad(session, null);
  size(2, designWith("api"));
  expect(ui.get(scalingPreviewSlice)).toBeNull();
});

test("an edit ends the preview, so an outdated plan can't be applied", async () => {
  const { session, state, worker, view, finish, edit } = await openPlan();
  finish();
  previewLoad(session, 100);
  edit();
  applyPreview(session);
  expect(idsOf(state().design)).toEqual(["api", "other"]);
  expect(view()).toMatchObject({ status: "running", isStale: true });
  await vi.advanceTimersByTimeAsync(1000);
  expect(worker.requests).toHaveLength(2);
});

test("closing the plan ends the preview, and reopening it reuses the result", async () => {
  const { session, worker, view, finish, close, ui } = await openPlan();
  finish();
  previewLoad(session, 100);
  expect(ui.get(simulationBlockerSlice)).not.toBeNull();
  close();
  expect([view(), ui.get(scalingPreviewSlice), ui.get(simulationBlockerSlice)]).toEqual([null, null, null]);
  syncScalingPlan(session);
  await vi.advanceTimersByTimeAsync(1000);
  expect([view()?.status, worker.requests.length]).toEqual(["ready", 1]);
});

test("a failed search shows its error", async () => {
  const { worker, view } = await openPlan();
  worker.listener({ type: "failure", message: "Out of memory" });
  expect(view()).toMatchObject({ status: "failed", message: "Out of memory" });
});
