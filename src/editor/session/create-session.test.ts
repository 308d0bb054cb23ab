import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { renameDesign } from "#src/core/design/commands/design-commands.ts";
import { addNode, renameNode } from "#src/core/design/commands/node-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { designWith, node, openSession, type TestLock } from "#tests/support/editor/session.ts";
import { hasEditsAtRisk } from "./has-edits-at-risk.ts";

beforeEach(() => {
  vi.useFakeTimers({ now: 1_700_000_000_000 });
});
afterEach(() => {
  vi.useRealTimers();
});

describe("edits", () => {
  test("undo and redo restore the design and the selection, and preserve the identity of unchanged records", () => {
    const { session, state } = openSession(designWith("a", "b"));
    const before = state().design;
    session.select(["a"], []);
    session.run("Add a service", addNode, { node: node("c"), kinds: testKinds });
    session.select(["c"], []);
    expect(state().design.nodes.get("a")).toBe(before.nodes.get("a"));
    expect(state()).toMatchObject({ canUndo: true, undoLabel: "Add a service", canRedo: false });
    session.undo();
    expect(state().design).toEqual(before);
    expect([...state().selectedNodes]).toEqual(["a"]);
    expect(state()).toMatchObject({ canUndo: false, redoLabel: "Add a service" });
    session.redo();
    expect(state().design.nodes.has("c")).toBe(true);
    expect([...state().selectedNodes]).toEqual(["c"]);
    expect(state().design.nodes.get("b")).toBe(before.nodes.get("b"));
  });

  test("a rejected command changes nothing and shows a new notice each time", () => {
    const { session, state } = openSession(designWith("a"));
    const { revision } = state();
    expect(session.runOrNotify("Add", addNode, { node: node("a"), kinds: testKinds })).toBe(false);
    const first = state().notice;
    expect(session.runOrNotify("Add", addNode, { node: node("a"), kinds: testKinds })).toBe(false);
    expect(first?.tone).toBe("problem");
    expect(state().notice?.serial).not.toBe(first?.serial);
    expect(state()).toMatchObject({ revision, canUndo: false });
  });

  test("run calls a rejected command once and returns its error without a toast", () => {
    const { session, state } = openSession(designWith("a"));
    const command = vi.fn(addNode);
    expect(session.run("Add", command, { node: node("a"), kinds: testKinds })).toMatch(/\. Expected .+\.$/);
    expect(state()).toMatchObject({ notice: null, canUndo: false });
    expect(session.run("Add", command, { node: node("b"), kinds: testKinds })).toBeNull();
    expect(command).toHaveBeenCalledTimes(2);
  });

  test("rapid edits in one gesture merge into one undo step until a pause, another gesture, or an undo", () => {
    const { session, state } = openSession(designWith("a"));
    const rename = (name: string, gesture: string | null = "name") =>
      session.run("Rename", renameNode, { id: "a", name }, gesture);
    const name = () => state().design.nodes.get("a")?.name;
    rename("O");
    rename("Or");
    rename("Orders");
    vi.advanceTimersByTime(1500);
    rename("Orders API");
    rename("Payments", null);
    session.undo();
    expect(name()).toBe("Orders API");
    session.undo();
    expect(name()).toBe("Orders");
    rename("Orders 2");
    session.undo();
    expect(name()).toBe("Orders");
    session.undo();
    expect(name()).toBeUndefined();
    expect(state().canUndo).toBe(false);
  });

  test("undo history holds at most 500 steps and excludes remote changes", () => {
    const { session, state } = openSession(designWith("a"));
    for (let step = 0; step < 510; step += 1) session.run("Rename", renameDesign, { name: `n${step}` });
    const remoteChange = { name: { before: "n509", after: "remote" } };
    const sources: string[] = [];
    session.onChange((_change, source) => sources.push(source));
    session.applyRemoteChange(remoteChange);
    expect(state().design.name).toBe("remote");
    let undone = 0;
    for (; state().canUndo; undone += 1) session.undo();
    expect(undone).toBe(500);
    expect(sources[0]).toBe("remote");
    expect(sources.slice(1).every((source) => source === "user")).toBe(true);
  });

  test("removed nodes are deselected", () => {
    const { session, state } = openSession(designWith("a"));
    session.run("Add", addNode, { node: node("c"), kinds: testKinds });
    session.select(["a", "c", "nowhere"], []);
    expect([...state().selectedNodes]).toEqual(["a", "c"]);
    session.undo();
    expect(state().selectedNodes.has("c")).toBe(false);
  });

  test("opening a design without positions assigns them without an undo step", async () => {
    const withoutPositions: Design = { ...emptyDesign(), nodes: new Map([["a", { id: "a", kind: "service" }]]) };
    const { state } = openSession(withoutPositions);
    await vi.advanceTimersByTimeAsync(0);
    expect(state().design.nodes.get("a")?.position).toBeDefined();
    expect(state().canUndo).toBe(false);
  });
});

