import { decodeSlot, encodeSlot, type LocalBackup, newestSlot } from "./local-backup-slot.ts";

/** The subset of `FileSystemSyncAccessHandle` that the writer uses. An open handle is an exclusive lock on the file. */
export interface SyncFile {
  read(into: Uint8Array<ArrayBuffer>, options: { readonly at: number }): number;
  write(bytes: Uint8Array<ArrayBuffer>, options: { readonly at: number }): number;
  truncate(size: number): void;
  getSize(): number;
  flush(): void;
}

/**
 * Writes a backup to the older of a design's two files, so that an interrupted write leaves the newer file intact. A
 * tombstone (deletion marker) overwrites both files. A backup never replaces a later revision, and only a later
 * revision replaces a tombstone. If the disk is full, retries without the editing state. Throws if the write fails,
 * without losing data.
 */
export function writeLocalBackup(files: readonly [SyncFile, SyncFile], backup: LocalBackup): void {
  const slots = files.map((file) => decodeSlot(readAll(file)));
  const newest = newestSlot(slots);
  if (newest !== null && isOutdated(backup, newest.copy)) return;
  const [first, second] = files;
  const older = newest !== null && newest === slots[0] ? second : first;
  const serial = (newest?.serial ?? 0) + 1;
  try {
    writeAll(older, encodeSlot({ serial, copy: backup }));
  } catch (error) {
    if (backup.editing === null) throw error;
    writeAll(older, encodeSlot({ serial, copy: { ...backup, editing: null } }));
  }
  if (backup.text === null)
    writeAll(older === first ? second : first, encodeSlot({ serial: serial + 1, copy: backup }));
}

function isOutdated(backup: LocalBackup, newest: LocalBackup): boolean {
  // Allow rewriting the same deletion marker, because a deletion might have stopped after the first of the two backup
  // files.
  if (backup.text !== null && newest.text === null) return backup.revision <= newest.revision;
  return backup.revision < newest.revision;
}

function readAll(file: SyncFile): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(file.getSize());
  const count = file.read(bytes, { at: 0 });
  return bytes.subarray(0, count);
}

export function writeAll(file: SyncFile, bytes: Uint8Array<ArrayBuffer>): void {
  for (let offset = 0; offset < bytes.length;) {
    const count = file.write(bytes.subarray(offset), { at: offset });
    if (count <= 0) throw new Error("the browser wrote 0 bytes");
    offset += count;
  }
  file.truncate(bytes.length);
  file.flush();
}
