import type { StoredDesign, StoredVersion } from "#src/core/design/file/stored-design.ts";
import { isObject } from "#src/core/util/collections.ts";
import { listLocalBackupIds, openLocalBackupFolder, readLocalBackup } from "#src/editor/storage/local-backup-files.ts";
import {
  openExistingDatabase,
  promisifyRequest,
  type RawRecord,
  toRawRecord,
} from "#src/editor/storage/raw-records.ts";

/** Reads this browser's designs one at a time, using only browser APIs. */
interface StoredDesignReader {
  readonly ids: readonly string[];
  read(id: string): Promise<StoredDesign | null>;
  close(): void;
}

/**
 * Merges the database and the local backup, using the latest revision of each design. Corrupt records are returned
 * unchanged. Rejects if the database exists but can't be read.
 */
export async function openStoredDesigns(factory: IDBFactory): Promise<StoredDesignReader> {
  const database = await openExistingDatabase(factory);
  // Don't block a database upgrade in another tab. This read then fails and can be retried.
  if (database !== null) database.onversionchange = () => database.close();
  const folder = await openLocalBackupFolder(false).catch(() => null);
  const keys =
    database === null
      ? []
      : await promisifyRequest(database.transaction("designs").objectStore("designs").getAllKeys());
  const ids = new Set(keys.map(String));
  for (const id of folder === null ? [] : await listLocalBackupIds(folder).catch(() => [])) {
    if (!ids.has(id) && (await findLocalBackup(folder, id)) !== null) ids.add(id);
  }
  return {
    ids: [...ids],
    async read(id) {
      // The browser can lose an individual record.
      const stored = database === null ? null : await readStored(database, id).catch(() => null);
      const localBackup = await findLocalBackup(folder, id);
      if (localBackup === null || (stored !== null && stored.revision >= localBackup.revision)) return stored;
      return {
        name: id,
        versions: [],
        ...stored,
        ...localBackup,
        pictures: new Map([...(stored?.pictures ?? []), ...localBackup.pictures]),
      };
    },
    close: () => database?.close(),
  };
}

/** Returns null if the local backup is missing or the design was permanently deleted. */
async function findLocalBackup(
  folder: FileSystemDirectoryHandle | null,
  id: string,
): Promise<Omit<StoredDesign, "name" | "versions"> | null> {
  const localBackup = folder === null ? null : await readLocalBackup(folder, id);
  return localBackup === null || localBackup.text === null
    ? null
    : { ...localBackup, text: localBackup.text, pictures: localBackup.pictures ?? new Map() };
}

async function readStored(database: IDBDatabase, id: string): Promise<StoredDesign | null> {
  const value = await promisifyRequest<unknown>(database.transaction("designs").objectStore("designs").get(id));
  if (value === undefined) return null;
  const { name, revision, text } = toRawRecord("designs", value);
  const versions = await readRecords(database, "snapshots", id);
  const names = new Map((await readRecords(database, "versionNames", id)).map((row) => [row.revision, row.name]));
  const images = await readRecords(database, "images", id);
  return {
    ...readTimestamps(value),
    pictures: new Map(images.map((image) => [image.name, image.text])),
    id,
    name,
    revision: Math.max(1, revision ?? 1),
    text,
    versions: versions.flatMap((version): StoredVersion[] => {
      const { revision: number, savedAtMs } = version;
      return number === null
        ? []
        : [{ revision: number, savedAtMs, name: names.get(number) ?? null, text: version.text }];
    }),
  };
}

/** Reads one design's records from a table whose keys start with the design ID. Older databases lack some tables. */
async function readRecords(database: IDBDatabase, table: string, id: string): Promise<readonly RawRecord[]> {
  if (!database.objectStoreNames.contains(table)) return [];
  const range = IDBKeyRange.bound([id], [id, []]);
  const values = await promisifyRequest<unknown[]>(database.transaction(table).objectStore(table).getAll(range));
  return values.map((value) => toRawRecord(table, value));
}

function readTimestamps(value: unknown): Pick<StoredDesign, "savedAtMs" | "createdAtMs" | "trashedAtMs"> {
  const fields = new Map<string, unknown>(isObject(value) ? Object.entries(value) : []);
  const time = (name: string) => {
    const atMs = fields.get(name);
    return typeof atMs === "number" ? atMs : null;
  };
  return { savedAtMs: time("savedAtMs"), createdAtMs: time("createdAtMs"), trashedAtMs: time("trashedAtMs") };
}
