import { fail, succeed } from "#src/core/util/result.ts";
import type { StorageResult } from "#src/editor/session/ports.ts";
import type { Connection } from "./connection.ts";
import type { PlimsollDatabase } from "./database.ts";
import { deleteUnreferencedImages } from "./image-records.ts";
import { lowSpaceSnapshotLimits } from "./snapshot-policy.ts";
import { pruneSnapshots } from "./snapshot-records.ts";
import { storageFullError } from "./storage-errors.ts";

/**
 * Runs a write, and frees space and retries if the quota is exceeded: first by deleting undo history, and then by
 * pruning old versions. A failed write leaves stored designs intact. `hasSpace` is false on retries, which must omit
 * the undo history.
 */
export async function writeWithQuotaRetry<Value>(
  connection: Connection,
  operation: (database: PlimsollDatabase, hasSpace: boolean) => Promise<StorageResult<Value>>,
): Promise<StorageResult<Value>> {
  let outcome = await connection.write((database) => operation(database, true));
  for (const freeSpace of [clearEditingState, pruneAllVersions]) {
    if (outcome.ok || outcome.problem.code !== "quota") return outcome;
    const cleanup = await connection.write(async (database) => succeed(await freeSpace(database)));
    if (!cleanup.ok) return fail(storageFullError);
    outcome = await connection.write((database) => operation(database, false));
  }
  return outcome;
}

const clearEditingState = (database: PlimsollDatabase): Promise<void> => database.editing.clear();

async function pruneAllVersions(database: PlimsollDatabase): Promise<void> {
  const ids = await database.designs.toCollection().primaryKeys();
  for (const id of ids) {
    await pruneSnapshots(database, id, lowSpaceSnapshotLimits);
    await deleteUnreferencedImages(database, id);
  }
}
