import { expect, test } from "vitest";
import { renameDesign } from "#src/core/design/commands/design-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { designWith } from "#tests/support/editor/session.ts";
import { expectStored } from "#tests/support/editor/storage.ts";
import { openStoredSession, type StoredDesign, storeDesign } from "#tests/support/editor/stored-session.ts";

const trashed = { state: "read-only", isTrashed: true };

const summaryOf = async ({ storage, id }: StoredDesign) => expectStored(await storage.load(id)).summary;

test("a trashed design rejects edits and undo until it's restored", async () => {
  const stored = await storeDesign(designWith("a"));
  const earlier = await openStoredSession(stored);
  earlier.run("Rename", renameDesign, { name: "Second" });
  await earlier.close();
  expectStored(await stored.storage.trash(stored.id));
  const before = await summaryOf(stored);

  const session = await openStoredSession(stored);
  expect(session.getState()).toMatchObject({ saveState: trashed, canUndo: true });
  expect(session.run("Rename", renameDesign, { name: "Third" })).toMatch(/in the trash/);
  expect(session.runOnStored("Rename", renameDesign, { name: "Third" })).not.toBeNull();
  expect(session.applyDesign("Edit text", designWith("b"), "text")).not.toBeNull();
  session.undo();
  session.setDraft("field", { text: "typed", over: "", reason: "" });
  await session.flush();
  expect(session.getStored().name).toBe("Second");
  expect(await summaryOf(stored)).toEqual(before);

  await session.restoreFromTrash();
  expect(session.run("Rename", renameDesign, { name: "Third" })).toBeNull();
  await session.close();
  expect(await summaryOf(stored)).toMatchObject({ name: "Third", trashedAtMs: null });
});

test("an open design is read-only from when it's trashed until it's restored elsewhere", async () => {
  const stored = await storeDesign(designWith("a"));
  const other = expectStored(await stored.storage.create(designWith("b")));
  const session = await openStoredSession(stored);
  await stored.storage.trash(other.id);
  expect(session.getState().saveState.state).toBe("saved");
  await stored.storage.trash(stored.id);
  expect(session.getState().saveState).toMatchObject(trashed);
  await stored.storage.restore(stored.id);
  expect(session.getState().saveState.state).toBe("saved");
  await session.close();
});

test("typing that isn't saved when the design is trashed restores the design", async () => {
  const stored = await storeDesign(designWith("a"));
  const session = await openStoredSession(stored);
  session.onLosingLock(() => session.setDraft("text pane", { text: "a -> cache", over: "a", reason: "" }));
  await stored.storage.trash(stored.id);
  await session.flush();
  expect(await stored.storage.remove(stored.id)).toMatchObject({ problem: { code: "refused" } });
  expect(expectStored(await stored.storage.loadEditingState(stored.id))).toContain("a -> cache");
  expect(session.getState().saveState.state).toBe("saved");
  await session.close();
});

test("the automatic layout of a trashed design leaves it in the trash", async () => {
  const unplaced: Design = { ...designWith(), nodes: new Map([["a", { id: "a", kind: "service" }]]) };
  const stored = await storeDesign(unplaced);
  const before = expectStored(await stored.storage.trash(stored.id));
  const session = await openStoredSession(stored);
  expect(session.getStored().nodes.get("a")?.position).toBeDefined();
  session.saveBeforeUnload();
  await session.close();
  expect(await summaryOf(stored)).toEqual(before);
});
