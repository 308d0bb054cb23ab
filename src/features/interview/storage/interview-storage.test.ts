import { IDBFactory, IDBKeyRange } from "fake-indexeddb";
import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { expectStored, openTestStorage } from "#tests/support/editor/storage.ts";
import { startRecording } from "#tests/support/interview/recording.ts";
import { createInterviewStorage } from "./interview-storage.ts";

test("ignores a result from an older rubric until the review saves a new one", async () => {
  const { connection } = openTestStorage(kindDirectory, new IDBFactory(), IDBKeyRange);
  const storage = createInterviewStorage(connection, kindDirectory);
  const recording = await startRecording();
  const result = { scores: [{ id: "diagram", met: 3, total: 4, isSkipped: false }], weakness: null } as const;
  const listResults = async () => expectStored(await storage.list()).map((interview) => interview.result);
  await storage.save({ recording, me: "candidate", boardId: null, elapsedMs: 0, result }, []);
  expect(await listResults()).toEqual([undefined]);
  await storage.saveResult(recording.id, result);
  expect(await listResults()).toEqual([result]);
});
