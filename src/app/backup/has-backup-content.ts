import { idsOf } from "#src/core/util/collections.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { readBackup } from "#src/features/backup/storage/backup-jobs.ts";
import type { BackupItem } from "#src/features/backup/storage/backup-messages.ts";
import { hasBackedUpVersions } from "#src/features/backup/storage/has-backed-up-versions.ts";
import type { Recording } from "#src/features/interview/model/recording/recording.ts";
import { storage } from "../services.ts";
import readerUrl from "../workers/read-backup.worker.ts?worker&url";

/** Returns true if all of the backup is readable, and this browser has its designs, versions, and interviews. */
export async function hasBackupContent(file: Blob): Promise<boolean> {
  const designIds = new Set(idsOf(valueOrNull(await storage.list()) ?? []));
  let hasAll = true;

  async function hasItem(item: BackupItem<Recording>): Promise<boolean> {
    if (item.type === "broken") return false;
    if (item.type === "interview") {
      const { loadInterview } = await import("../interview/interviews.ts");
      const stored = await loadInterview(item.recording.id);
      return stored.ok && stored.value.recording.events.length >= item.recording.events.length;
    }
    const { design } = item;
    if (design.isRecovered || !designIds.has(design.id)) return false;
    const versions = await storage.snapshots(design.id);
    return versions.ok && hasBackedUpVersions(versions.value, design);
  }

  async function checkItem(item: BackupItem<Recording>): Promise<void> {
    hasAll &&= await hasItem(item);
  }

  const read = await readBackup(readerUrl, file, checkItem, () => {}, new AbortController().signal);
  return read.ok && hasAll;
}
