import { resolveImageRefs } from "#src/core/design/file/image-refs.ts";
import { readStoredDesign } from "#src/core/design/file/read-design-file.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { designName } from "#src/core/design/names.ts";
import { excluding } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import type { DesignStorage } from "#src/editor/session/ports.ts";
import type { DesignDatabase } from "./design-database.ts";
import { createDesignRecord } from "./design-records.ts";
import { collectImages } from "./image-records.ts";
import type { LocalBackups } from "./local-backups.ts";

export interface RestoredDesign {
  readonly id: string;
  readonly name: string;
}

interface WithLocalBackupsOptions {
  readonly database: DesignDatabase;
  readonly copies: LocalBackups | null;
  readonly kinds: KindDirectory;
  /** Called with the designs that were restored from local backups. */
  readonly onRestored: (designs: readonly RestoredDesign[]) => void;
}

/**
 * Keeps the database and the local backups in sync:
 * - Before the first listing, and whenever a design isn't found, restores all missing designs.
 * - On load, restores a record that's older than its backup, and rewrites a missing or stale backup.
 * The database is always read first, because a deletion reaches the backup before the database.
 */
export function withLocalBackups({ database, copies, kinds, onRestored }: WithLocalBackupsOptions): DesignStorage {
  if (copies === null) return database;
  const backups = copies;
  let reconciliation: Promise<void> | null = null;

  async function restoreFromBackup(id: string): Promise<RestoredDesign | null> {
    const backup = await backups.find(id);
    if (backup === null) return null;
    if (backup.text === null) {
      backups.removeTombstone(id);
      return null;
    }
    const design = readStoredDesign(backup.text, kinds);
    if (!design.ok) return null;
    const { revision, savedAtMs, createdAtMs, trashedAtMs } = backup;
    const record = createDesignRecord(id, design.value, revision, savedAtMs, createdAtMs, trashedAtMs);
    const outcome = await database.restoreRecord(record, backup.editing, backup.pictures ?? new Map());
    return outcome.ok && outcome.value ? { id, name: designName(design.value) } : null;
  }

  /** Restores every design that has a backup but no record. Returns the IDs that have a record but no backup. */
  async function restoreMissing(): Promise<readonly string[]> {
    const stored = await database.ids();
    if (!stored.ok) return [];
    const backupIds = await backups.ids();
    const restored: RestoredDesign[] = [];
    for (const id of backupIds) {
      const design = stored.value.has(id) ? null : await restoreFromBackup(id);
      if (design !== null) restored.push(design);
    }
    if (restored.length > 0) onRestored(restored);
    return excluding([...stored.value], backupIds);
  }

  async function backUpAll(ids: readonly string[]): Promise<void> {
    for (const id of ids) await refreshBackup(id, await database.load(id));
  }

  async function refreshBackup(id: string, loaded: Awaited<ReturnType<DesignStorage["load"]>>): Promise<void> {
    if (!loaded.ok) return;
    const { design, summary } = loaded.value;
    const { revision, savedAtMs, createdAtMs, trashedAtMs } = summary;
    const record = createDesignRecord(id, design, revision, savedAtMs, createdAtMs, trashedAtMs);
    await backups.save(record, await database.editingStateAt(id, revision), await database.loadImages(id));
  }

  /** Reconciles the database with the local backups once per page load. */
  function reconcileOnce(): Promise<void> {
    reconciliation ??= restoreMissing().then((idsWithoutBackup) => void backUpAll(idsWithoutBackup));
    return reconciliation;
  }

  async function load(id: string): ReturnType<DesignStorage["load"]> {
    const loaded = await database.load(id);
    if (!loaded.ok) {
      if (loaded.problem.code !== "not-found") return loaded;
      await restoreMissing();
      return database.load(id);
    }
    const backup = await backups.find(id);
    const { revision } = loaded.value.summary;
    if (backup !== null && backup.text !== null && backup.revision > revision) {
      const design = await restoreFromBackup(id);
      if (design !== null) onRestored([design]);
      return database.load(id);
    }
    const images = backup?.pictures ?? new Map();
    const design = resolveImageRefs(loaded.value.design, images);
    const isMissingImages = [...collectImages(design).keys()].some((name) => !images.has(name));
    if (backup === null || backup.revision < revision || isMissingImages) void refreshBackup(id, loaded);
    return succeed({ ...loaded.value, design });
  }

  /** Restores a lost design and returns its revision. Returns null if the design was deleted or has no backup. */
  async function restoreAndGetRevision(id: string): Promise<number | null> {
    await restoreMissing();
    const loaded = await database.load(id);
    return loaded.ok ? loaded.value.summary.revision : null;
  }

  return {
    ...database,
    load,
    async list() {
      await reconcileOnce();
      return database.list();
    },
    watch(listener) {
      let stop = () => {};
      let isStopped = false;
      void reconcileOnce().then(() => {
        if (!isStopped) stop = database.watch(listener);
      });
      return () => {
        isStopped = true;
        stop();
      };
    },
    async save(id, design, expectedRevision, extras) {
      const saved = await database.save(id, design, expectedRevision, extras);
      if (saved.ok || saved.problem.code !== "not-found") return saved;
      const revision = await restoreAndGetRevision(id);
      // The restored revision can be older than expected. Saving over it is safe, because this page wrote that backup
      // and has all its edits.
      return revision === null ? saved : database.save(id, design, Math.min(revision, expectedRevision), extras);
    },
  };
}
