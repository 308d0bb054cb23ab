import { readBackupImages } from "./local-backup-images.ts";
import { type BackupSlot, decodeSlot, isLocalBackupId, type LocalBackup, newestSlot } from "./local-backup-slot.ts";
import { delay } from "./timers.ts";

/** If the backup file format changes, use a new folder, so that older app versions can't corrupt the new files. */
const folderName = "design-copies-1";

/** Returns the names of the two files (slots) that a design's backups alternate between, in the order to lock them. */
export function slotFiles(id: string): readonly [string, string] {
  return [`${id}.a`, `${id}.b`];
}

/**
 * Opens the local backup folder in the origin private file system (OPFS). Returns null if OPFS is unavailable (plain
 * HTTP and some private windows), or if the folder doesn't exist and `shouldCreate` is false. Rejects on other errors.
 */
export async function openLocalBackupFolder(
  shouldCreate: boolean,
  name = folderName,
): Promise<FileSystemDirectoryHandle | null> {
  try {
    const root = await openOpfsRoot();
    return (await root?.getDirectoryHandle(name, { create: shouldCreate })) ?? null;
  } catch (error) {
    if (hasErrorName(error, ["SecurityError", "NotFoundError"])) return null;
    throw error;
  }
}

/** Retry on UnknownError, because it signals both transient failures and Safari private windows, which have no OPFS. */
const retryDelaysMs = [50, 200] as const;

async function openOpfsRoot(): Promise<FileSystemDirectoryHandle | null> {
  // `navigator.storage` is undefined over plain HTTP.
  const storage: StorageManager | undefined = navigator.storage;
  for (const delayMs of retryDelaysMs) {
    try {
      return (await storage?.getDirectory?.()) ?? null;
    } catch (error) {
      if (!hasErrorName(error, ["UnknownError"])) throw error;
      await delay(delayMs);
    }
  }
  return storage.getDirectory().catch((error: unknown) => {
    if (hasErrorName(error, ["UnknownError"])) return null;
    throw error;
  });
}

function hasErrorName(error: unknown, names: readonly string[]): boolean {
  return error instanceof DOMException && names.includes(error.name);
}

/** Returns the IDs of all designs that have a local backup or a tombstone. */
export async function listLocalBackupIds(folder: FileSystemDirectoryHandle): Promise<readonly string[]> {
  const ids = new Set<string>();
  for await (const name of folder.keys()) {
    const id = name.slice(0, name.lastIndexOf("."));
    if (isLocalBackupId(id)) ids.add(id);
  }
  return [...ids];
}

/** Reads the newest intact backup without locking. A file that's being written looks corrupt, so it's skipped. */
export async function readLocalBackup(folder: FileSystemDirectoryHandle, id: string): Promise<LocalBackup | null> {
  if (!isLocalBackupId(id)) return null;
  const newest = newestSlot(await Promise.all(slotFiles(id).map((name) => readSlot(folder, name))));
  if (newest?.copy.id !== id) return null;
  const { copy: backup } = newest;
  const images = await readBackupImages(folder, id, `${backup.text}${backup.editing}`);
  return images.size === 0 ? backup : { ...backup, pictures: images };
}

/**
 * Deletes both backup files of a permanently deleted design. The older one goes first, because it can still contain the
 * design after an interrupted deletion.
 */
export async function removeTombstoneFiles(folder: FileSystemDirectoryHandle, id: string): Promise<void> {
  const [firstFile, secondFile] = slotFiles(id);
  const slots = await Promise.all([readSlot(folder, firstFile), readSlot(folder, secondFile)]);
  const newest = newestSlot(slots);
  if (newest === null || newest.copy.text !== null) return;
  for (const name of newest === slots[0] ? [secondFile, firstFile] : [firstFile, secondFile])
    await folder.removeEntry(name);
}

async function readSlot(folder: FileSystemDirectoryHandle, name: string): Promise<BackupSlot | null> {
  try {
    const file = await (await folder.getFileHandle(name)).getFile();
    return decodeSlot(new Uint8Array(await file.arrayBuffer()));
  } catch {
    return null;
  }
}
