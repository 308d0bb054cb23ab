import type { ReadableDesign } from "#src/core/design/file/stored-design.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import { addMergeCounts, noMergeCounts } from "#src/editor/session/merge-counts.ts";
import type { BackupImport, DesignSummary, StorageError } from "#src/editor/session/ports.ts";
import { describeRestore, type RestoreSummary } from "#src/editor/shared/backup-text.ts";
import { readBackup } from "#src/features/backup/storage/backup-jobs.ts";
import type { BackupItem } from "#src/features/backup/storage/backup-messages.ts";
import { goalId, maxGoals, readGoals } from "#src/features/interview/model/goals/goals.ts";
import type { Recording } from "#src/features/interview/model/recording/recording.ts";
import { loadGoalsJson, persistImportedGoals } from "#src/features/interview/ui/goals/goal-storage.ts";
import { flushOpenDesign, storage } from "../services.ts";
import readerUrl from "../workers/read-backup.worker.ts?worker&url";

/** A design whose backed-up version differs from the one in this browser. */
export interface ChangedDesign {
  readonly current: DesignSummary;
  readonly backedUp: Pick<ReadableDesign, "savedAtMs" | "nodeCount" | "edgeCount">;
  /** The ID of the backed-up version's copy. Null if there is no copy, or if it's in the trash. */
  readonly copyId: string | null;
  /** Adds the backed-up version as a separate design, and returns its ID. */
  restoreCopy(): Promise<string>;
}

export interface RestoreOutcome {
  readonly message: string;
  readonly changed: readonly ChangedDesign[];
}

type Item<Type> = Extract<BackupItem<Recording>, { readonly type: Type }>;

/**
 * Adds everything in a backup that this browser doesn't have, and overwrites nothing. Rejects at the first storage
 * error, with a message that lists the items added until then.
 */
export async function restoreBackup(
  file: Blob,
  onProgress: (done: number, total: number) => void,
  signal: AbortSignal,
): Promise<RestoreOutcome> {
  const counts = { added: 0, trashed: 0, existing: 0, existingInTrash: 0, interviews: 0, goals: 0, rejectedGoals: 0 };
  let merged = noMergeCounts;
  const mergedInTrash: string[] = [];
  const rescued: RestoreSummary["rescued"][number][] = [];
  const unreadable: RestoreSummary["unreadable"][number][] = [];
  const unresumable: string[] = [];
  // Both maps use a design's ID in the backup as the key.
  const storedIds = new Map<string, string>();
  const changed = new Map<string, ChangedDesign>();

  async function importDesign({ design, goalsJson }: Item<"design">, addsCopy: boolean): Promise<BackupImport> {
    const imported = await storage.importFromBackup(design, addsCopy);
    if (!imported.ok) throw new Error(describeStorageError(imported.problem));
    const { stored, isAdded } = imported.value;
    if (stored !== null) storedIds.set(design.id, stored.id);
    if (isAdded) counts.added += 1;
    merged = addMergeCounts(merged, imported.value.merged);
    const goals = addMissingGoals(stored?.id ?? design.id, goalsJson);
    counts.goals += goals.added;
    counts.rejectedGoals += goals.rejected;
    return imported.value;
  }

  const countMergedItems = (): number => merged.versions + merged.names + merged.images + counts.goals;

  async function restoreDesign(item: Item<"design">): Promise<void> {
    const { id, name, savedAtMs, nodeCount, edgeCount, isRecovered, mayBeNewer = false, trashedAtMs } = item.design;
    const mergedBefore = countMergedItems();
    const { stored, isAdded, changed: current } = await importDesign(item, false);
    const hasGained = countMergedItems() > mergedBefore;
    const isInTrash = stored !== null && stored.trashedAtMs !== null;
    if (isAdded && isInTrash) counts.trashed += 1;
    if (isAdded && isRecovered) rescued.push({ name, savedAtMs, mayBeNewer });
    const existing = current ?? stored;
    if (!isAdded && hasGained && existing !== null && existing.trashedAtMs !== null) mergedInTrash.push(existing.name);
    if (!isAdded && !hasGained && current === null) {
      counts.existing += 1;
      if (isInTrash && trashedAtMs === null) counts.existingInTrash += 1;
    }
    if (current === null) return;
    const backedUp = { savedAtMs, nodeCount, edgeCount };
    const copyId = stored === null || isInTrash ? null : stored.id;
    changed.set(id, { current, backedUp, copyId, restoreCopy: createCopyRestorer(item) });
  }

  /** The closure omits the earlier versions to save memory. The design in this browser has the same history. */
  function createCopyRestorer({ design: { versions: _, ...design }, ...item }: Item<"design">) {
    return async (): Promise<string> => {
      const { stored } = await importDesign({ ...item, design: { ...design, versions: [], trashedAtMs: null } }, true);
      if (stored === null) throw new Error("The copy wasn't saved. Import the backup again.");
      const restored = stored.trashedAtMs === null ? null : await storage.restore(stored.id);
      if (restored?.ok === false) throw new Error(restored.problem.message);
      return stored.id;
    };
  }

  /** An interview must resume on the backed-up version of its design, which is the one that its log describes. */
  async function requireDesign(id: string): Promise<string | null> {
    const offer = changed.get(id);
    if (offer?.copyId === null) changed.set(id, { ...offer, copyId: await offer.restoreCopy() });
    return storedIds.get(id) ?? null;
  }

  async function restoreInterview({ recording, me, running }: Item<"interview">): Promise<void> {
    const { importRecording } = await import("../interview/import-interview.ts");
    const progress = running && { elapsedMs: running.elapsedMs, requireDesign: () => requireDesign(running.design) };
    const { isNew, canResume } = await importRecording(recording, me, progress);
    if (isNew) counts.interviews += 1;
    if (isNew && running !== undefined && !canResume) unresumable.push(recording.question.title);
  }

  const describe = (): string =>
    describeRestore({ ...counts, merged, mergedInTrash, rescued, unreadable, unresumable });

  async function restoreItem(item: BackupItem<Recording>): Promise<void> {
    try {
      if (item.type === "design") await restoreDesign(item);
      else if (item.type === "interview") await restoreInterview(item);
      else unreadable.push(item);
    } catch (cause) {
      throw new Error(`${errorMessageOf(cause)} ${describe()}`, { cause });
    }
  }

  await flushOpenDesign();
  const read = await readBackup<Recording>(readerUrl, file, restoreItem, onProgress, signal);
  if (!read.ok) throw new Error(read.problem);
  return { message: describe(), changed: [...changed.values()] };
}

function describeStorageError({ code, message }: StorageError): string {
  return code === "quota" ? "Browser storage is full. Free up space, and import the backup again." : message;
}

/** If both sides have the same goal, the stored amount stays. */
function addMissingGoals(designId: string, goalsJson: string): { readonly added: number; readonly rejected: number } {
  const stored = readGoals(loadGoalsJson(designId) ?? "");
  const storedIds = new Set(stored.map(goalId));
  const missing = readGoals(goalsJson).filter((goal) => !storedIds.has(goalId(goal)));
  const added = missing.slice(0, maxGoals - stored.length);
  if (added.length > 0 && !persistImportedGoals(designId, [...stored, ...added]))
    throw new Error("Couldn't store the goals, because browser storage is full or blocked.");
  return { added: added.length, rejected: missing.length - added.length };
}
