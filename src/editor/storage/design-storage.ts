import type { Design } from "#src/core/design/document.ts";
import { type ImageDataByRef, resolveImageRefs, resolveImageRefsInText } from "#src/core/design/file/image-refs.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { designName } from "#src/core/design/names.ts";
import { descending, idsOf } from "#src/core/util/collections.ts";
import { addListener, callAll } from "#src/core/util/listeners.ts";
import { fail, succeed } from "#src/core/util/result.ts";
import type { Clock, DesignSummary, SaveExtras, StorageResult } from "#src/editor/session/ports.ts";
import type { Connection } from "./connection.ts";
import { clearContinuityId } from "./continuity-id.ts";
import { type DesignRecord, type PlimsollDatabase, recordVersion } from "./database.ts";
import type { DesignDatabase } from "./design-database.ts";
import {
  createDesignRecord,
  getTrashedRecord,
  listReadableRecords,
  parseDesignRecord,
  snapshotOf,
  summaryOf,
  verifyWrite,
  withAutomaticName,
  writeAndCommit,
} from "./design-records.ts";
import { createEditingRecord, putEditingRecord, readEditingRecord } from "./editing-records.ts";
import {
  collectImages,
  imageRecords,
  putImages,
  readAllImages,
  readImages,
  removeImages,
  StoredImageSet,
} from "./image-records.ts";
import type { LocalBackups } from "./local-backups.ts";
import { type NameIndexEntry, readNameIndex, type TextStore, writeNameIndex } from "./name-index.ts";
import { deleteSnapshotIfUnnamed, removeSnapshots } from "./snapshot-records.ts";
import {
  conflictError,
  newerRecordError,
  notFoundError,
  storageFullError,
  toStorageError,
  unavailableError,
} from "./storage-errors.ts";
import { createVersionHistory } from "./version-history.ts";
import { watchDesigns } from "./watch-designs.ts";
import { writeWithQuotaRetry } from "./write-with-quota-retry.ts";

/** The subset of `BroadcastChannel` that storage uses. */
interface ChangeChannel {
  postMessage(message: unknown): void;
  onmessage: ((event: MessageEvent) => void) | null;
}

interface DesignStorageOptions {
  readonly connection: Connection;
  readonly kinds: KindDirectory;
  readonly clock: Clock;
  readonly generateId: () => string;
  readonly names: TextStore | null;
  /** Each design is also written here before its save resolves. Null if the browser doesn't support local backups. */
  readonly copies: LocalBackups | null;
  /** Notifies other tabs when the design list changes. Null if the browser has no `BroadcastChannel`. */
  readonly channel: ChangeChannel | null;
  /** Called once, when the list is first read, if any previously saved designs are missing. */
  readonly onMissingDesigns: (designs: readonly NameIndexEntry[]) => void;
  /** Called after the first save, which is when the app requests persistent storage. */
  readonly onFirstSave: () => void;
}

/** Saves that take longer than this are read back and verified. */
const slowSaveMs = 100;

