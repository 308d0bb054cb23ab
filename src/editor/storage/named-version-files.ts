import * as v from "valibot";
import { parseJsonOrNull } from "#src/core/util/parse-json.ts";
import type { PlimsollDatabase } from "./database.ts";
import { openLocalBackupFolder } from "./local-backup-files.ts";
import { listVersions, readSnapshot } from "./snapshot-records.ts";

/** Has a folder for each design, with a file for each named version. */
const rootName = "version-copies-1";

const fileSchema = v.object({
  revision: v.number(),
  savedAtMs: v.number(),
  name: v.string(),
  text: v.string(),
  images: v.array(v.tuple([v.string(), v.string()])),
});

/** Writes a file for each named version that has none, and updates the file of the revision whose name has changed. */
export async function writeNamedVersionFiles(
  database: PlimsollDatabase,
  id: string,
  renamedRevision?: number,
): Promise<void> {
  const named = (await listVersions(database, id)).filter(({ name }) => name !== null);
  if (renamedRevision !== undefined && !named.some(({ revision }) => revision === renamedRevision)) {
    const folder = await openDesignFolder(id, false);
    return folder?.removeEntry(String(renamedRevision));
  }
  const folder = named.length === 0 ? null : await openDesignFolder(id, true);
  if (folder === null) return;
  for (const version of named) {
    const handle = await folder.getFileHandle(String(version.revision), { create: true });
    // An interrupted first write leaves an empty file.
    if (version.revision !== renamedRevision && (await handle.getFile()).size > 0) continue;
    const snapshot = await readSnapshot(database, id, version.revision);
    if (!snapshot.ok) continue;
    const { text, images } = snapshot.value;
    const file = await handle.createWritable();
    await file.write(JSON.stringify({ ...version, text, images: [...images] }));
    await file.close();
  }
}

/** Adds the named versions that the database has lost to a stored design. Skips corrupt files. */
export async function restoreNamedVersions(database: PlimsollDatabase, id: string): Promise<void> {
  const folder = await openDesignFolder(id, false);
  if (folder === null) return;
  const { mergeVersions } = await import("./merge-versions.ts");
  for await (const name of folder.keys()) {
    const file = await (await folder.getFileHandle(name)).getFile();
    const version = parseJsonOrNull(await file.text());
    if (!v.is(fileSchema, version)) continue;
    const history = { versions: [version], images: new Map(version.images), isSameDesign: Object.is };
    await database.transaction("rw", database.tables, async () => {
      const stored = await database.designs.get(id);
      if (stored !== undefined) await mergeVersions(database, stored, history);
    });
  }
}

export async function removeNamedVersionFiles(id: string): Promise<void> {
  const root = await openLocalBackupFolder(false, rootName);
  await root?.removeEntry(id, { recursive: true });
}

/** Rejects if the design has no folder and `create` is false. */
async function openDesignFolder(id: string, create: boolean): Promise<FileSystemDirectoryHandle | null> {
  const root = await openLocalBackupFolder(create, rootName);
  return root === null ? null : root.getDirectoryHandle(id, { create });
}
