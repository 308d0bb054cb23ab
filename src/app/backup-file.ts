import { describeOmittedItems } from "#src/editor/shared/backup-text.ts";
import { ensureContinuityId } from "#src/editor/storage/continuity-id.ts";
import { createBackupFile } from "#src/features/backup/storage/backup-file.ts";
import { createBackupFileStore } from "#src/features/backup/storage/backup-file-store.ts";
import { type FolderHandle, writeMode } from "#src/features/backup/storage/backup-folder.ts";
import { writeBackup } from "#src/features/backup/storage/backup-jobs.ts";
import { readInterviewsVersion } from "#src/features/interview/storage/running-interview.ts";
import { loadAllGoals } from "#src/features/interview/ui/goals/goal-storage.ts";
import { connection, flushOpenDesign, health, recordBackupTime, storage } from "./services.ts";

/**
 * The signature of `showDirectoryPicker`, which only browsers with the File System Access API provide. Don't use
 * `showSaveFilePicker`, because it empties the file that the user picks.
 */
type FolderPicker = (options: typeof writeMode & { readonly id: string }) => Promise<FolderHandle>;

const backupIntervalMs = 180_000;

export const backupFile = createBackupFile({
  store: createBackupFileStore(indexedDB),
  pick: () =>
    getFolderPicker()?.({ id: "plimsoll-backup", ...writeMode }) ??
    Promise.reject(new Error("this browser doesn't support writing to files")),
  async designs() {
    await flushOpenDesign();
    const listed = await storage.list();
    if (!listed.ok) throw new Error(listed.problem.message);
    return listed.value;
  },
  async otherContentVersion(designs) {
    const histories = await Promise.all(designs.map(({ id }) => storage.snapshots(id)));
    return JSON.stringify([histories, ...loadAllGoals(), await readInterviewsVersion(connection)]);
  },
  continuityId: () => ensureContinuityId(connection),
  hasContentOf: async (file) => (await import("./backup/has-backup-content.ts")).hasBackupContent(file),
  async makeBackup(signal) {
    const written = await writeBackup(loadAllGoals(), () => {}, signal);
    if (!written.ok) throw new Error(written.problem);
    return { file: written.value.file, warning: describeOmittedItems(written.value) };
  },
  withLock: async (work) => {
    const locks: LockManager | undefined = navigator.locks;
    await (locks === undefined ? work() : locks.request("plimsoll-backup-file", work));
  },
  onState: (state) => health.setState({ backupFile: state }),
  onWritten: recordBackupTime,
});

/** Starts updating the user's backup file, if there is one, every three minutes. */
export function startAutoBackup(): void {
  if (getFolderPicker() === null) return;
  setInterval(() => void backupFile.update(), backupIntervalMs);
}

/** Updates the backup file immediately. Runs when the user returns to the home page. */
export function updateBackupFile(): void {
  if (getFolderPicker() !== null) void backupFile.update();
}

function getFolderPicker(): FolderPicker | null {
  const pick: unknown = Reflect.get(window, "showDirectoryPicker");
  return typeof pick === "function" ? (options) => Reflect.apply(pick, window, [options]) : null;
}