export function createDesignStorage(options: DesignStorageOptions): DesignDatabase {
  const { connection, kinds, clock, copies } = options;
  const listeners = new Set<() => void>();
  const writeListeners = new Set<(design: DesignSummary) => void>();
  const verified = new Set<string>();
  /** Caches each design's creation time, because `saveBeforeUnload` must write it without reading the record. */
  const createdAtById = new Map<string, number>();
  const storedImages = new StoredImageSet();
  const { prunePeriodically, ...versionHistory } = createVersionHistory(connection, kinds, broadcastChange);
  let hasSaved = false;
  let hasCheckedForMissing = false;

  if (options.channel !== null) options.channel.onmessage = ({ data }) => notifyListeners(data.written);

  function notifyListeners(written?: DesignSummary): void {
    if (written !== undefined) for (const listener of writeListeners) listener(written);
    callAll(listeners);
  }

  function broadcastChange(written?: DesignSummary): void {
    options.channel?.postMessage({ changed: "designs", written });
    notifyListeners(written);
  }

  function updateNameIndex(summary: DesignSummary | null, id: string): void {
    const others = readNameIndex(options.names).filter((row) => row.id !== id);
    writeNameIndex(options.names, summary === null ? others : [...others, summary]);
  }

  async function list(): Promise<StorageResult<readonly DesignSummary[]>> {
    const readResult = await connection.read(async (database) => succeed(await listReadableRecords(database)));
    if (!readResult.ok) return readResult;
    const records = readResult.value.map((record) => withAutomaticName(record, kinds));
    const summaries = records.map(summaryOf).sort(descending(({ savedAtMs }) => savedAtMs));
    if (!hasCheckedForMissing) {
      hasCheckedForMissing = true;
      const stored = new Set(idsOf(summaries));
      const missingDesigns = readNameIndex(options.names).filter((row) => !stored.has(row.id));
      if (missingDesigns.length > 0) {
        await connection.write(async (database) => succeed(await clearContinuityId(database)));
        options.onMissingDesigns(missingDesigns);
      }
      writeNameIndex(options.names, summaries);
    }
    return succeed(summaries);
  }

  const write = <Value>(operation: (database: PlimsollDatabase, hasSpace: boolean) => Promise<StorageResult<Value>>) =>
    writeWithQuotaRetry(connection, operation);

  async function insert(design: Design): Promise<StorageResult<DesignSummary>> {
    const nowMs = clock.nowMs();
    const record = createDesignRecord(options.generateId(), design, 1, nowMs, nowMs, null);
    const imageData = collectImages(design);
    const stored = await write(async (database) => {
      await database.transaction("rw", database.designs, database.snapshots, database.images, async () => {
        await database.designs.add(record);
        await database.snapshots.put(snapshotOf(record));
        await putImages(database, record.id, imageData);
      });
      return verifyWrite(database, record);
    });
    return stored.ok ? succeed(await afterWrite(stored.value, null, imageData)) : stored;
  }

  async function afterWrite(
    record: DesignRecord,
    editing: string | null,
    imageData: ImageDataByRef = new Map(),
  ): Promise<DesignSummary> {
    storedImages.add(record.id, imageData);
    const summary = summaryOf(record);
    createdAtById.set(summary.id, summary.createdAtMs);
    updateNameIndex(summary, summary.id);
    broadcastChange(summary);
    if (!hasSaved) {
      hasSaved = true;
      options.onFirstSave();
    }
    await copies?.save(record, editing, imageData);
    return summary;
  }

  async function save(
    id: string,
    design: Design,
    expectedRevision: number,
    extras?: SaveExtras,
  ): Promise<StorageResult<DesignSummary>> {
    const imageData = collectImages(design, extras);
    const unstored = createDesignRecord(id, design, expectedRevision + 1, 0, 0, null);
    const startedMs = clock.nowMs();
    const editing = createEditingRecord(id, expectedRevision + 1, extras);
    const outcome = await write(async (database, hasSpace) => {
      const written = await database.transaction("rw", database.tables, async () => {
        const stored = await database.designs.get(id);
        if (stored === undefined) return fail(notFoundError(id));
        if (stored.recordVersion > recordVersion) return fail(newerRecordError);
        // If the next revision already has this text, an earlier attempt at this save committed before the connection
        // dropped.
        if (
          stored.revision === expectedRevision + 1 &&
          stored.checksum === unstored.checksum &&
          stored.text === unstored.text
        ) {
          return succeed(stored);
        }
        if (stored.revision !== expectedRevision) return fail(conflictError(stored.revision));
        const record = { ...unstored, savedAtMs: startedMs, createdAtMs: stored.createdAtMs };
        await putEditingRecord(database, id, hasSpace ? editing : null);
        await putImages(database, id, imageData);
        await database.designs.put(record);
        await database.snapshots.put(snapshotOf(record));
        if (extras?.replacesPreviousVersion === true) await deleteSnapshotIfUnnamed(database, id, expectedRevision);
        return succeed(record);
      });
      if (!written.ok) return written;
      const isSlow = Math.abs(clock.nowMs() - startedMs) > slowSaveMs;
      if (isSlow || !verified.has(id)) {
        const verification = await verifyWrite(database, written.value);
        if (!verification.ok) return verification;
        verified.add(id);
      }
      return written;
    });
    if (!outcome.ok) return outcome;
    const [summary] = await Promise.all([
      afterWrite(outcome.value, editing?.text ?? null, imageData),
      prunePeriodically(id),
    ]);
    return succeed(summary);
  }

  async function saveLeaving(
    id: string,
    design: Design,
    revision: number,
    extras?: SaveExtras,
  ): Promise<StorageResult<DesignSummary>> {
    const database = connection.writable();
    const createdAtMs = createdAtById.get(id);
    if (database === null || createdAtMs === undefined) return save(id, design, revision - 1, extras);
    const record = createDesignRecord(id, design, revision, clock.nowMs(), createdAtMs, null);
    const editing = createEditingRecord(id, revision, extras);
    const imageData = collectImages(design, extras);
    const images = imageRecords(id, storedImages.filterUnstored(id, imageData));
    const attempt = (editingRecord: typeof editing) =>
      writeAndCommit(database.backendDB(), record, snapshotOf(record), editingRecord, images);
    try {
      await attempt(editing).catch((error: unknown) => {
        if (editing === null || toStorageError(error) !== storageFullError) throw error;
        return attempt(null);
      });
    } catch (error) {
      return fail(toStorageError(error));
    }
    return succeed(await afterWrite(record, editing?.text ?? null, imageData));
  }

  /**
   * Updates a record in one transaction, without checking for a revision conflict. If the replaced revision is `since`,
   * it's removed from the version history, unless it's named.
   */
  async function updateRecord(
    id: string,
    change: (record: DesignRecord) => StorageResult<DesignRecord>,
    since?: number,
  ): Promise<StorageResult<DesignSummary>> {
    const outcome = await write((database) =>
      database.transaction("rw", database.tables, async () => {
        const stored = await database.designs.get(id);
        if (stored === undefined) return fail(notFoundError(id));
        if (stored.recordVersion > recordVersion) return fail(newerRecordError);
        const changed = change(stored);
        if (!changed.ok) return changed;
        await database.designs.put(changed.value);
        if (changed.value.revision !== stored.revision) {
          await database.snapshots.put(snapshotOf(changed.value));
          if (stored.revision === since) await deleteSnapshotIfUnnamed(database, id, since);
          // Only a rename gets here, and it leaves drafts, removed items, and undo steps valid.
          const editing = await database.editing.get(id);
          const isCurrent = editing?.revision === stored.revision;
          await putEditingRecord(database, id, isCurrent ? { ...editing, revision: changed.value.revision } : null);
        }
        return succeed(changed.value);
      }),
    );
    if (!outcome.ok) return outcome;
    return succeed(await afterWrite(outcome.value, await editingStateAt(id, outcome.value.revision)));
  }

  async function load(
    id: string,
  ): Promise<StorageResult<{ readonly design: Design; readonly summary: DesignSummary }>> {
    const readResult = await connection.read(async (database) => {
      const record = await database.designs.get(id);
      if (record === undefined) return fail(notFoundError(id));
      return succeed({ record, pictures: await readImages(database, id, record.text) });
    });
    if (!readResult.ok) return readResult;
    const { record, pictures: imageData } = readResult.value;
    const design = parseDesignRecord(record, kinds);
    createdAtById.set(id, record.createdAtMs);
    storedImages.add(id, imageData);
    if (design.ok) return succeed({ design: resolveImageRefs(design.value, imageData), summary: summaryOf(record) });
    const { problem } = design;
    return problem.code === "unreadable"
      ? fail({ ...problem, text: resolveImageRefsInText(problem.text, imageData) })
      : design;
  }

  async function editingStateAt(id: string, revision: number): Promise<string | null> {
    const readResult = await connection.read(async (database) => succeed(await database.editing.get(id)));
    return readResult.ok && readResult.value?.revision === revision ? readResult.value.text : null;
  }

  return {
    list,
    watch: (listener) => watchDesigns(list, listeners, listener),
    onWrite: (listener) => addListener(writeListeners, listener),
    create: insert,
    load,
    save,
    saveBeforeUnload: saveLeaving,
    writeRecoveryNote: () => false,
    rename(id, name, since) {
      const renamed = (record: DesignRecord): StorageResult<DesignRecord> => {
        const design = parseDesignRecord(record, kinds);
        if (!design.ok) return design;
        if (design.value.name === name) return succeed(record);
        const { createdAtMs, trashedAtMs, revision } = record;
        return succeed(
          createDesignRecord(id, { ...design.value, name }, revision + 1, clock.nowMs(), createdAtMs, trashedAtMs),
        );
      };
      return updateRecord(id, renamed, since);
    },
    async duplicate(id) {
      const loaded = await load(id);
      if (!loaded.ok) return loaded;
      return insert({ ...loaded.value.design, name: `${designName(loaded.value.design)} (copy)` });
    },
    trash: (id) => updateRecord(id, (record) => succeed({ ...record, trashedAtMs: clock.nowMs() })),
    restore: (id) => updateRecord(id, (record) => succeed({ ...record, trashedAtMs: null })),
    async remove(id) {
      const readResult = await connection.write((database) => getTrashedRecord(database, id));
      if (!readResult.ok) return readResult;
      // Delete the local backup first. An interrupted deletion can leave the design in the trash, but must never
      // resurrect it.
      if (copies !== null && !(await copies.writeTombstone(id, readResult.value.revision))) {
        return fail(unavailableError("the design's local backup couldn't be deleted"));
      }
      const outcome = await write((database) =>
        database.transaction("rw", database.tables, async () => {
          const stored = await getTrashedRecord(database, id);
          if (!stored.ok) return stored;
          await database.designs.delete(id);
          await removeSnapshots(database, id);
          await removeImages(database, id);
          await putEditingRecord(database, id, null);
          return succeed(null);
        }),
      );
      if (outcome.ok) {
        updateNameIndex(null, id);
        broadcastChange();
      }
      return outcome;
    },
    async importFromBackup(design, addsCopy = false) {
      // A permanently deleted design leaves a deletion marker that blocks local backups up to its revision, so use a
      // higher revision.
      const backup = (await copies?.find(design.id)) ?? null;
      const minRevision = backup?.text === null ? backup.revision + 1 : 1;
      const importOptions = { kinds, nowMs: clock.nowMs(), minRevision, addsCopy };
      // An import doesn't free up space, because that would delete versions to add others.
      const imported = await connection.write(async (database) => {
        const { importBackupDesign } = await import("./import-backup-design.ts");
        return succeed(await importBackupDesign(database, design, importOptions));
      });
      if (!imported.ok) return imported;
      const { added, ...outcome } = imported.value;
      if (added !== null) await afterWrite(added, null, design.pictures);
      return succeed({ ...outcome, isAdded: added !== null });
    },
    ids: () =>
      connection.read(async (database) => succeed(new Set(await database.designs.toCollection().primaryKeys()))),
    editingStateAt,
    async loadImages(id) {
      const readResult = await connection.read(async (database) => succeed(await readAllImages(database, id)));
      return readResult.ok ? readResult.value : new Map();
    },
    async restoreRecord(record, editing, imageData) {
      const editingRecord = createEditingRecord(record.id, record.revision, editing === null ? undefined : { editing });
      const outcome = await write((database, hasSpace) =>
        database.transaction("rw", database.tables, async () => {
          const stored = await database.designs.get(record.id);
          if (stored !== undefined && stored.recordVersion > recordVersion) return fail(newerRecordError);
          if (stored !== undefined && stored.revision >= record.revision) return succeed(false);
          await clearContinuityId(database);
          await database.designs.put(record);
          await database.snapshots.put(snapshotOf(record));
          await putEditingRecord(database, record.id, hasSpace ? editingRecord : null);
          await putImages(database, record.id, imageData);
          return succeed(true);
        }),
      );
      if (outcome.ok && outcome.value) await afterWrite(record, editing, imageData);
      return outcome;
    },
    loadEditingState: (id) => connection.read(async (database) => succeed(await readEditingRecord(database, id))),
    ...versionHistory,
  };
}
