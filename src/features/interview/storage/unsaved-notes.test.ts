import { IDBFactory, IDBKeyRange } from "fake-indexeddb";
import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import type { WebStore } from "#src/editor/storage/json-item.ts";
import { expectStored, openTestStorage } from "#tests/support/editor/storage.ts";
import { startRecording } from "#tests/support/interview/recording.ts";
import { createInterviewStorage } from "./interview-storage.ts";
import { withUnsavedNotes } from "./unsaved-notes.ts";

test("moves an unsaved note to the database on load, and leaves no copy after a deletion", async () => {
  const items = new Map<string, string>();
  const store: WebStore = {
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => items.set(key, value),
    removeItem: (key) => items.delete(key),
  };
  const { connection } = openTestStorage(kindDirectory, new IDBFactory(), IDBKeyRange);
  const database = createInterviewStorage(connection, kindDirectory);
  const storage = withUnsavedNotes(database, () => store);
  const recording = await startRecording();
  const note = {
    type: "note",
    id: "n",
    by: "interviewer",
    seq: 1,
    atMs: 5,
    text: "Calm",
    at: [],
    isPrivate: true,
  } as const;
  storage.stashNote(recording.id, note);
  await storage.save({ recording, me: "candidate", boardId: null, elapsedMs: 0 }, []);

  for (const source of [storage, database])
    expect(expectStored(await source.load(recording.id)).recording.events).toContainEqual(note);
  expect(items.size).toBe(0);

  storage.stashNote(recording.id, { ...note, seq: 2 });
  await storage.remove(recording.id);
  expect(items.size).toBe(0);
});
