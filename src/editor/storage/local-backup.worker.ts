import { openLocalBackupFolder, slotFiles } from "./local-backup-files.ts";
import { removeBackupImages, writeBackupImages } from "./local-backup-images.ts";
import { type LocalBackupOutcome, type LocalBackupResponse, parseLocalBackupRequest } from "./local-backup-messages.ts";
import type { LocalBackup } from "./local-backup-slot.ts";
import { delay } from "./timers.ts";
import { type SyncFile, writeAll, writeLocalBackup } from "./write-local-backup.ts";

type OpenFile = SyncFile & { close(): void };
/** `createSyncAccessHandle` exists only in workers, and only in newer browsers. */
type SyncHandle = FileSystemFileHandle & { createSyncAccessHandle(): Promise<OpenFile> };

/**
 * Delays between attempts to open a locked file. They're short, because another tab holds the lock for only one write.
 */
const retryDelaysMs = [5, 20, 80, 200, 400] as const;

let queue: Promise<void> = Promise.resolve();

self.onmessage = (event: MessageEvent) => {
  const request = parseLocalBackupRequest(event.data);
  if (request === null) throw new Error("The local backup worker received an invalid message");
  queue = queue.then(async () => {
    const response: LocalBackupResponse = { number: request.number, outcome: await write(request.copy) };
    self.postMessage(response);
  });
};

async function write(backup: LocalBackup): Promise<LocalBackupOutcome> {
  try {
    const folder = await openLocalBackupFolder(true);
    if (folder === null) return "absent";
    const [firstFile, secondFile] = slotFiles(backup.id);
    const first = await folder.getFileHandle(firstFile, { create: true });
    const second = await folder.getFileHandle(secondFile, { create: true });
    if (!isSyncHandle(first) || !isSyncHandle(second)) return "absent";
    const areImagesWritten = await writeBackupImages(folder, backup.id, backup.pictures ?? new Map(), writeImage);
    await withOpenFile(first, (file) => withOpenFile(second, async (next) => writeLocalBackup([file, next], backup)));
    if (backup.text === null) await removeBackupImages(folder, backup.id);
    return areImagesWritten ? "written" : "failed";
  } catch {
    // The disk is full, or another tab has the file locked. The main thread retries this backup later.
    return "failed";
  }
}

async function writeImage(handle: FileSystemFileHandle, bytes: Uint8Array<ArrayBuffer>): Promise<void> {
  if (isSyncHandle(handle)) await withOpenFile(handle, async (file) => writeAll(file, bytes));
}

/** Callers always open the two slot files in the same order, which prevents deadlocks between tabs. */
async function withOpenFile(handle: SyncHandle, operation: (file: SyncFile) => Promise<void>): Promise<void> {
  const file = await openWithRetry(handle);
  try {
    await operation(file);
  } finally {
    file.close();
  }
}

async function openWithRetry(handle: SyncHandle): Promise<OpenFile> {
  for (let attempt = 0; ; attempt += 1) {
    try {
      return await handle.createSyncAccessHandle();
    } catch (error) {
      const delayMs = retryDelaysMs[attempt];
      if (delayMs === undefined) throw error;
      await delay(delayMs);
    }
  }
}

function isSyncHandle(handle: FileSystemFileHandle): handle is SyncHandle {
  return "createSyncAccessHandle" in handle;
}