describe("clipboard", () => {
  test("offsets each paste further, and makes paste, duplicate, and delete one undo step each", () => {
    const { session, state } = openSession(designWith("a", "b"));
    expect(session.copySelection()).toBeNull();
    session.select(["a"], []);
    const text = session.copySelection() ?? "";
    expect(session.paste(text)).toBe(true);
    const [first] = [...state().selectedNodes];
    expect(session.paste(text)).toBe(true);
    const [second] = [...state().selectedNodes];
    const x = (id = "") => state().design.nodes.get(id)?.position?.x ?? Number.NaN;
    expect(x(first)).toBeGreaterThan(x("a"));
    expect(x(second)).toBeGreaterThan(x(first));
    session.duplicateSelection();
    expect(state().design.nodes.size).toBe(5);
    session.removeSelection();
    expect(state().design.nodes.size).toBe(4);
    expect(state().undoLabel).toBe("Delete 1 component");
    for (let step = 0; step < 4; step += 1) session.undo();
    expect([...state().design.nodes.keys()]).toEqual(["a", "b"]);
  });

  test("rejects invalid clipboard text and shows an error", () => {
    const { session, state } = openSession(designWith("a"));
    expect(session.paste("hello")).toBe(false);
    expect(session.paste('{"format":"plimsoll-fragment","version":1,"nodes":[{"id":"x","kind":"spaceship"}]}')).toBe(
      false,
    );
    expect(state().notice?.tone).toBe("problem");
    expect(state().design.nodes.size).toBe(1);
  });
});

