import type { ImageDataByRef } from "#src/core/design/file/image-refs.ts";
import { fail, succeed } from "#src/core/util/result.ts";
import type { SavedVersion, StorageResult } from "#src/editor/session/ports.ts";
import type { PlimsollDatabase, SnapshotRecord } from "./database.ts";
import { readImages } from "./image-records.ts";
import { findSnapshotsToPrune, type SnapshotLimits, type SnapshotMetadata } from "./snapshot-policy.ts";
import { notFoundError } from "./storage-errors.ts";

type SnapshotIndexKey = readonly [designId: string, revision: number, savedAtMs: number, length: number];

/** Limits on the number and total length of a design's named versions. */
export const namedVersionLimits = { count: 100, length: 50_000_000 } as const;

/** Returns the key range that covers all of a design's records. */
const keyRangeOf = (id: string): readonly [readonly unknown[], readonly unknown[]] => [
  [id, -Infinity],
  [id, Infinity, Infinity, Infinity],
];

/** Returns snapshot metadata, oldest first. Reads only the index, not the snapshot text. */
async function readSnapshotMetadata(database: PlimsollDatabase, id: string): Promise<readonly SnapshotMetadata[]> {
  const keys = await database.snapshots
    .where("[designId+revision+savedAtMs+length]")
    .between(...keyRangeOf(id))
    .keys();
  // The cast is safe, because each index key consists of exactly these four fields.
  const entries = keys as unknown as readonly SnapshotIndexKey[];
  return entries.map(([, revision, savedAtMs, length]) => ({ revision, savedAtMs, length }));
}

/** Returns a design's snapshots, oldest first. */
export function readSnapshots(database: PlimsollDatabase, id: string): Promise<readonly SnapshotRecord[]> {
  return database.snapshots
    .where("[designId+revision]")
    .between(...keyRangeOf(id))
    .toArray();
}

export async function readVersionNames(database: PlimsollDatabase, id: string): Promise<ReadonlyMap<number, string>> {
  const rows = await database.versionNames
    .where("[designId+revision]")
    .between(...keyRangeOf(id))
    .toArray();
  return new Map(rows.map(({ revision, name }) => [revision, name]));
}

/** Lists a design's versions, newest first. */
export async function listVersions(database: PlimsollDatabase, id: string): Promise<readonly SavedVersion[]> {
  return database.transaction("r", database.snapshots, database.versionNames, async () => {
    const names = await readVersionNames(database, id);
    const entries = await readSnapshotMetadata(database, id);
    return entries
      .map(({ revision, savedAtMs }) => ({ revision, savedAtMs, name: names.get(revision) ?? null }))
      .reverse();
  });
}

/** Reads a snapshot and the images that it references. */
export async function readSnapshot(
  database: PlimsollDatabase,
  id: string,
  revision: number,
): Promise<StorageResult<{ readonly text: string; readonly images: ImageDataByRef }>> {
  const snapshot = await database.snapshots.get([id, revision]);
  if (snapshot === undefined) return fail(notFoundError(`${id}, version ${revision}`));
  return succeed({ text: snapshot.text, images: await readImages(database, id, snapshot.text) });
}

/** Deletes the snapshots that exceed the limits. Named versions are never deleted. */
export async function pruneSnapshots(database: PlimsollDatabase, id: string, limits: SnapshotLimits): Promise<void> {
  await database.transaction("rw", database.snapshots, database.versionNames, async () => {
    const names = await readVersionNames(database, id);
    const entries = (await readSnapshotMetadata(database, id)).filter(({ revision }) => !names.has(revision));
    const pruned = findSnapshotsToPrune(entries, limits);
    await database.snapshots
      .where("[designId+revision]")
      .anyOf(pruned.map((revision) => [id, revision]))
      .filter(({ isMerged }) => !(isMerged && limits.keepsMerged))
      .delete();
  });
}

/** Call this in a transaction that includes the `snapshots` and `versionNames` tables. */
export async function deleteSnapshotIfUnnamed(database: PlimsollDatabase, id: string, revision: number): Promise<void> {
  const key: [string, number] = [id, revision];
  if ((await database.versionNames.get(key)) === undefined) await database.snapshots.delete(key);
}

/** Call this in a transaction that includes the `snapshots` and `versionNames` tables. */
export async function removeSnapshots(database: PlimsollDatabase, id: string): Promise<void> {
  for (const table of [database.snapshots, database.versionNames]) {
    await table
      .where("[designId+revision]")
      .between(...keyRangeOf(id))
      .delete();
  }
}

export async function nameSnapshot(
  database: PlimsollDatabase,
  id: string,
  revision: number,
  name: string | null,
): Promise<StorageResult<null>> {
  return database.transaction("rw", database.snapshots, database.versionNames, async () => {
    const trimmedName = name?.trim() ?? "";
    if (trimmedName === "") {
      await database.versionNames.delete([id, revision]);
      return succeed(null);
    }
    const entries = await readSnapshotMetadata(database, id);
    const entry = entries.find((other) => other.revision === revision);
    if (entry === undefined) return fail(notFoundError(`${id}, version ${revision}`));
    const names = await readVersionNames(database, id);
    const others = entries.filter((other) => other !== entry && names.has(other.revision));
    const length = others.reduce((sum, other) => sum + other.length, entry.length);
    if (!names.has(revision) && (others.length >= namedVersionLimits.count || length > namedVersionLimits.length)) {
      return fail({ code: "refused", message: describeNamedVersionLimit(others.length) });
    }
    await database.versionNames.put({ designId: id, revision, name: trimmedName });
    return succeed(null);
  });
}

function describeNamedVersionLimit(count: number): string {
  const reason =
    count >= namedVersionLimits.count
      ? `A design can have at most ${namedVersionLimits.count} named versions`
      : `This design's ${count} named versions have reached the size limit`;
  return `${reason}. Remove the name from a version that you no longer need.`;
}
