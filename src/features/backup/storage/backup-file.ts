import { checksum } from "#src/core/util/checksum.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import type { BackupFileControls, BackupFileState } from "#src/editor/session/backup-file.ts";
import type { DesignSummary } from "#src/editor/session/ports.ts";

const mode = { mode: "readwrite" } as const;

/** The subset of `FileSystemFileHandle` in use, including methods that exist only in browsers with a file picker. */
export interface FileHandle {
  readonly name: string;
  queryPermission(options: typeof mode): Promise<PermissionState>;
  requestPermission(options: typeof mode): Promise<PermissionState>;
  /** The new content replaces the file on close, so a crash before then leaves the file unchanged. */
  createWritable(): Promise<{ write(file: Blob): Promise<void>; close(): Promise<void>; abort(): Promise<void> }>;
}

/** The backup file's persisted settings. */
export interface BackupFileRecord {
  readonly handle: FileHandle;
  /** Checksum of the content of the last write. Null forces the next write. */
  readonly holds: string | null;
  /** If true, writes are paused until the user resumes them. */
  readonly isHeld: boolean;
}

export interface BackupFileStore {
  read(): Promise<BackupFileRecord | null>;
  write(record: BackupFileRecord | null): Promise<void>;
}

interface BackupFileOptions {
  readonly store: BackupFileStore;
  /** Rejects with an `AbortError` if the user cancels. */
  readonly pick: () => Promise<FileHandle>;
  /** Lists all stored designs, or returns null if storage can't be read. */
  readonly designs: () => Promise<readonly DesignSummary[] | null>;
  /** Returns text that changes whenever other content of the backup does, such as a goal or an interview. */
  readonly otherContentVersion: () => Promise<string>;
  /** Returns true if the browser has lost previously stored designs. */
  readonly hasLostDesigns: () => boolean;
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
}

export function createBackupFile(options: BackupFileOptions): BackupFile {
  const { store, onState } = options;
  let pendingUpdate: Promise<void> = Promise.resolve();
  let abortController = new AbortController();

  function update(): Promise<void> {
    pendingUpdate = pendingUpdate
      .then(() => options.withLock(updateNow))
      .catch((error: unknown) => fail("The backup file", error));
    return pendingUpdate;
  }

  async function updateNow(): Promise<void> {
    const record = await store.read();
    if (record === null) return onState({ state: "none" });
    const { handle } = record;
    const { name } = handle;
    try {
      if ((await handle.queryPermission(mode)) !== "granted") return onState({ state: "forbidden", name });
      const designs = await options.designs();
      // Don't overwrite the backup with an empty one. It might be the only remaining data.
      if (designs === null || designs.length === 0) return onState({ state: "kept", name });
      if (record.isHeld || (record.holds !== null && options.hasLostDesigns())) {
        await store.write({ ...record, isHeld: true });
        return onState({ state: "held", name });
      }
      const contentChecksum = checksumContent(designs, await options.otherContentVersion());
      if (contentChecksum !== record.holds && !(await write(handle, contentChecksum))) return;
      onState({ state: "kept", name });
    } catch (error) {
      fail(name, error);
    }
  }

  /** Returns false if the write was canceled. */
  async function write(handle: FileHandle, contentChecksum: string): Promise<boolean> {
    const { signal } = abortController;
    try {
      const backup = await options.makeBackup(signal);
      const file = await handle.createWritable();
      try {
        await file.write(backup.file);
        signal.throwIfAborted();
        await file.close();
      } catch (error) {
        await file.abort().catch(() => {});
        throw error;
      }
      await store.write({ handle, holds: backup.warning === null ? contentChecksum : null, isHeld: false });
      options.onWritten();
      if (backup.warning !== null) throw new Error(backup.warning);
      return true;
    } catch (error) {
      if (signal.aborted) return false;
      throw error;
    }
  }

  function fail(name: string, error: unknown): void {
    onState({ state: "failed", name, message: errorMessageOf(error) });
  }

  return {
    update,
    async choose() {
      try {
        const handle = await options.pick();
        await store.write({ handle, holds: null, isHeld: false });
      } catch (error) {
        if (!(error instanceof DOMException && error.name === "AbortError")) fail("The file", error);
        return;
      }
      await update();
    },
    async resume() {
      const record = await store.read().catch(() => null);
      if (record !== null && (await record.handle.requestPermission(mode).catch(() => "denied")) === "granted") {
        await store.write({ ...record, holds: null, isHeld: false });
      }
      await update();
    },
    async stop() {
      abortController.abort();
      await pendingUpdate;
      abortController = new AbortController();
      await store.write(null).catch(() => {});
      await update();
    },
  };
}

function checksumContent(designs: readonly DesignSummary[], otherContentVersion: string): string {
  const rows = designs.map(({ id, revision, trashedAtMs }) => `${id} ${revision} ${trashedAtMs}`);
  return checksum([...rows.toSorted(), otherContentVersion].join("\n"));
}
