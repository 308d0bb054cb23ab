import { checksum } from "#src/core/util/checksum.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import type { BackupFileControls, BackupFileState } from "#src/editor/session/backup-file.ts";
import type { DesignSummary } from "#src/editor/session/ports.ts";
import {
  type FileHandle,
  type FolderHandle,
  findNewestBackup,
  findUnusedName,
  readExistingFile,
  replaceFile,
  writeMode,
} from "./backup-folder.ts";

/** The backup file's persisted settings. */
export interface BackupFileRecord {
  /** A folder, or the single file that an earlier release stored. */
  readonly handle: FolderHandle | FileHandle;
  /** The name of an earlier backup in the folder, until the user imports or dismisses it. */
  readonly earlierName?: string | undefined;
  readonly lastWrite?: LastWrite;
}

interface LastWrite {
  readonly fileName: string;
  /** The file's size in bytes, which shows whether something else has replaced it. */
  readonly size: number;
  readonly contentChecksum: string;
  readonly continuityId: string | null;
  readonly warning: string | null;
}

export interface BackupFileStore {
  read(): Promise<BackupFileRecord | null>;
  write(record: BackupFileRecord | null): Promise<void>;
}

interface BackupFileOptions {
  readonly store: BackupFileStore;
  /** Rejects with an `AbortError` if the user cancels. */
  readonly pick: () => Promise<FolderHandle>;
  /** Lists all stored designs. Rejects if storage can't be read. */
  readonly designs: () => Promise<readonly DesignSummary[]>;
  /** Returns text that changes whenever other content of the backup does, such as a version name or a goal. */
  readonly otherContentVersion: (designs: readonly DesignSummary[]) => Promise<string>;
  /** Returns an ID that changes if storage might have lost something, or null if that's unknown. */
  readonly continuityId: () => Promise<string | null>;
  /** Returns true if the backup is readable and this browser has all of it. */
  readonly hasContentOf: (backup: File) => Promise<boolean>;
  /** Builds the backup. `warning` describes the content that didn't fit, or is null if the backup is complete. */
  readonly makeBackup: (signal: AbortSignal) => Promise<{ readonly file: Blob; readonly warning: string | null }>;
  /** Runs the task under a lock that all tabs share. */
  readonly withLock: (task: () => Promise<void>) => Promise<void>;
  readonly onState: (state: BackupFileState) => void;
  readonly onWritten: () => void;
}

interface BackupFile extends BackupFileControls {
  /** Writes the file if its content has changed since the last write. Never rejects. */
  update(): Promise<void>;
  /** Returns the earlier backup that's on offer. Rejects if it can't be opened. */
  openEarlier(): Promise<File>;
}

/**
 * Keeps a backup file up to date. The file is replaced only if this browser wrote it and has lost nothing since, or
 * still has all of its content. Otherwise, backups continue in a new file, or pause if there is no folder.
 */
export function createBackupFile(options: BackupFileOptions): BackupFile {
  const { store, onState } = options;
  let pendingUpdate: Promise<void> = Promise.resolve();
  let abortController = new AbortController();

  /** Changes the settings in the same lock as the update, so that a write in progress can't revert them. */
  function update(changeSettings?: () => Promise<void>): Promise<void> {
    const task = async () => {
      await changeSettings?.();
      await updateNow();
    };
    pendingUpdate = pendingUpdate
      .then(() => options.withLock(task))
      .catch((error: unknown) => fail("the folder", error));
    return pendingUpdate;
  }

  async function updateNow(): Promise<void> {
    const record = await store.read();
    if (record === null) return onState({ state: "none" });
    const { handle } = record;
    const { signal } = abortController;
    try {
      const permission = await handle.queryPermission(writeMode);
      if (permission !== "granted") return onState({ state: "forbidden", name: pathOf(record) });
      const written = await writeIfSafe(record, signal);
      if (written !== null) {
        const warning = written.lastWrite?.warning ?? null;
        return onState({ state: "kept", name: pathOf(written), earlierName: written.earlierName, warning });
      }
      if (handle.kind === "file") return onState({ state: "held", name: handle.name });
      await store.write({ handle, earlierName: record.lastWrite?.fileName });
      await updateNow();
    } catch (error) {
      if (!signal.aborted) fail(pathOf(record), error, record.earlierName);
    }
  }

  /** Returns the settings after the write, or null if replacing the file could lose some of its content. */
  async function writeIfSafe(record: BackupFileRecord, signal: AbortSignal): Promise<BackupFileRecord | null> {
    const { handle, earlierName, lastWrite } = record;
    const designs = await options.designs();
    const continuityId = await options.continuityId();
    const fileName = handle.kind === "file" ? handle.name : (lastWrite?.fileName ?? (await findUnusedName(handle)));
    const existing = await readExistingFile(handle, fileName);
    const isContinuous = continuityId !== null && lastWrite?.continuityId === continuityId;
    const isOwnFile = isContinuous && lastWrite.size === existing?.size;
    if (existing !== null && !isOwnFile && !(await options.hasContentOf(existing))) return null;

    const contentChecksum = checksumContent(designs, await options.otherContentVersion(designs));
    if (designs.length === 0 || (isOwnFile && lastWrite.contentChecksum === contentChecksum)) return record;
    const { file, warning } = await options.makeBackup(signal);
    const isExistingComplete = existing !== null && (lastWrite?.warning ?? null) === null;
    if (warning !== null && isExistingComplete) return null;
    if ((await options.continuityId()) !== continuityId) throw new Error("Browser storage changed during the backup.");

    const fileHandle = handle.kind === "file" ? handle : await handle.getFileHandle(fileName, { create: true });
    await replaceFile(fileHandle, file, signal);
    const thisWrite = { fileName, size: file.size, contentChecksum, continuityId, warning };
    const written = { handle, earlierName, lastWrite: thisWrite };
    await store.write(written);
    options.onWritten();
    return written;
  }

  function fail(name: string, error: unknown, earlierName?: string): void {
    onState({ state: "failed", name, earlierName, message: errorMessageOf(error) });
  }

  return {
    update: () => update(),
    async choose() {
      try {
        const handle = await options.pick();
        const earlier = await findNewestBackup(handle);
        await update(() => store.write({ handle, earlierName: earlier?.name }));
      } catch (error) {
        if (!(error instanceof DOMException && error.name === "AbortError")) fail("the folder", error);
      }
    },
    async resume() {
      const record = await store.read().catch(() => null);
      // The update reports a permission that's still missing.
      await record?.handle.requestPermission(writeMode).catch(() => {});
      await update();
    },
    async openEarlier() {
      const record = await store.read();
      const file = record && (await readExistingFile(record.handle, record.earlierName ?? record.handle.name));
      if (file === null) throw new Error("The file was moved or deleted.");
      return file;
    },
    dismissEarlier: () =>
      update(async () => {
        const record = await store.read();
        if (record !== null) await store.write({ ...record, earlierName: undefined });
      }),
    async stop() {
      abortController.abort();
      await pendingUpdate;
      abortController = new AbortController();
      await update(() => store.write(null));
    },
  };
}

function pathOf({ handle, lastWrite }: BackupFileRecord): string {
  return handle.kind === "file" || lastWrite === undefined ? handle.name : `${handle.name}/${lastWrite.fileName}`;
}

function checksumContent(designs: readonly DesignSummary[], otherContentVersion: string): string {
  const rows = designs.map(({ id, revision, trashedAtMs }) => `${id} ${revision} ${trashedAtMs}`);
  return checksum([...rows.toSorted(), otherContentVersion].join("\n"));
}
