import { readStoredDesign } from "#src/core/design/file/read-design-file.ts";
import type { ReadableDesign, StoredVersion } from "#src/core/design/file/stored-design.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { limits } from "#src/core/design/limits.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { addMergeCounts, noMergeCounts } from "#src/editor/session/merge-counts.ts";
import type { BackupImport, DesignSummary } from "#src/editor/session/ports.ts";
import { type DesignRecord, type PlimsollDatabase, recordVersion, type SnapshotRecord } from "./database.ts";
import { reserialize, serializeForStorage, snapshotOf, summaryOf } from "./design-records.ts";
import { putImages } from "./image-records.ts";
import { mergeVersions } from "./merge-versions.ts";

interface ImportOptions {
  readonly kinds: KindDirectory;
  readonly nowMs: number;
  readonly minRevision: number;
  /** Adds a copy even if a version history already has the backed-up content. */
  readonly addsCopy: boolean;
}

/**
 * Merges a backed-up design into the stored design with its ID. If some versions don't fit there, because they're later
 * or the histories have diverged, the whole history also goes into a copy. The copy's ID is derived from its content,
 * so that importing the same backup twice adds nothing. `added` is the new record, if any.
 */
export async function importBackupDesign(
  database: PlimsollDatabase,
  design: ReadableDesign,
  { kinds, nowMs, minRevision, addsCopy }: ImportOptions,
): Promise<Omit<BackupImport, "isAdded"> & { readonly added: DesignRecord | null }> {
  const { designs, snapshots, versionNames, images } = database;
  const versions = listBackedUpVersions(design);
  const copy = nameAsCopy(design, kinds);
  const normalized = new Map<string, string>();
  const normalize = (text: string): string =>
    normalized.getOrInsertComputed(text, () => reserialize(text === copy.text ? design.text : text, kinds));
  const isSameDesign = (left: string, right: string) => left === right || normalize(left) === normalize(right);
  return database.transaction("rw", designs, snapshots, versionNames, images, async () => {
    let original: DesignSummary | null = null;
    let changed: DesignSummary | null = null;
    let merged = noMergeCounts;
    let isMerged = false;
    let id = design.id;
    for (let number = 1; ; number++) {
      const stored = await designs.get(id);
      if (stored === undefined) break;
      original ??= summaryOf(stored);
      if (!isMerged) {
        const merge = await mergeVersions(database, stored, { versions, images: design.pictures, isSameDesign });
        merged = addMergeCounts(merged, merge.counts);
        isMerged = merge.isComplete;
      }
      const hasContent = isSameDesign(stored.text, design.text);
      if (hasContent && isMerged) return { stored: summaryOf(stored), changed, merged, added: null };
      if (!hasContent && id === design.id) changed = original;
      id = `${design.id.slice(0, 40)}-${checksum(design.text)}${number === 1 ? "" : `-${number}`}`;
    }
    if (isMerged && !addsCopy) return { stored: null, changed, merged, added: null };
    const record = toDesignRecord(id, original?.name === design.name ? copy : design, nowMs, minRevision);
    await designs.add(record);
    await snapshots.bulkPut([...versions.map((version) => toSnapshotRecord(id, version, nowMs)), snapshotOf(record)]);
    const names = versions.flatMap(({ revision, name }) => (name === null ? [] : [{ designId: id, revision, name }]));
    await versionNames.bulkPut(names);
    await putImages(database, id, design.pictures);
    return { stored: summaryOf(record), changed, merged, added: record };
  });
}

/** Includes the last save, which a backup's list of versions can lack, unless that save is unreadable. */
function listBackedUpVersions(design: ReadableDesign): readonly StoredVersion[] {
  const { revision, savedAtMs, text, versions, isRecovered } = design;
  const others = versions.filter((version) => version.revision !== revision);
  if (isRecovered && others.some((version) => version.text === text)) return others;
  const name = versions.find((version) => version.revision === revision)?.name ?? null;
  return [...others, { revision, savedAtMs, name, text }];
}

function nameAsCopy(design: ReadableDesign, kinds: KindDirectory): ReadableDesign {
  const suffix = " (from backup)";
  const name = design.name.slice(0, limits.labelLength - suffix.length) + suffix;
  const read = readStoredDesign(design.text, kinds);
  return read.ok ? { ...design, name, text: serializeForStorage({ ...read.value, name }) } : design;
}

function toDesignRecord(id: string, design: ReadableDesign, nowMs: number, minRevision: number): DesignRecord {
  const { name, text, nodeCount, edgeCount, trashedAtMs } = design;
  const savedAtMs = design.savedAtMs ?? nowMs;
  const laterVersions = design.versions.filter(({ revision }) => revision > design.revision);
  return {
    id,
    name,
    revision: Math.max(design.revision, minRevision, ...laterVersions.map(({ revision }) => revision + 1)),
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
  { revision, savedAtMs, text }: StoredVersion,
  nowMs: number,
): SnapshotRecord {
  return { designId, revision, text, length: text.length, savedAtMs: savedAtMs ?? nowMs };
}
