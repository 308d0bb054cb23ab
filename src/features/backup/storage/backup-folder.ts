import { descending } from "#src/core/util/collections.ts";

export const writeMode = { mode: "readwrite" } as const;

/** These methods exist only in browsers that have a folder picker. */
interface PermissionMethods {
  queryPermission(options: typeof writeMode): Promise<PermissionState>;
  requestPermission(options: typeof writeMode): Promise<PermissionState>;
}

/** The subset of `FileSystemFileHandle` in use. */
export interface FileHandle extends PermissionMethods {
  readonly kind: "file";
  readonly name: string;
  getFile(): Promise<File>;
  /** The new content replaces the file on close, so a crash before then leaves the file unchanged. */
  createWritable(): Promise<{ write(file: Blob): Promise<void>; close(): Promise<void>; abort(): Promise<void> }>;
}

/** The subset of `FileSystemDirectoryHandle` in use. */
export interface FolderHandle extends PermissionMethods {
  readonly kind: "directory";
  readonly name: string;
  getFileHandle(name: string, options?: { readonly create: boolean }): Promise<FileHandle>;
  values(): AsyncIterable<FileHandle | FolderHandle>;
}

/** Also matches a download that the browser numbered, such as "Plimsoll.plimsoll-backup (1).zip". */
const backupNamePattern = /\.plimsoll-backup.*\.zip$/;

/**
 * Reads the named file in a folder, or the file that `handle` itself refers to. Returns null if the file is missing or
 * empty, so that writing to it loses nothing.
 */
export async function readExistingFile(handle: FileHandle | FolderHandle, name: string): Promise<File | null> {
  try {
    const fileHandle = handle.kind === "file" ? handle : await handle.getFileHandle(name);
    const file = await fileHandle.getFile();
    return file.size === 0 ? null : file;
  } catch (error) {
    if (error instanceof DOMException && error.name === "NotFoundError") return null;
    throw error;
  }
}

export async function findUnusedName(folder: FolderHandle): Promise<string> {
  for (let number = 1; ; number++) {
    const name = `Plimsoll${number === 1 ? "" : ` ${number}`}.plimsoll-backup.zip`;
    if ((await readExistingFile(folder, name)) === null) return name;
  }
}

export async function findNewestBackup(folder: FolderHandle): Promise<File | undefined> {
  const backups: File[] = [];
  for await (const entry of folder.values()) {
    if (entry.kind === "file" && backupNamePattern.test(entry.name)) backups.push(await entry.getFile());
  }
  const newestFirst = backups.toSorted(descending(({ lastModified }) => lastModified));
  return newestFirst.find(({ size }) => size > 0);
}

/** Leaves the file unchanged if the write fails or `signal` aborts. */
export async function replaceFile(handle: FileHandle, content: Blob, signal: AbortSignal): Promise<void> {
  const file = await handle.createWritable();
  try {
    await file.write(content);
    signal.throwIfAborted();
    await file.close();
  } catch (error) {
    await file.abort().catch(() => {});
    throw error;
  }
}
