import * as fc from "fast-check";
import { expect, test } from "vitest";
import { addNode, renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { setSetting } from "#src/core/design/commands/setting-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { designWith, node, openSession } from "#tests/support/editor/session.ts";
import { emptyEditingState, parseEditingState, serializeEditingState } from "./editing-state.ts";

/** Makes and saves some edits, then reopens the design with its saved editing state. */
async function reopened(transform: (editing: string) => string = (editing) => editing) {
  const first = openSession(designWith("a", "b"));
  const { session } = first;
  session.select(["a"], []);
  session.run("Rename", renameNode, { id: "a", name: "Orders" });
  session.run("Add", addNode, { node: node("c"), kinds: testKinds });
  session.run("Remove", removeItems, { ids: ["b"] });
  session.undo();
  session.setDraft("a/Instances", { text: "1x", over: "", reason: "Write a number." });
  await session.flush();
  const { editing, stored } = first.storage;
  if (editing === null || stored === null) throw new Error("The design wasn't saved");
  const second = openSession(stored.design, undefined, transform(editing));
  return { ...second, nodeIds: () => [...second.state().design.nodes.keys()] };
}

test("undo, redo, selections, and drafts survive a reload", async () => {
  const { session, state, nodeIds } = await reopened();
  expect(state()).toMatchObject({ undoLabel: "Add", redoLabel: "Remove" });
  expect(state().drafts.get("a/Instances")?.text).toBe("1x");
  session.redo();
  expect(nodeIds()).toEqual(["a", "c"]);
  session.undo();
  session.undo();
  session.undo();
  expect(state().design).toEqual(designWith("a", "b"));
  expect([...state().selectedNodes]).toEqual(["a"]);
  expect(state().canUndo).toBe(false);
});

test("an edit after a reload is a separate undo step", async () => {
  const { session, state } = await reopened();
  session.run("Add", setSetting, { id: "a", key: "instances", value: 2, kinds: testKinds });
  expect(state().canRedo).toBe(false);
  session.undo();
  expect(state().undoLabel).toBe("Add");
});

test("a restored step that would make the design invalid clears the history and changes nothing", async () => {
  const { session, state } = await reopened((editing) => editing.replaceAll('"service"', '"spaceship"'));
  session.undo();
  const { design } = state();
  expect(state()).toMatchObject({ undoLabel: "Rename", redoLabel: "Add" });
  session.redo();
  expect(state().design).toBe(design);
  expect(state()).toMatchObject({ canUndo: false, canRedo: false, notice: null });
});

test("malformed editing state is ignored without an error", async () => {
  const { session } = openSession(designWith("a"), undefined, '{"version":1,"design":1,"drafts":[],"done":[["x",{}]]}');
  session.undo();
  await fc.assert(
    fc.property(fc.oneof(fc.string(), fc.json()), (text) => {
      expect(parseEditingState(text, designWith())).toEqual(emptyEditingState);
    }),
    { seed: 7, numRuns: 300 },
  );
  const values = fc.jsonValue();
  await fc.assert(
    fc.property(values, values, values, values, (drafts, done, label, change) => {
      const text = JSON.stringify({ version: 1, design: 1, drafts, done, undone: [[label, change, [], []]] });
      const { steps } = parseEditingState(text, designWith());
      const opened = openSession(designWith("a"), undefined, text);
      const { design } = opened.state();
      for (let step = 0; step <= steps.undone.length; step += 1) opened.session.redo();
      expect(hasOnlyKnownKinds(opened.state().design)).toBe(true);
      expect(opened.state().design.nodes.has("a")).toBe(design.nodes.has("a"));
    }),
    { seed: 7, numRuns: 100 },
  );
});

function hasOnlyKnownKinds({ nodes }: Design): boolean {
  return [...nodes.values()].every(({ kind }) => testKinds.has(kind));
}

test("the saved history is limited to the latest 100 steps and a maximum size", async () => {
  const { session, storage } = openSession(designWith("a"));
  for (let step = 0; step < 130; step += 1) session.run(`Step ${step}`, renameNode, { id: "a", name: `n${step}` });
  await session.flush();
  const { steps } = parseEditingState(storage.editing, designWith());
  expect([steps.done.length, steps.done[0]?.label, steps.done.at(-1)?.label]).toEqual([100, "Step 30", "Step 129"]);
  const selectionBefore = { nodes: new Set<string>(), edges: new Set<string>() };
  const large = (size: number) => ({
    label: "x".repeat(size),
    change: {},
    mergeKey: null,
    atMs: 0,
    selectionBefore,
  });
  const text = serializeEditingState(
    {
      steps: { done: [large(10), large(900_000), large(600_000)], undone: [] },
      drafts: new Map(),
    },
    designWith(),
  );
  expect(parseEditingState(text, designWith()).steps.done.map(({ label }) => label.length)).toEqual([600_000]);
});
