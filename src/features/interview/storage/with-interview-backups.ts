import { openLocalBackupFolder } from "#src/editor/storage/local-backup-files.ts";
import { printRecording } from "#src/features/interview/model/recording/recording.ts";
import type { InterviewStorage } from "#src/features/interview/state/ports.ts";

const interviewBackupFolder = (create: boolean) => openLocalBackupFolder(create, "interview-copies-1");

/**
 * Backs up each finished interview to the origin private file system, and restores interviews that the database has
 * lost. A backup file has the local participant ID on its first line, followed by the recording. Backup errors are
 * ignored.
 */
export function withInterviewBackups(storage: InterviewStorage): InterviewStorage {
  let queue: Promise<unknown> = Promise.resolve();
  const enqueue = (task: () => Promise<unknown>) => {
    queue = queue.then(task).catch(() => {});
    return queue;
  };

  /**
   * Backs up the interview as stored in the database, because the candidate's window doesn't have all events in memory.
   */
  async function write(id: string): Promise<void> {
    const interview = await storage.load(id);
    const folder = interview.ok ? await interviewBackupFolder(true) : null;
    if (!interview.ok || folder === null) return;
    const file = await (await folder.getFileHandle(id, { create: true })).createWritable();
    await file.write(`${interview.value.me}\n${printRecording(interview.value.recording)}`);
    await file.close();
  }

  async function restore(id: string): Promise<void> {
    const file = await (await (await interviewBackupFolder(false))?.getFileHandle(id))?.getFile();
    const text = (await file?.text()) ?? "";
    const me = text.slice(0, text.indexOf("\n"));
    const parsed = (await import("#src/features/interview/model/reading/read-recording.ts")).readRecording(
      text.slice(me.length),
    );
    if (parsed.ok)
      await storage.save({ recording: parsed.value, me, boardId: null, elapsedMs: 0 }, parsed.value.events);
  }

  async function restoreMissing(existingIds: readonly string[]): Promise<void> {
    for await (const id of (await interviewBackupFolder(false))?.keys() ?? [])
      if (!existingIds.includes(id)) await restore(id).catch(() => {});
  }

  return {
    async list() {
      const listed = await storage.list();
      if (!listed.ok) return listed;
      await enqueue(() => restoreMissing(listed.value.map(({ recording }) => recording.id)));
      return storage.list();
    },
    async load(id) {
      const interview = await storage.load(id);
      if (interview.ok || interview.problem.code !== "not-found") return interview;
      await enqueue(() => restore(id));
      return storage.load(id);
    },
    async save(interview, added, isAmended) {
      const saved = await storage.save(interview, added, isAmended);
      if (saved.ok && interview.boardId === null) void enqueue(() => write(interview.recording.id));
      return saved;
    },
    saveResult: storage.saveResult,
    async remove(id) {
      await enqueue(async () => (await interviewBackupFolder(false))?.removeEntry(id));
      return storage.remove(id);
    },
  };
}
