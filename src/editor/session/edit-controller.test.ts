import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { addAnnotation, updateAnnotation } from "#src/core/design/commands/annotation-commands.ts";
import { renameDesign } from "#src/core/design/commands/design-commands.ts";
import { moveNodes } from "#src/core/design/commands/move-nodes.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { setSetting } from "#src/core/design/commands/setting-commands.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { designWith, openSession } from "#tests/support/editor/session.ts";

beforeEach(() => {
  vi.useFakeTimers({ now: 1_700_000_000_000 });
});
afterEach(() => {
  vi.useRealTimers();
});

function open() {
  const opened = openSession(designWith("a", "b"));
  const { session, state } = opened;
  const write = (text: string, id = "a") => {
    for (let end = 1; end <= text.length; end += 1)
      session.run(`Rename to ${text.slice(0, end)}`, renameNode, { id, name: text.slice(0, end) });
  };
  return { ...opened, write, name: (id = "a") => state().design.nodes.get(id)?.name };
}

describe("editing a field", () => {
  test("is one undo step from focus to blur, regardless of duration", () => {
    const { session, write, name, state } = open();
    session.enterField("name");
    write("Orders");
    vi.advanceTimersByTime(600_000);
    write("Orders API");
    session.leaveField("name");
    session.enterField("name");
    write("Payments");
    session.leaveField("name");
    write("x");
    expect(state().undoLabel).toBe("Rename to x");
    session.undo();
    session.undo();
    expect(name()).toBe("Orders API");
    session.undo();
    expect(name()).toBeUndefined();
    expect(state().canUndo).toBe(false);
    session.redo();
    expect(name()).toBe("Orders API");
  });

  test("adds no undo step if the value ends up unchanged", () => {
    const { session, write, state } = open();
    session.run("Rename", renameNode, { id: "a", name: "Orders" });
    session.enterField("name");
    write("Payments");
    session.run("Rename", renameNode, { id: "a", name: "Orders" });
    session.leaveField("name");
    session.undo();
    expect(state().canUndo).toBe(false);
  });

  test("creates one stored version, regardless of the number of saves", async () => {
    const { session, storage, write } = open();
    session.enterField("name");
    for (const word of ["O", "Ord", "Orders"]) {
      write(word);
      await session.flush();
    }
    session.leaveField("name");
    session.enterField("name");
    write("Payments");
    await session.flush();
    session.leaveField("name");
    session.run("Move", moveNodes, { positions: new Map([["a", { x: 5, y: 5 }]]) });
    await session.flush();
    expect(storage.replacedVersions).toEqual([false, true, true, false, false]);
  });

  test("merges with a preceding gesture whose key is the field name", () => {
    const { session, state } = open();
    const annotation = { id: "n", type: "note" } as const;
    session.run("Add a note", addAnnotation, { annotation, kinds: testKinds }, "n");
    vi.advanceTimersByTime(5000);
    session.enterField("n");
    session.run("Edit", updateAnnotation, { annotation: { ...annotation, text: "Words" }, kinds: testKinds });
    session.leaveField("n");
    expect(state().undoLabel).toBe("Add a note");
    session.undo();
    expect(state()).toMatchObject({ canUndo: false, design: { annotations: new Map() } });
    session.run("Add a note", addAnnotation, { annotation, kinds: testKinds }, "n");
    session.enterField("n");
    session.run("Remove the note", removeItems, { ids: ["n"] });
    expect(state().canUndo).toBe(false);
  });

  test("continues if the same field is focused again, and ends if another field is focused", () => {
    const { session, state } = open();
    session.enterField("n");
    session.run("Rename", renameDesign, { name: "One" });
    session.enterField("n");
    session.run("Rename", renameDesign, { name: "Design" });
    expect(state().canUndo).toBe(false);
    session.enterField("other");
    session.leaveField("n");
    session.run("Rename", renameDesign, { name: "One" });
    session.run("Rename", renameDesign, { name: "Two" });
    session.leaveField("other");
    session.undo();
    expect(state()).toMatchObject({ canUndo: false, design: { name: "Design" } });
  });
});

describe("analysis requests", () => {
  test("moving a node, adding a note, or renaming the design doesn't start or stop an analysis", () => {
    const { session, engine, backgroundAnalysisEngine, state } = open();
    const { modelRevision, revision } = state();
    session.startBackgroundAnalysis({ type: "whatIf", load: 1, whatIfEffects: [] });
    session.run("Move", moveNodes, { positions: new Map([["a", { x: 7, y: 7 }]]) });
    session.run("Note", addAnnotation, { annotation: { id: "n", type: "note" }, kinds: testKinds });
    session.run("Rename", renameDesign, { name: "Shop" });
    session.undo();
    expect(state()).toMatchObject({ modelRevision, revision: revision + 4 });
    expect(engine.requests).toHaveLength(1);
    expect(backgroundAnalysisEngine.stopped).toBe(0);
  });

  test("renaming a node triggers one analysis on blur and keeps a finished simulation valid", () => {
    const { session, engine, simulator, backgroundAnalysisEngine, write, state } = open();
    session.simulate({ load: 1, seconds: 60, intervalMs: 1000, effects: [], speed: 1 });
    simulator.listener({
      type: "report",
      report: { series: [], happenings: [] } as never,
      traces: [],
    });
    session.startBackgroundAnalysis({ type: "whatIf", load: 1, whatIfEffects: [] });
    session.enterField("name");
    write("A longer name");
    expect(engine.requests).toHaveLength(1);
    session.leaveField("name");
    expect(engine.requests).toHaveLength(2);
    expect(engine.requests.at(-1)?.design.nodes.get("a")?.name).toBe("A longer name");
    expect(state().simulation?.revision).toBe(state().modelRevision);
    expect(backgroundAnalysisEngine.stopped).toBe(0);
    backgroundAnalysisEngine.listener({ type: "result", value: {} as never });
    expect(state().whatIf.result?.revision).toBe(state().modelRevision);
    session.enterField("name");
    session.leaveField("name");
    expect(engine.requests).toHaveLength(2);
  });

  test("a rename triggers an immediate analysis if it changes a trait", () => {
    const { session, engine, write } = open();
    session.enterField("name");
    write("Outbox");
    expect(engine.requests).toHaveLength(2);
  });

  test("changing a setting triggers an immediate analysis that includes pending renames", () => {
    const { session, engine, write, state } = open();
    session.enterField("name");
    write("Catalog");
    session.run("Set", setSetting, { id: "a", key: "instances", value: 3, kinds: testKinds });
    expect(engine.requests).toHaveLength(2);
    session.leaveField("name");
    expect(engine.requests).toHaveLength(2);
    expect(engine.requests.at(-1)?.revision).toBe(state().modelRevision);
  });
});
