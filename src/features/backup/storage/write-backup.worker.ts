import { ascending } from "#src/core/util/collections.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import type { InterviewEventRecord, InterviewRecord } from "#src/editor/storage/database.ts";
import { openExistingDatabase, promisifyRequest } from "#src/editor/storage/raw-records.ts";
import type { InterviewRow } from "#src/features/backup/model/backup-format.ts";
import { buildRecordingText } from "#src/features/backup/model/recording-text.ts";
import { createBackupWriter } from "#src/features/backup/model/write-backup.ts";
import type { BackupWriterMessage, BackupWriterRequest, WrittenBackup } from "./backup-messages.ts";
import { openStoredDesigns } from "./stored-designs.ts";

const post = (message: BackupWriterMessage): void => self.postMessage(message);

self.onmessage = (event: MessageEvent<BackupWriterRequest>) => {
  writeWithinLimit(event.data).then(
    (backup) => post({ type: "written", backup }),
    (error: unknown) => post({ type: "failed", message: errorMessageOf(error) }),
  );
};

/** Rations each design's versions only if the whole backup doesn't fit. */
async function writeWithinLimit(request: BackupWriterRequest): Promise<WrittenBackup> {
  const whole = await write(request, false);
  return whole.skippedVersions + whole.skippedNames.length === 0 ? whole : write(request, true);
}

async function write(request: BackupWriterRequest, rationsVersions: boolean): Promise<WrittenBackup> {
  const designs = await openStoredDesigns(indexedDB);
  const total = designs.ids.length;
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  const shareCount = rationsVersions ? Math.max(1, total) : 1;
  const writer = createBackupWriter(shareCount, (chunk) => chunks.push(new Uint8Array(chunk)));
  const skippedNames: string[] = [];
  let count = 0;
  let goalCount = 0;
  for (const [done, id] of designs.ids.entries()) {
    post({ type: "progress", done, total });
    const design = await designs.read(id);
    const goals = request.goals.get(id) ?? [];
    if (design === null || !writer.add(design, goals)) skippedNames.push(design?.name ?? id);
    else {
      count += 1;
      goalCount += goals.length;
    }
  }
  designs.close();
  let interviews = 0;
  for await (const { text, ...row } of readStoredInterviews(indexedDB)) {
    if (writer.addInterview(row, text)) interviews += 1;
    else skippedNames.push(row.name);
  }
  const { skippedVersions } = writer.finish();
  return {
    file: new Blob(chunks, { type: "application/zip" }),
    designs: count,
    interviews,
    goals: goalCount,
    skippedNames,
    skippedVersions,
  };
}

/** Yields each stored interview as file text, using only browser APIs. Corrupt interviews are yielded unchanged. */
async function* readStoredInterviews(factory: IDBFactory): AsyncGenerator<InterviewRow & { readonly text: string }> {
  const database = await openExistingDatabase(factory);
  if (database === null) return;
  const getAll = <Row>(table: string, range?: IDBKeyRange) =>
    promisifyRequest<Row[]>(database.transaction(table).objectStore(table).getAll(range));
  try {
    if (!database.objectStoreNames.contains("interviews")) return;
    for (const { id, name, me, text, boardId, elapsedMs } of await getAll<InterviewRecord>("interviews")) {
      const rows = await getAll<InterviewEventRecord>("interviewEvents", IDBKeyRange.bound([id], [id, []]));
      // Rows are ordered by author and sequence number. The stable sort preserves that order for equal timestamps.
      const events = rows.map((row) => String(row.text)).sort(ascending(timeOf));
      const running = boardId === null ? undefined : { design: boardId, elapsedMs };
      yield { id, name, me, running, text: buildRecordingText(String(text), events) };
    }
  } finally {
    database.close();
  }
}

function timeOf(text: string): number {
  try {
    return Number(JSON.parse(text).atMs);
  } catch {
    return 0;
  }
}
