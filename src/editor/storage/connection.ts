import { fail } from "#src/core/util/result.ts";
import type { StorageResult } from "#src/editor/session/ports.ts";
import { databaseVersion, PlimsollDatabase } from "./database.ts";
import { isConnectionError, newerDatabaseError, toStorageError } from "./storage-errors.ts";
import { delay, withTimeout } from "./timers.ts";

/** The state of the database connection, as shown in the UI. */
export type ConnectionStatus =
  | { readonly state: "open" }
  /** Another tab has an older version of the database open. */
  | { readonly state: "blocked" }
  /** A newer app version has upgraded the database, so this tab can only read it. */
  | { readonly state: "newer-version" }
  | { readonly state: "unavailable"; readonly message: string };

interface ConnectionOptions {
  readonly indexedDB?: IDBFactory;
  readonly keyRange?: typeof IDBKeyRange;
  readonly onStatus: (status: ConnectionStatus) => void;
  /** Called before the connection closes for an upgrade by another tab, and awaited for up to 1 s. */
  readonly beforeUpgrade: () => Promise<void>;
  /** Called if the browser closes or deletes the database unexpectedly, in which case data might be lost. */
  readonly onDataLoss?: () => void;
}

type DatabaseOperation<Value> = (database: PlimsollDatabase) => Promise<StorageResult<Value>>;

export interface Connection {
  read<Value>(operation: DatabaseOperation<Value>): Promise<StorageResult<Value>>;
  /** Fails if a newer app version has upgraded the database. */
  write<Value>(operation: DatabaseOperation<Value>): Promise<StorageResult<Value>>;
  /** Returns the database synchronously if it's open for writing, or null otherwise. */
  writable(): PlimsollDatabase | null;
  close(): void;
}

const openTimeoutMs = 10_000;
const reopenDelaysMs = [50, 250, 1000] as const;
/** Dexie multiplies its schema version by 10 to get the IndexedDB version. */
const dexieVersionFactor = 10;

export function openConnection(options: ConnectionOptions): Connection {
  let database: PlimsollDatabase | null = null;
  let opening: Promise<PlimsollDatabase> | null = null;
  let isSuperseded = false;
  let isNewer = false;
  const dropped = new WeakSet<PlimsollDatabase>();

  /** Closes each connection only once. Closing fires the close event, which calls this function again. */
  function drop(target: PlimsollDatabase): void {
    if (dropped.has(target)) return;
    dropped.add(target);
    if (database === target) database = null;
    target.close({ disableAutoOpen: true });
  }

  async function open(): Promise<PlimsollDatabase> {
    const newDatabase = new PlimsollDatabase(options.indexedDB, options.keyRange);
    newDatabase.on("versionchange", (event) => {
      const isUpgrade = event.newVersion !== null;
      if (isUpgrade) isSuperseded = true;
      const gracePeriod = delay(isUpgrade ? 1000 : 0);
      void Promise.race([isUpgrade ? flushQuietly() : gracePeriod, gracePeriod]).finally(() => {
        drop(newDatabase);
        if (isUpgrade) options.onStatus({ state: "newer-version" });
        else options.onDataLoss?.();
      });
      // Returning false stops Dexie from closing immediately and from reopening the upgraded database later.
      return false;
    });
    newDatabase.on("blocked", () => options.onStatus({ state: "blocked" }));
    newDatabase.on("close", () => {
      const isIntentional = dropped.has(newDatabase);
      drop(newDatabase);
      if (!isIntentional) options.onDataLoss?.();
    });
    try {
      await withTimeout(openTimeoutMs, newDatabase.open(), () => {
        throw new Error("the database didn't open within 10 seconds");
      });
    } catch (error) {
      drop(newDatabase);
      throw error;
    }
    database = newDatabase;
    isNewer = newDatabase.backendDB().version / dexieVersionFactor > databaseVersion;
    options.onStatus(isNewer ? { state: "newer-version" } : { state: "open" });
    return newDatabase;
  }

  async function flushQuietly(): Promise<void> {
    // If the save fails, the edits remain visible in read-only mode.
    await options.beforeUpgrade().catch(() => {});
  }

  function ensureOpen(): Promise<PlimsollDatabase> {
    if (database?.isOpen()) return Promise.resolve(database);
    opening ??= open().finally(() => {
      opening = null;
    });
    return opening;
  }

  async function run<Value>(operation: DatabaseOperation<Value>, isWrite: boolean): Promise<StorageResult<Value>> {
    for (let attempt = 0; ; attempt += 1) {
      let current: PlimsollDatabase | null = null;
      try {
        if (isSuperseded && database === null) return fail(newerDatabaseError);
        current = await ensureOpen();
        if (isWrite && isNewer) return fail(newerDatabaseError);
        return await operation(current);
      } catch (error) {
        const delayMs = reopenDelaysMs[attempt];
        if (delayMs === undefined || !isConnectionError(error) || isSuperseded) {
          const problem = toStorageError(error);
          if (current === null) options.onStatus({ state: "unavailable", message: problem.message });
          return fail(problem);
        }
        if (current !== null) drop(current);
        await delay(delayMs);
      }
    }
  }

  return {
    read: (operation) => run(operation, false),
    write: (operation) => run(operation, true),
    writable: () => (database?.isOpen() && !isNewer ? database : null),
    close() {
      if (database !== null) drop(database);
    },
  };
}
