import { expect, onTestFinished, test, vi } from "vitest";
import { renameDesign } from "#src/core/design/commands/design-commands.ts";
import { setSetting } from "#src/core/design/commands/setting-commands.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { designWith, openSession } from "#tests/support/editor/session.ts";
import type { BackgroundAnalysisQuery } from "./ports.ts";

const twoInstances = { id: "a", key: "instances", value: 2, kinds: testKinds };

const plan: BackgroundAnalysisQuery = { type: "plan", load: 2, headroom: 0.3, mayReduce: false };

test("a background analysis runs on the current design, and its result records the revision", () => {
  const { session, backgroundAnalysisEngine, state } = openSession(designWith("a"));
  session.startBackgroundAnalysis(plan);
  expect(backgroundAnalysisEngine.requests).toEqual([{ design: state().design, question: plan }]);
  expect(state().plan).toEqual({ progress: { done: 0, total: null }, result: null, failure: null });
  backgroundAnalysisEngine.listener({ type: "progress", progress: { done: 4, total: 10 } });
  expect(state().plan.progress).toEqual({ done: 4, total: 10 });
  const value = { headroom: 0.3 } as never;
  backgroundAnalysisEngine.listener({ type: "result", value });
  expect(state().plan).toEqual({
    progress: null,
    result: { value, question: plan, revision: state().modelRevision, isComplete: true },
    failure: null,
  });
});

test("an edit stops a background analysis, and the previous result keeps its revision", () => {
  const { session, backgroundAnalysisEngine, state } = openSession(designWith("a"));
  session.startBackgroundAnalysis(plan);
  backgroundAnalysisEngine.listener({ type: "result", value: {} as never });
  const before = state().modelRevision;
  session.startBackgroundAnalysis(plan);
  session.run("Grow", setSetting, twoInstances);
  expect(backgroundAnalysisEngine.stopped).toBe(1);
  expect(state().plan.progress).toBeNull();
  expect(state().plan.result?.revision).toBe(before);
  expect(state().modelRevision).toBe(before + 1);
});

test("a new query replaces a running one of the same type, and stopping it clears the state", () => {
  const { session, backgroundAnalysisEngine, state } = openSession(designWith("a"));
  session.startBackgroundAnalysis(plan);
  session.startBackgroundAnalysis({ ...plan, load: 3 });
  expect(backgroundAnalysisEngine.stopped).toBe(1);
  session.stopBackgroundAnalysis("plan");
  expect(backgroundAnalysisEngine.stopped).toBe(2);
  expect(state().plan).toEqual({ progress: null, result: null, failure: null });
  session.stopBackgroundAnalysis("plan");
  expect(backgroundAnalysisEngine.stopped).toBe(2);
});

test("an identical running query isn't restarted unless the design changed", () => {
  const { session, backgroundAnalysisEngine } = openSession(designWith("a"));
  session.startBackgroundAnalysis(plan);
  session.startBackgroundAnalysis({ ...plan });
  expect(backgroundAnalysisEngine.requests).toHaveLength(1);
  session.run("Grow", setSetting, twoInstances);
  session.startBackgroundAnalysis(plan);
  expect(backgroundAnalysisEngine.requests).toHaveLength(2);
});

test("partial results are shown until a complete result exists, and never replace one", () => {
  const { session, backgroundAnalysisEngine, state } = openSession(designWith("a"));
  const question: BackgroundAnalysisQuery = { type: "whatIf", load: 1, whatIfEffects: [] };
  const emitResult = (load: number, isComplete: boolean) =>
    backgroundAnalysisEngine.listener({ type: isComplete ? "result" : "partial", value: { load } as never });
  session.startBackgroundAnalysis(question);
  emitResult(1, false);
  expect(state().whatIf).toMatchObject({ progress: { done: 0 }, result: { value: { load: 1 }, isComplete: false } });
  emitResult(2, true);
  expect(state().whatIf).toMatchObject({ progress: null, result: { value: { load: 2 }, isComplete: true } });
  session.run("Grow", setSetting, twoInstances);
  session.startBackgroundAnalysis(question);
  emitResult(3, false);
  expect(state().whatIf).toMatchObject({ progress: { done: 0 }, result: { value: { load: 2 }, isComplete: true } });
  emitResult(4, true);
  expect(state().whatIf).toMatchObject({ progress: null, result: { value: { load: 4 }, revision: state().revision } });
});

test("a failure message stays until the next query or edit", () => {
  const { session, backgroundAnalysisEngine, state } = openSession(designWith("a"));
  session.startBackgroundAnalysis(plan);
  backgroundAnalysisEngine.listener({ type: "failure", message: "It stopped." });
  expect(state().plan.failure).toBe("It stopped.");
  session.startBackgroundAnalysis(plan);
  expect(state().plan.failure).toBeNull();
  backgroundAnalysisEngine.listener({ type: "failure", message: "It stopped." });
  session.run("Grow", setSetting, twoInstances);
  expect(state().plan.failure).toBeNull();
});

test("the user is editing until edits and slider steps stop for most of a second", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { session, state } = openSession(designWith("a"));
  expect(state().isEditing).toBe(false);
  const changes = [
    () => session.setLoad(2),
    () => session.run("Grow", setSetting, twoInstances),
    () => session.setLoad(3),
  ];
  for (const change of changes) {
    change();
    vi.advanceTimersByTime(600);
    expect(state().isEditing).toBe(true);
  }
  vi.advanceTimersByTime(200);
  expect(state().isEditing).toBe(false);
});

test("closing the session stops running analyses", async () => {
  const { session, backgroundAnalysisEngine } = openSession(designWith("a"));
  session.run("Rename", renameDesign, { name: "B" });
  session.startBackgroundAnalysis(plan);
  await session.close();
  expect(backgroundAnalysisEngine.stopped).toBe(1);
});
