import type { Design } from "#src/core/design/document.ts";
import { defaultDesignName } from "#src/core/design/empty-design.ts";
import { replaceImagesWithRefs } from "#src/core/design/file/image-refs.ts";
import { newerReleaseHint } from "#src/core/design/file/newer-release.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readStoredDesign } from "#src/core/design/file/read-design-file.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { designName } from "#src/core/design/names.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { fail, succeed } from "#src/core/util/result.ts";
import type { DesignSummary, StorageResult } from "#src/editor/session/ports.ts";
import {
  type DesignRecord,
  type EditingRecord,
  type ImageRecord,
  type PlimsollDatabase,
  recordVersion,
  type SnapshotRecord,
} from "./database.ts";
import { isConnectionError, newerRecordError, notFoundError, unavailableError } from "./storage-errors.ts";

/**
 * Issues all writes and the commit synchronously, so that the transaction can complete after the page closes. The
 * snapshot is written with `add`, not `put`, so the transaction fails if another tab already saved this revision
 * number.
 */
export function writeAndCommit(
  database: IDBDatabase,
  record: DesignRecord,
  snapshot: SnapshotRecord,
  editing: EditingRecord | null,
  images: readonly ImageRecord[],
): Promise<void> {
  return new Promise((resolve, reject) => {
    const tables = ["designs", "snapshots", "editing", "images"];
    const transaction = database.transaction(tables, "readwrite", { durability: "relaxed" });
    transaction.oncomplete = () => resolve();
    transaction.onabort = () => reject(transaction.error ?? new Error("the final save was aborted"));
    transaction.objectStore("snapshots").add(snapshot);
    transaction.objectStore("designs").put(record);
    if (editing === null) transaction.objectStore("editing").delete(record.id);
    else transaction.objectStore("editing").put(editing);
    for (const image of images) transaction.objectStore("images").put(image);
    transaction.commit();
  });
}

export function designMetadata(design: Design): Pick<DesignRecord, "name" | "nodeCount" | "edgeCount"> {
  return { name: designName(design), nodeCount: design.nodes.size, edgeCount: design.edges.size };
}

/** Serializes a design for storage, with image references instead of image data. */
export function serializeForStorage(design: Design): string {
  return printDesignFile(replaceImagesWithRefs(design));
}

/** Returns stored text as it would be saved now, so that formats don't affect a comparison. A corrupt one stays. */
export function reserialize(text: string, kinds: KindDirectory): string {
  const read = readStoredDesign(String(text), kinds);
  return read.ok ? serializeForStorage(read.value) : text;
}

export function createDesignRecord(
  id: string,
  design: Design,
  revision: number,
  savedAtMs: number,
  createdAtMs: number,
  trashedAtMs: number | null,
): DesignRecord {
  const text = serializeForStorage(design);
  const textChecksum = checksum(text);
  return {
    ...designMetadata(design),
    id,
    revision,
    recordVersion,
    text,
    checksum: textChecksum,
    savedAtMs,
    createdAtMs,
    trashedAtMs,
  };
}

/** Parses a record and verifies its version and checksum. The design has image references instead of image data. */
export function parseDesignRecord(record: DesignRecord, kinds: KindDirectory): StorageResult<Design> {
  if (record.recordVersion > recordVersion) return fail(newerRecordError);
  const text = typeof record.text === "string" ? record.text : "";
  const design = readStoredDesign(text, kinds);
  const isIntact = record.checksum === checksum(text);
  if (design.ok && isIntact) return design;
  // An intact record is what some release wrote, so any error in it can be a newer key or value.
  const cause = isIntact
    ? `This release can't read the saved design. ${newerReleaseHint}`
    : "The saved design is corrupt: its checksum doesn't match.";
  const message = `${cause} The design hasn't been changed, and you can download its raw data.`;
  return fail({ code: "unreadable", message, text, problems: design.ok ? [] : design.problem });
}

/** Uses defaults for corrupt fields, so that a damaged record still appears on the home page. */
export function summaryOf(record: Readonly<Record<keyof DesignRecord, unknown>>): DesignSummary {
  const { id, name, revision, savedAtMs, createdAtMs, nodeCount, edgeCount, trashedAtMs } = record;
  const numberOrZero = (value: unknown) => (typeof value === "number" && Number.isFinite(value) ? value : 0);
  return {
    id: String(id),
    name: typeof name === "string" ? name : "Damaged design",
    revision: numberOrZero(revision),
    savedAtMs: numberOrZero(savedAtMs),
    createdAtMs: numberOrZero(createdAtMs),
    nodeCount: numberOrZero(nodeCount),
    edgeCount: numberOrZero(edgeCount),
    trashedAtMs: typeof trashedAtMs === "number" ? trashedAtMs : null,
  };
}

/** A record, such as one from a backup, can lack the name that its design gets from its contents. */
export function withAutomaticName(record: DesignRecord, kinds: KindDirectory): DesignRecord {
  if (record.name !== defaultDesignName || record.nodeCount === 0) return record;
  const design = parseDesignRecord(record, kinds);
  return design.ok ? { ...record, name: designName(design.value) } : record;
}

/** Returns all readable design records. If the bulk read fails, reads them individually and skips any that fail. */
export async function listReadableRecords(database: PlimsollDatabase): Promise<readonly DesignRecord[]> {
  try {
    return await database.designs.toArray();
  } catch (error) {
    if (isConnectionError(error)) throw error;
    const records: DesignRecord[] = [];
    for (const id of await database.designs.toCollection().primaryKeys()) {
      const record = await database.designs.get(id).catch(() => undefined);
      if (record !== undefined) records.push(record);
    }
    return records;
  }
}

export function snapshotOf(record: DesignRecord): SnapshotRecord {
  const { id, revision, text, savedAtMs } = record;
  return { designId: id, revision, text, length: text.length, savedAtMs };
}

/** Reads a record back to verify the write. A newer save from another tab isn't an error. */
export async function verifyWrite(
  database: PlimsollDatabase,
  written: DesignRecord,
): Promise<StorageResult<DesignRecord>> {
  const stored = await database.designs.get(written.id);
  if (stored === undefined) return fail(unavailableError("the design was missing after it was saved"));
  if (stored.revision === written.revision && checksum(stored.text) !== written.checksum) {
    return fail(unavailableError("the saved design failed checksum verification"));
  }
  return succeed(written);
}

export async function getTrashedRecord(database: PlimsollDatabase, id: string): Promise<StorageResult<DesignRecord>> {
  const stored = await database.designs.get(id);
  if (stored === undefined) return fail(notFoundError(id));
  return stored.trashedAtMs === null
    ? fail({ code: "refused", message: "Move the design to the trash before you delete it permanently." })
    : succeed(stored);
}
