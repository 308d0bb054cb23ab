import { readStoredDesign } from "#src/core/design/file/read-design-file.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { fail, succeed } from "#src/core/util/result.ts";
import type { Connection } from "#src/editor/storage/connection.ts";
import type { InterviewEventRecord, InterviewRecord, PlimsollDatabase } from "#src/editor/storage/database.ts";
import { hasOutdatedEdits, upgradeRecording } from "#src/features/interview/model/reading/upgrade-recording.ts";
import {
  mergeEventLogs,
  printRecordingHeader,
  type Recording,
} from "#src/features/interview/model/recording/recording.ts";
import type { InterviewStorage, StoredInterview } from "#src/features/interview/state/ports.ts";

/** A result from another rubric could contradict the review, so it's ignored until the review saves a new one. */
const rubricVersion = 3;

const eventsOf = (database: PlimsollDatabase, id: string) =>
  database.interviewEvents.where("[interviewId+by+seq]").between([id], [id, []]);

export function createInterviewStorage(connection: Connection, kinds: KindDirectory): InterviewStorage {
  /** Returns null for a corrupt record so that the other records still load. */
  function parseInterview(
    { text, me, boardId, elapsedMs, rubric, result }: InterviewRecord,
    rows: readonly InterviewEventRecord[],
  ): StoredInterview | null {
    try {
      const header = JSON.parse(text);
      const start = readStoredDesign(JSON.stringify(header.start), kinds);
      if (!start.ok) return null;
      const events = mergeEventLogs(rows.map((row) => JSON.parse(row.text)));
      const metadata = { me, boardId, elapsedMs, ...(rubric === rubricVersion && result && { result }) };
      return { recording: upgradeRecording({ ...header, events }, start.value, kinds), ...metadata };
    } catch {
      return null;
    }
  }

  /** Returns the whole recording if a save must rewrite it. The caller's copy can lack private events. */
  async function loadOutdated(database: PlimsollDatabase, record: InterviewRecord): Promise<Recording | undefined> {
    if (!hasOutdatedEdits(JSON.parse(record.text))) return undefined;
    return parseInterview(record, await eventsOf(database, record.id).toArray())?.recording;
  }

  const write = (operation: (database: PlimsollDatabase) => Promise<void>) =>
    connection.write(async (database) => {
      await database.transaction("rw", [database.interviews, database.interviewEvents], () => operation(database));
      return succeed(null);
    });

  return {
    list: () =>
      connection.read(async (database) => {
        const all = (await database.interviews.toArray()).flatMap((record) => parseInterview(record, []) ?? []);
        return succeed(all.sort((a, b) => b.recording.startedAt.localeCompare(a.recording.startedAt)));
      }),
    load: (id) =>
      connection.read(async (database) => {
        const record = await database.interviews.get(id);
        if (record === undefined)
          return fail({ code: "not-found", message: "This interview isn't stored in this browser." } as const);
        const interview = parseInterview(record, await eventsOf(database, id).toArray());
        return interview === null
          ? fail({ code: "refused", message: "This interview's stored data is corrupt." } as const)
          : succeed(interview);
      }),
    save: ({ recording, ...metadata }, added, isAmended = false) =>
      write(async (database) => {
        const { id, question } = recording;
        const stored = await database.interviews.get(id);
        const outdated = stored && (await loadOutdated(database, stored));
        // If the browser has lost the record, write all events again.
        const events = stored === undefined ? recording.events : [...(outdated?.events ?? []), ...added];
        const storedText = outdated ? printRecordingHeader(outdated) : stored?.text;
        const designId = stored?.boardId === null ? null : metadata.boardId;
        await database.interviews.put({
          ...stored,
          id,
          name: question.title,
          text: storedText === undefined || isAmended ? printRecordingHeader(recording) : storedText,
          ...metadata,
          boardId: designId,
        });
        await database.interviewEvents.bulkPut(
          events.map((event) => ({ interviewId: id, by: event.by, seq: event.seq, text: JSON.stringify(event) })),
        );
      }),
    saveResult: (id, result) =>
      write(async (database) => void (await database.interviews.update(id, { rubric: rubricVersion, result }))),
    remove: (id) =>
      write(async (database) => {
        await database.interviews.delete(id);
        await eventsOf(database, id).delete();
      }),
  };
}
