import { kindDirectory } from "#library/catalog.ts";
import type { Problem } from "#src/core/design/document.ts";
import { suggestsNewerRelease } from "#src/core/design/file/newer-release.ts";
import { checkBackupSize, listBackupInterviews, openBackup } from "#src/features/backup/model/read-backup.ts";
import type { BackupReaderMessage, BackupReaderRequest } from "#src/features/backup/storage/backup-messages.ts";
import { readRecording } from "#src/features/interview/model/reading/read-recording.ts";
import type { Recording } from "#src/features/interview/model/recording/recording.ts";

const pendingEntries: (() => BackupReaderMessage<Recording>)[] = [];
const post = (message: BackupReaderMessage<Recording>): void => self.postMessage(message);

self.onmessage = (event: MessageEvent<BackupReaderRequest>) => {
  if (event.data.type === "open") void open(event.data.file);
  else readNext();
};

async function open(file: Blob): Promise<void> {
  const size = checkBackupSize(file.size);
  if (!size.ok) return post({ type: "refused", problems: size.problem });
  const bytes = new Uint8Array(await file.arrayBuffer());
  const opened = openBackup(bytes, kindDirectory);
  if (!opened.ok) return post({ type: "refused", problems: opened.problem });
  for (const { name, goals, read } of opened.value)
    pendingEntries.push(() => {
      const design = read();
      return design.ok
        ? { type: "design", design: design.value, goalsJson: JSON.stringify(goals) }
        : brokenItem(name, design.problem);
    });
  for (const { name, me, running, text } of listBackupInterviews(bytes))
    pendingEntries.push(() => {
      const recording = readRecording(text());
      return recording.ok
        ? { type: "interview", recording: recording.value, me, running }
        : brokenItem(name, recording.problem);
    });
  post({ type: "opened", count: pendingEntries.length });
}

function brokenItem(name: string, problems: readonly Problem[]): BackupReaderMessage<Recording> {
  return { type: "broken", name, mayBeNewer: problems.some(suggestsNewerRelease) };
}

function readNext(): void {
  const read = pendingEntries.shift();
  if (read === undefined) throw new Error("The backup has no more entries");
  post(read());
}
