import { databaseName } from "#src/editor/storage/database-name.ts";

/** JSON dump of an IndexedDB database: its version, schema, and all records. */
export interface DatabaseDump {
  readonly version: number;
  readonly stores: Readonly<Record<string, TableDump>>;
}

interface TableDump {
  readonly keyPath: string | readonly string[];
  readonly indexes: Readonly<Record<string, string | readonly string[]>>;
  readonly records: readonly unknown[];
}

export async function dumpDatabase(factory: IDBFactory): Promise<DatabaseDump> {
  const database = await awaitRequest(factory.open(databaseName));
  const stores: Record<string, TableDump> = {};
  for (const name of database.objectStoreNames) {
    const store = database.transaction(name).objectStore(name);
    const indexes = Object.fromEntries([...store.indexNames].map((index) => [index, store.index(index).keyPath]));
    stores[name] = { keyPath: store.keyPath ?? "", indexes, records: await awaitRequest<unknown[]>(store.getAll()) };
  }
  const { version } = database;
  database.close();
  return { version, stores };
}

/** Restores a dump into an empty IndexedDB instance without using the app's storage code. */
export async function restoreDatabaseDump(factory: IDBFactory, dump: DatabaseDump): Promise<void> {
  const request = factory.open(databaseName, dump.version);
  request.onupgradeneeded = () => {
    for (const [name, { keyPath, indexes, records }] of Object.entries(dump.stores)) {
      const store = request.result.createObjectStore(name, { keyPath: copyKeyPath(keyPath) });
      for (const [index, path] of Object.entries(indexes)) store.createIndex(index, copyKeyPath(path));
      for (const record of records) store.add(record);
    }
  };
  (await awaitRequest(request)).close();
}

const copyKeyPath = (path: string | readonly string[]): string | string[] =>
  typeof path === "string" ? path : [...path];

function awaitRequest<Value>(request: IDBRequest<Value>): Promise<Value> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error ?? new Error("The IndexedDB request failed"));
  });
}
