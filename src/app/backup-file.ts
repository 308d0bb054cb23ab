import { valueOrNull } from "#src/core/util/result.ts";
import { describeOmittedItems } from "#src/editor/shared/backup-text.ts";
import { createBackupFile, type FileHandle } from "#src/features/backup/storage/backup-file.ts";
import { createBackupFileStore } from "#src/features/backup/storage/backup-file-store.ts";
import { writeBackup } from "#src/features/backup/storage/backup-jobs.ts";
import { readInterviewsVersion } from "#src/features/interview/storage/running-interview.ts";
import { loadAllGoals } from "#src/features/interview/ui/goals/goal-storage.ts";
import { connection, flushOpenDesign, health, recordBackupTime, storage } from "./services.ts";

/** The signature of `showSaveFilePicker`, which only browsers with the File System Access API provide. */
type SaveFilePicker = (options: {
  readonly id: string;
  readonly suggestedName: string;
  readonly types: readonly { readonly description: string; readonly accept: Readonly<Record<string, string[]>> }[];
}) => Promise<FileHandle>;

const backupIntervalMs = 180_000;

export const backupFile = createBackupFile({
  store: createBackupFileStore(indexedDB),
  pick: () =>
    getSaveFilePicker()?.({
      id: "plimsoll-backup",
      suggestedName: "Plimsoll.plimsoll-backup.zip",
      types: [{ description: "Backup of all designs", accept: { "application/zip": [".zip"] } }],
    }) ?? Promise.reject(new Error("this browser doesn't support writing to files")),
  async designs() {
    await flushOpenDesign();
    const listed = await storage.list();
    return valueOrNull(listed);
  },
  otherContentVersion: async () => JSON.stringify([...loadAllGoals(), await readInterviewsVersion(connection)]),
  hasLostDesigns: () => health.getState().missingDesigns.length > 0,
  async makeBackup(signal) {
    const written = await writeBackup(loadAllGoals(), () => {}, signal);
    if (!written.ok) throw new Error(written.problem);
    const { skippedNames, file } = written.value;
    return { file, warning: skippedNames.length === 0 ? null : describeOmittedItems(skippedNames) };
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
  if (getSaveFilePicker() === null) return;
  setInterval(() => void backupFile.update(), backupIntervalMs);
}

/** Updates the backup file immediately. Runs when the user returns to the home page. */
export function updateBackupFile(): void {
  if (getSaveFilePicker() !== null) void backupFile.update();
}

function getSaveFilePicker(): SaveFilePicker | null {
  const pick: unknown = Reflect.get(window, "showSaveFilePicker");
  return typeof pick === "function" ? (options) => Reflect.apply(pick, window, [options]) : null;
}