describe("saving", () => {
  const rename = (session: ReturnType<typeof openSession>["session"], name: string) =>
    session.run("Rename", renameDesign, { name });

  test("debounces saves by 150 ms, with a maximum delay of 400 ms", async () => {
    const { session, storage, state } = openSession(designWith());
    rename(session, "first");
    expect(state().saveState.state).toBe("unsaved");
    await vi.advanceTimersByTimeAsync(149);
    expect(storage.saves).toEqual([]);
    await vi.advanceTimersByTimeAsync(1);
    expect(storage.saves).toEqual(["first"]);
    expect(state().saveState.state).toBe("saved");
    for (let edit = 0; edit < 40; edit += 1) {
      rename(session, `busy ${edit}`);
      await vi.advanceTimersByTimeAsync(100);
    }
    expect(storage.saves.length).toBe(1 + 4000 / 400);
  });

  test("reports saved only after the latest edit is stored", async () => {
    const { session, storage, state } = openSession(designWith());
    let openGate: () => void = () => {};
    storage.gate = new Promise((resolve) => {
      openGate = resolve;
    });
    rename(session, "one");
    await vi.advanceTimersByTimeAsync(300);
    expect(state().saveState.state).toBe("saving");
    rename(session, "two");
    const seen: string[] = [];
    session.store.subscribe(({ saveState }) => {
      seen.push(saveState.state);
      if (saveState.state === "saved") expect(storage.stored?.design.name).toBe("two");
    });
    openGate();
    await vi.advanceTimersByTimeAsync(1000);
    expect(seen.at(-1)).toBe("saved");
    expect(storage.saves).toEqual(["one", "two"]);
  });

  test("keeps the edits, reports the error, and retries if a save fails", async () => {
    const { session, storage, state } = openSession(designWith());
    storage.writeError = { code: "quota", message: "Storage is full." };
    rename(session, "kept");
    await vi.advanceTimersByTimeAsync(300);
    expect(state().saveState).toEqual({ state: "failed", message: "Storage is full." });
    await vi.advanceTimersByTimeAsync(3500);
    expect(storage.saves.length).toBe(3);
    storage.writeError = null;
    await vi.advanceTimersByTimeAsync(30_000);
    expect(storage.stored?.design.name).toBe("kept");
    expect(state().saveState.state).toBe("saved");
  });

  test("keeps both versions after a conflict and continues in a copy", async () => {
    const { session, storage, state } = openSession(designWith());
    const theirs = { ...emptyDesign("theirs") };
    storage.stored = { design: theirs, revision: 9 };
    rename(session, "mine");
    await vi.advanceTimersByTimeAsync(300);
    expect(storage.created.map((design) => design.name)).toEqual(["mine (conflicted copy)"]);
    expect(state().designId).toBe("copy");
    expect(state().design.name).toBe("mine (conflicted copy)");
    expect(state().notice?.text).toContain("conflicted copy");
    await vi.advanceTimersByTimeAsync(2000);
    expect(state().saveState.state).toBe("saved");
    expect(storage.stored?.design.name).toBe("mine (conflicted copy)");
  });

  test("recreates a design that is missing from storage", async () => {
    const { session, storage, state } = openSession(designWith());
    storage.stored = null;
    rename(session, "survivor");
    await vi.advanceTimersByTimeAsync(300);
    expect(storage.created.map((design) => design.name)).toEqual(["survivor"]);
    expect(state().saveState.state).toBe("saved");
    expect(state().notice?.text).toContain("saved again");
  });

  test("forceSave recreates an evicted design without an edit, and reports saved only afterward", async () => {
    const { session, storage, state } = openSession(designWith());
    await vi.advanceTimersByTimeAsync(1000);
    storage.stored = null;
    session.forceSave();
    expect(state().saveState.state).toBe("unsaved");
    await vi.advanceTimersByTimeAsync(300);
    expect(storage.created).toHaveLength(1);
    expect(state().saveState.state).toBe("saved");
    expect(state().notice?.text).toContain("saved again");
  });

  test("flush and close save pending edits immediately", async () => {
    const { session, storage } = openSession(designWith());
    rename(session, "flushed");
    await session.flush();
    expect(storage.stored?.design.name).toBe("flushed");
    rename(session, "closed");
    await session.close();
    expect(storage.stored?.design.name).toBe("closed");
  });

  test("saveBeforeUnload saves synchronously, and later saves continue from its revision", async () => {
    const { session, storage, state } = openSession(designWith());
    await vi.advanceTimersByTimeAsync(0);
    rename(session, "one");
    session.saveBeforeUnload();
    session.saveBeforeUnload();
    expect(storage.stored).toMatchObject({ revision: 2, design: { name: "one" } });
    await vi.advanceTimersByTimeAsync(1000);
    expect(state().saveState.state).toBe("saved");
    expect(storage.saves).toEqual([]);
    rename(session, "two");
    await vi.advanceTimersByTimeAsync(300);
    expect(storage.stored).toMatchObject({ revision: 3, design: { name: "two" } });
    expect(storage.created).toEqual([]);
  });

  test("saveBeforeUnload writes a recovery note if the lock isn't acquired yet", async () => {
    const { session, storage } = openSession(designWith());
    rename(session, "early");
    session.saveBeforeUnload();
    expect(storage.notes).toEqual(["early"]);
    await vi.advanceTimersByTimeAsync(1000);
    expect(storage.stored?.design.name).toBe("early");
  });

  test("a design locked by another tab is read-only until takeover, which loads that tab's last save", async () => {
    const lock: TestLock = { held: true, lose: () => {} };
    const { session, storage, state } = openSession(designWith(), lock);
    await vi.advanceTimersByTimeAsync(0);
    expect(state().saveState.state).toBe("read-only");
    expect(rename(session, "refused")).toMatch(/being edited in another tab/);
    storage.stored = { design: emptyDesign("from the other tab"), revision: 5 };
    storage.listener([]);
    await vi.advanceTimersByTimeAsync(0);
    expect(state().design.name).toBe("from the other tab");
    storage.stored = { design: emptyDesign("its last edit"), revision: 6 };
    await session.takeOver();
    expect(state().design.name).toBe("its last edit");
    expect(rename(session, "mine now")).toBeNull();
    await session.flush();
    expect(storage.stored).toMatchObject({ revision: 7, design: { name: "mine now" } });
    lock.lose();
    await vi.advanceTimersByTimeAsync(0);
    expect(state().saveState.state).toBe("read-only");
  });

  test("a tab that loses the lock warns while its save fails, and then saves a conflicted copy", async () => {
    const lock: TestLock = { held: false, lose: () => {} };
    const { session, storage, state } = openSession(designWith(), lock);
    await vi.advanceTimersByTimeAsync(0);
    storage.writeError = { code: "quota", message: "Storage is full." };
    rename(session, "mine");
    lock.lose();
    await vi.advanceTimersByTimeAsync(0);
    const message = expect.stringMatching(/took over.*edits aren't saved\. Storage is full\.$/);
    expect(state().saveState).toMatchObject({ state: "read-only", message });
    expect(hasEditsAtRisk(state().saveState)).toBe(true);
    storage.writeError = null;
    storage.stored = { design: emptyDesign("theirs"), revision: 2 };
    await vi.advanceTimersByTimeAsync(1000);
    expect(storage.created.map((design) => design.name)).toEqual(["mine (conflicted copy)"]);
    expect(state().notice?.text).toContain('saved as "mine (conflicted copy)"');
    expect(state()).toMatchObject({ designId: "d", saveState: { state: "read-only" } });
    expect(hasEditsAtRisk(state().saveState)).toBe(false);
  });

  test("a field draft in a read-only tab isn't saved", async () => {
    const { session, storage } = openSession(designWith(), { held: true, lose: () => {} });
    await vi.advanceTimersByTimeAsync(0);
    session.setDraft("name", { text: "x", over: "", reason: "" });
    await session.flush();
    expect(storage.saves).toEqual([]);
  });
});

describe("analysis", () => {
  test("requests an analysis for each model revision", () => {
    const { session, engine, state } = openSession(designWith("a"));
    session.run("Rename", renameNode, { id: "a", name: "x" });
    expect(engine.requests.map((request) => request.revision)).toEqual([1, 2]);
    engine.report(2);
    expect(state()).toMatchObject({ report: { maxLoad: 2 }, reportRevision: 2 });
  });

  test("a headline updates the cards and leaves the earlier report whole", () => {
    const { session, engine, state } = openSession(designWith("a", "b"));
    const reportAt = (load: number) =>
      ({
        load,
        loadLimit: null,
        breakingLoads: [],
        nodes: [
          { id: "a", demandUtilization: load / 4 },
          { id: "b", demandUtilization: 0 },
        ],
      }) as never;
    engine.listener({ type: "details", revision: 1, load: 1, report: reportAt(1), pending: 0 });
    const before = state();
    session.setLoad(2);
    expect(engine.loads).toEqual([2]);
    engine.listener({ type: "headline", revision: 1, load: 2, headline: reportAt(2) });
    expect(state()).toMatchObject({ headline: reportAt(2), report: reportAt(1) });
    expect(state().nodeMetrics.get("a")?.demandUtilization).toBe(0.5);
    expect(state().nodeMetrics.get("b")).toBe(before.nodeMetrics.get("b"));

    session.setRedaction(["b"]);
    engine.listener({ type: "headline", revision: 1, load: 1, headline: reportAt(1) });
    expect(state()).toMatchObject({ headline: null, report: null });
    expect([...state().nodeMetrics.keys()]).toEqual(["b"]);
  });

  test("clamps the load to between 0.1 and 100", () => {
    const { session, state } = openSession(designWith());
    session.setLoad(1e9);
    expect(state().load).toBe(100);
    session.setLoad(0);
    expect(state().load).toBe(0.1);
    session.setLoad(Number.NaN);
    expect(state().load).toBe(0.1);
  });

  test("validation problems clear the report, but a failure after a finished report keeps it", () => {
    const { engine, state } = openSession(designWith());
    const report = { maxLoad: 1, load: 1, nodes: [], loadLimit: null, breakingLoads: [] } as never;
    engine.listener({ type: "details", revision: 1, load: 1, report, pending: 0 });
    engine.listener({ type: "failure", revision: 1, load: 1, message: "stopped" });
    expect(state()).toMatchObject({ analysisFailure: "stopped", report: { maxLoad: 1 } });
    const problem = { code: "bad-value", path: "$", message: "No.", expected: "yes" } as const;
    engine.listener({ type: "problem", revision: 1, load: 1, problems: [problem] });
    expect(state()).toMatchObject({ report: null, analysisProblems: [problem], analysisFailure: null });
  });
});
