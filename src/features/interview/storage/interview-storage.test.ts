import { readFileSync } from "node:fs";
import { IDBFactory, IDBKeyRange } from "fake-indexeddb";
import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { succeed } from "#src/core/util/result.ts";
import { removePrivateEvents } from "#src/features/interview/model/recording/recording.ts";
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

test("rewrites a recording of an earlier design format only when it's saved, with the events that the caller lacks", async () => {
  const { connection } = openTestStorage(kindDirectory, new IDBFactory(), IDBKeyRange);
  const storage = createInterviewStorage(connection, kindDirectory);
  const file = new URL("../../../../tests/stored-designs/v1-short-links.plimsoll-interview.json", import.meta.url);
  const { events, ...header } = JSON.parse(readFileSync(file, "utf8"));
  const { id } = header;
  await connection.write(async (database) => {
    const metadata = { name: "", me: "candidate", boardId: null, elapsedMs: 0 };
    await database.interviews.put({ id, text: JSON.stringify(header), ...metadata });
    for (const event of events)
      await database.interviewEvents.put({
        interviewId: id,
        by: event.by,
        seq: event.seq,
        text: JSON.stringify(event),
      });
    return succeed(null);
  });
  const readRows = () =>
    connection.read(async (database) => {
      const rows = [...(await database.interviews.toArray()), ...(await database.interviewEvents.toArray())];
      return succeed(rows.map(({ text }) => text).join());
    });
  const loaded = expectStored(await storage.load(id));
  expect(expectStored(await readRows())).toContain('"revealed"');
  await storage.save({ ...loaded, recording: removePrivateEvents(loaded.recording) }, []);
  expect(expectStored(await readRows())).toContain('"assumesRoutes"');
  expect(expectStored(await readRows())).not.toContain('"revealed"');
  expect(expectStored(await storage.load(id))).toEqual(loaded);
});
