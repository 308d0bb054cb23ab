import { readStoredDesign } from "#src/core/design/file/read-design-file.ts";
import type { ReadableDesign } from "#src/core/design/file/stored-design.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { limits } from "#src/core/design/limits.ts";
import { checksum } from "#src/core/util/checksum.ts";
import type { BackupImport, DesignSummary } from "#src/editor/session/ports.ts";
import { type DesignRecord, type PlimsollDatabase, recordVersion, type SnapshotRecord } from "./database.ts";
import { serializeForStorage, snapshotOf, summaryOf } from "./design-records.ts";
import { putImages } from "./image-records.ts";
import { readSnapshotMetadata } from "./snapshot-records.ts";

interface ImportOptions {
  readonly kinds: KindDirectory;
  readonly nowMs: number;
  readonly minRevision: number;
  /** Adds a copy even if a version history already has the backed-up content. */
  readonly addsCopy: boolean;
}

/**
 * Imports a design and its versions from a backup. If a different design has its ID, the import is a copy with a
 * content-derived ID, so that importing the same backup twice adds nothing. `added` is the new record, if any.
 */
export async function importBackupDesign(
  database: PlimsollDatabase,
  design: ReadableDesign,
  { kinds, nowMs, minRevision, addsCopy }: ImportOptions,
): Promise<Omit<BackupImport, "isAdded"> & { readonly added: DesignRecord | null }> {
  const { designs, snapshots, versionNames, images } = database;
  return database.transaction("rw", designs, snapshots, versionNames, images, async () => {
    let changed: DesignSummary | null = null;
    let copy = design;
    let isInHistory = false;
    let id = design.id;
    for (let number = 1; ; number++) {
      const stored = await designs.get(id);
      if (stored === undefined) break;
      if (stored.text === design.text || stored.text === copy.text)
        return { stored: summaryOf(stored), changed, added: null };
      if (changed === null) {
        changed = summaryOf(stored);
        copy = nameAsCopy(design, kinds);
      }
      isInHistory ||= (await hasVersion(database, id, design.text)) || (await hasVersion(database, id, copy.text));
      id = `${design.id.slice(0, 40)}-${checksum(design.text)}${number === 1 ? "" : `-${number}`}`;
    }
    if (isInHistory && !addsCopy) return { stored: null, changed, added: null };
    const record = toDesignRecord(id, changed?.name === design.name ? copy : design, nowMs, minRevision);
    await designs.add(record);
    await snapshots.bulkPut([
      ...design.versions.map((version) => toSnapshotRecord(id, version, nowMs)),
      snapshotOf(record),
    ]);
    const names = design.versions.flatMap(({ revision, name }) =>
      name === null ? [] : [{ designId: id, revision, name }],
    );
    await versionNames.bulkPut(names);
    await putImages(database, id, design.pictures);
    return { stored: summaryOf(record), changed, added: record };
  });
}

function nameAsCopy(design: ReadableDesign, kinds: KindDirectory): ReadableDesign {
  const suffix = " (from backup)";
  const name = design.name.slice(0, limits.labelLength - suffix.length) + suffix;
  const read = readStoredDesign(design.text, kinds);
  return read.ok ? { ...design, name, text: serializeForStorage({ ...read.value, name }) } : design;
}

async function hasVersion(database: PlimsollDatabase, id: string, text: string): Promise<boolean> {
  const sameLengthSnapshots = (await readSnapshotMetadata(database, id)).filter(({ length }) => length === text.length);
  const candidates = await database.snapshots.bulkGet(
    sameLengthSnapshots.map(({ revision }): [string, number] => [id, revision]),
  );
  return candidates.some((version) => version?.text === text);
}

function toDesignRecord(id: string, design: ReadableDesign, nowMs: number, minRevision: number): DesignRecord {
  const { name, text, nodeCount, edgeCount, trashedAtMs } = design;
  const savedAtMs = design.savedAtMs ?? nowMs;
  return {
    id,
    name,
    revision: Math.max(design.revision, minRevision, ...design.versions.map(({ revision }) => revision)),
    recordVersion,
    text,
    checksum: checksum(text),
    savedAtMs,
    createdAtMs: design.createdAtMs ?? savedAtMs,
    nodeCount,
    edgeCount,
    trashedAtMs,
  };
}

function toSnapshotRecord(
  designId: string,
  { revision, savedAtMs, text }: ReadableDesign["versions"][number],
  nowMs: number,
): SnapshotRecord {
  return { designId, revision, text, length: text.length, savedAtMs: savedAtMs ?? nowMs };
}
