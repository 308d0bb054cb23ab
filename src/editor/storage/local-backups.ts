import type { ImageDataByRef } from "#src/core/design/file/image-refs.ts";
import type { DesignRecord } from "./database.ts";
import { StoredImageSet } from "./image-records.ts";
import {
  type LocalBackupOutcome,
  type LocalBackupRequest,
  type LocalBackupResponse,
  parseLocalBackupResponse,
} from "./local-backup-messages.ts";
import { isLocalBackupId, type LocalBackup } from "./local-backup-slot.ts";
import { withTimeout } from "./timers.ts";

/** The subset of `Worker` that local backups use. */
export interface LocalBackupWorker {
  postMessage(message: LocalBackupRequest): void;
  terminate(): void;
  onmessage: ((event: MessageEvent) => void) | null;
  onerror: ((event: ErrorEvent) => void) | null;
}

/**
 * Keeps a backup of every design outside IndexedDB, because a browser that's killed during a write can discard the
 * whole database. Its storage engine, LevelDB, appends after the half-written record and then treats the log as corrupt
 * at the next start.
 */
export interface LocalBackups {
  /** Resolves when the backup is on disk, or after 1 s at most. Never rejects. Failed writes are retried later. */
  save(record: DesignRecord, editing: string | null, images?: ImageDataByRef): Promise<void>;
  /** Writes a tombstone, so that backups up to this revision are never restored. Returns false if the write fails. */
  writeTombstone(id: string, revision: number): Promise<boolean>;
  /** Returns the newest intact backup of a design, or null if there is none. */
  find(id: string): Promise<LocalBackup | null>;
  /** Returns the IDs of all designs that have a backup or a tombstone. */
  ids(): Promise<readonly string[]>;
  /** Removes a design's tombstone. Call this only when no tab can still be writing the design. */
  removeTombstone(id: string): void;
}

export interface LocalBackupFiles {
  find(id: string): Promise<LocalBackup | null>;
  ids(): Promise<readonly string[]>;
  removeTombstone(id: string): Promise<void>;
}

interface LocalBackupsOptions {
  readonly startWorker: () => LocalBackupWorker;
  readonly files: LocalBackupFiles;
}

const maxSaveWaitMs = 1000;
/** If a read takes longer than this, the file system is considered stuck and isn't read again. */
const readTimeoutMs = 5000;
/** If a write takes longer than this, the worker is considered stuck. */
const writeTimeoutMs = 10_000;
const firstRetryMs = 5000;
const maxRetryMs = 300_000;
const maxCrashes = 3;

export function createLocalBackups(options: LocalBackupsOptions): LocalBackups {
  const pendingRequests = new Map<number, (outcome: LocalBackupOutcome) => void>();
  /** The newest backup of each design whose write hasn't been confirmed. */
  const unconfirmedBackups = new Map<string, LocalBackup>();
  const storedImages = new StoredImageSet();
  let worker: LocalBackupWorker | null = null;
  let isUnsupported = false;
  let isStuck = false;
  let crashCount = 0;
  let requestCount = 0;
  let retry: ReturnType<typeof setTimeout> | null = null;
  let retryMs = firstRetryMs;

  /** Returns the worker, starting it if needed. Returns null if it's unsupported or has crashed too often. */
  function ensureWorker(): LocalBackupWorker | null {
    if (isUnsupported || crashCount >= maxCrashes) return null;
    try {
      worker ??= start();
    } catch {
      isUnsupported = true;
    }
    return worker;
  }

  function start(): LocalBackupWorker {
    const started = options.startWorker();
    started.onmessage = (event) => {
      const response: LocalBackupResponse | null = worker === started ? parseLocalBackupResponse(event.data) : null;
      if (response !== null) pendingRequests.get(response.number)?.(response.outcome);
    };
    started.onerror = (event) => {
      event.preventDefault?.();
      if (worker === started) stop();
    };
    return started;
  }

  function stop(): void {
    crashCount += 1;
    worker?.terminate();
    worker = null;
    for (const settle of [...pendingRequests.values()]) settle("failed");
  }

  async function write(backup: LocalBackup): Promise<LocalBackupOutcome> {
    const current = ensureWorker();
    if (isUnsupported || !isLocalBackupId(backup.id)) return "absent";
    if (current === null) return "failed";
    requestCount += 1;
    const number = requestCount;
    const { pictures: images = new Map() } = backup;
    const outcome = await new Promise<LocalBackupOutcome>((resolve) => {
      const deadline = setTimeout(stop, writeTimeoutMs);
      pendingRequests.set(number, (response) => {
        clearTimeout(deadline);
        pendingRequests.delete(number);
        resolve(response);
      });
      current.postMessage({ number, copy: { ...backup, pictures: storedImages.filterUnstored(backup.id, images) } });
    });
    if (outcome === "absent") isUnsupported = true;
    if (outcome === "written") crashCount = 0;
    if (outcome === "written" && backup.text !== null) storedImages.add(backup.id, images);
    else storedImages.clear();
    return outcome;
  }

  async function read<Value>(operation: () => Promise<Value>, fallback: Value): Promise<Value> {
    if (isStuck) return fallback;
    // Start the worker now, so that the first save doesn't have to wait for it.
    ensureWorker();
    const onTimeout = () => {
      isStuck = true;
      return fallback;
    };
    return withTimeout(
      readTimeoutMs,
      operation().catch(() => fallback),
      onTimeout,
    );
  }

  async function writeWithRetry(backup: LocalBackup): Promise<void> {
    unconfirmedBackups.set(backup.id, backup);
    const outcome = await write(backup);
    if (outcome === "failed") retryLater();
    else {
      if (unconfirmedBackups.get(backup.id) === backup) unconfirmedBackups.delete(backup.id);
      retryMs = firstRetryMs;
    }
  }

  function retryLater(): void {
    if (retry !== null || crashCount >= maxCrashes) return;
    retry = setTimeout(() => {
      retry = null;
      for (const backup of [...unconfirmedBackups.values()]) void writeWithRetry(backup);
    }, retryMs);
    retryMs = Math.min(retryMs * 2, maxRetryMs);
  }

  return {
    save: (record, editing, images = new Map()) =>
      withTimeout(maxSaveWaitMs, writeWithRetry({ ...toLocalBackup(record, editing), pictures: images }), () => {}),
    async writeTombstone(id, revision) {
      unconfirmedBackups.delete(id);
      const backup = { id, revision, createdAtMs: 0, savedAtMs: 0, trashedAtMs: null, text: null, editing: null };
      return (await write(backup)) !== "failed";
    },
    find: (id) => read(() => options.files.find(id), null),
    ids: () => read(() => options.files.ids(), []),
    removeTombstone: (id) => void options.files.removeTombstone(id).catch(() => {}),
  };
}

function toLocalBackup(record: DesignRecord, editing: string | null): LocalBackup {
  const { id, revision, createdAtMs, savedAtMs, trashedAtMs, text } = record;
  return { id, revision, createdAtMs, savedAtMs, trashedAtMs, text, editing };
}
