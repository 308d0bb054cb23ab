import { succeed } from "#src/core/util/result.ts";
import type { Connection } from "./connection.ts";
import type { PlimsollDatabase } from "./database.ts";
import type { DesignDatabase } from "./design-database.ts";
import { removeNamedVersionFiles, restoreNamedVersions, writeNamedVersionFiles } from "./named-version-files.ts";
import { withTimeout } from "./timers.ts";

/** A stuck file system must not block the database operation. */
const maxWaitMs = 1000;

/** Keeps a local backup of each named version, and restores those that the database has lost. Errors are ignored. */
export function withNamedVersionBackups(database: DesignDatabase, connection: Connection): DesignDatabase {
  let queue: Promise<unknown> = Promise.resolve();

  async function enqueue(task: () => Promise<unknown>): Promise<void> {
    queue = queue.then(task).catch(() => {});
    await withTimeout(maxWaitMs, queue, () => {});
  }

  /** Catches the task's errors itself, because the connection would mistake some file errors for a closed database. */
  const enqueueWithTables = (task: (tables: PlimsollDatabase) => Promise<void>) =>
    enqueue(() => connection.write(async (tables) => succeed(await task(tables).catch(() => {}))));

  const backUp = (id: string, renamedRevision?: number) =>
    enqueueWithTables((tables) => writeNamedVersionFiles(tables, id, renamedRevision));

  return {
    ...database,
    async load(id) {
      const loaded = await database.load(id);
      // Covers names that have no backup yet, such as after a write that failed.
      if (loaded.ok) void backUp(id);
      return loaded;
    },
    async nameSnapshot(id, revision, name) {
      const named = await database.nameSnapshot(id, revision, name);
      if (named.ok) await backUp(id, revision);
      return named;
    },
    async importFromBackup(design, addsCopy) {
      const imported = await database.importFromBackup(design, addsCopy);
      if (!imported.ok) return imported;
      for (const id of new Set([design.id, imported.value.stored?.id ?? design.id])) void backUp(id);
      return imported;
    },
    async restoreRecord(record, editing, images) {
      const restored = await database.restoreRecord(record, editing, images);
      if (restored.ok && restored.value) await enqueueWithTables((tables) => restoreNamedVersions(tables, record.id));
      return restored;
    },
    async remove(id) {
      const removed = await database.remove(id);
      if (removed.ok) await enqueue(() => removeNamedVersionFiles(id));
      return removed;
    },
  };
}
