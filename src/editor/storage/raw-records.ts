import { isPlainRecord } from "#src/core/design/json-value.ts";
import { isObject } from "#src/core/util/collections.ts";
import { parseJsonOrNull } from "#src/core/util/parse-json.ts";
import { databaseName } from "./database-name.ts";
import { imageRecords } from "./image-records.ts";
import { listLocalBackupIds, openLocalBackupFolder, readLocalBackup } from "./local-backup-files.ts";

/** An unvalidated database record, which might be corrupt. */
export interface RawRecord {
  readonly store: string;
  /** Null if the record has no ID. */
  readonly id: string | null;
  readonly revision: number | null;
  readonly name: string;
  readonly savedAtMs: number | null;
  readonly text: string;
}

/**
 * Reads every record with the native IndexedDB API, without libraries or validation. Never creates or changes data.
 * Rejects if the browser denies access.
 */
export async function readRawRecords(factory: IDBFactory): Promise<readonly RawRecord[]> {
  const database = await openExistingDatabase(factory);
  if (database === null) return [];
  try {
    const records: RawRecord[] = [];
    for (const store of database.objectStoreNames) {
      const values = await promisifyRequest<unknown[]>(
        database.transaction(store, "readonly").objectStore(store).getAll(),
      );
      for (const value of values) records.push(toRawRecord(store, value));
    }
    return records;
  } finally {
    database.close();
  }
}

/**
 * Returns the local backups of designs that are missing from `records` or newer than their record, each followed by its
 * editing state and images. Never rejects, and returns an empty list if local backups are unavailable.
 */
export async function readUnrestoredBackups(records: readonly RawRecord[]): Promise<readonly RawRecord[]> {
  const folder = await openLocalBackupFolder(false).catch(() => null);
  if (folder === null) return [];
  const unrestored: RawRecord[] = [];
  for (const id of await listLocalBackupIds(folder).catch(() => [])) {
    const backup = await readLocalBackup(folder, id);
    if (backup === null || backup.text === null) continue;
    const { revision, text, editing } = backup;
    const isStored = records.some(
      (record) => record.store === "designs" && record.id === id && (record.revision ?? 0) >= revision,
    );
    if (isStored) continue;
    unrestored.push(toRawRecord("second copies", { ...backup, name: parseDesignName(text) ?? id }));
    if (editing !== null) unrestored.push(toRawRecord("editing", { designId: id, revision, text: editing }));
    for (const image of imageRecords(id, backup.pictures ?? new Map())) unrestored.push(toRawRecord("images", image));
  }
  return unrestored;
}

function parseDesignName(text: string): string | null {
  const file = parseJsonOrNull(text);
  return isPlainRecord(file) && typeof file["name"] === "string" ? file["name"] : null;
}

export function toRawRecord(store: string, value: unknown): RawRecord {
  const fields = new Map(isObject(value) ? Object.entries(value) : []);
  const name = fields.get("name") ?? fields.get("designId");
  const id = fields.get("id") ?? fields.get("designId");
  const revision = fields.get("revision");
  const savedAtMs = fields.get("savedAtMs");
  const text = fields.get("text");
  return {
    store,
    id: typeof id === "string" ? id : null,
    revision: typeof revision === "number" ? revision : null,
    name: typeof name === "string" ? name : "Unnamed record",
    savedAtMs: typeof savedAtMs === "number" ? savedAtMs : null,
    text: typeof text === "string" ? text : (JSON.stringify(value, null, 2) ?? String(value)),
  };
}

/** Returns null if the database doesn't exist. Opening would create it, so the upgrade transaction is aborted. */
export function openExistingDatabase(factory: IDBFactory): Promise<IDBDatabase | null> {
  return new Promise((resolve, reject) => {
    const request = factory.open(databaseName);
    let isNew = false;
    request.onupgradeneeded = () => {
      isNew = true;
      request.transaction?.abort();
    };
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => (isNew ? resolve(null) : reject(request.error ?? new Error("Failed to open the database")));
  });
}

export function promisifyRequest<Value>(request: IDBRequest<Value>): Promise<Value> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error ?? new Error("Failed to read the records"));
  });
}
