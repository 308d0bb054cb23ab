import { type ReactNode, useCallback, useRef, useState } from "react";
import { errorMessageOf } from "#src/core/util/result.ts";
import { backupName, describeBackup } from "#src/editor/shared/backup-text.ts";
import { download } from "#src/editor/shared/download.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import { useToast } from "#src/editor/widgets/toast.tsx";
import { writeBackup } from "#src/features/backup/storage/backup-jobs.ts";
import { loadAllGoals } from "#src/features/interview/ui/goals/goal-storage.ts";
import styles from "./application.module.css";
import { backupFile } from "./backup-file.ts";
import { flushOpenDesign, recordBackupTime } from "./services.ts";

interface Backups {
  /** Downloads all designs as one file. */
  readonly save: () => void;
  /** Imports the items in a backup that this browser doesn't have yet. */
  readonly add: (file: File) => Promise<void>;
  /** Imports the earlier backup that automatic backup offers. */
  readonly addEarlier: () => void;
  /** The progress bar, and the dialog that offers backed-up versions. */
  readonly element: ReactNode;
}

interface BackupProgress {
  readonly name: string;
  readonly done: number;
  readonly total: number;
}

/** Runs backups and imports in the background, one at a time. */
export function useBackups(): Backups {
  const showToast = useToast();
  const [running, setRunning] = useState<BackupProgress | null>(null);
  const [dialog, setDialog] = useState<ReactNode>(null);
  const abortRef = useRef<AbortController | null>(null);

  const run = useCallback(
    async (
      name: string,
      work: (onProgress: (done: number, total: number) => void, signal: AbortSignal) => Promise<string | null>,
    ) => {
      if (abortRef.current !== null) {
        showToast({ message: "A backup or import is already in progress.", tone: "over" });
        return;
      }
      const current = new AbortController();
      abortRef.current = current;
      setRunning({ name, done: 0, total: 0 });
      try {
        const message = await work((done, total) => setRunning({ name, done, total }), current.signal);
        if (message !== null) showToast({ message });
      } catch (error) {
        const message = errorMessageOf(error);
        if (!current.signal.aborted) showToast({ message: `${name} failed: ${message}`, tone: "over" });
      } finally {
        abortRef.current = null;
        setRunning(null);
      }
    },
    [showToast],
  );

  const save = useCallback(() => {
    void run("Backup", async (onProgress, signal) => {
      await flushOpenDesign();
      const written = await writeBackup(loadAllGoals(), onProgress, signal);
      if (!written.ok) throw new Error(written.problem);
      download(backupName(new Date()), written.value.file);
      recordBackupTime();
      return describeBackup(written.value);
    });
  }, [run]);

  const add = useCallback(
    (file: File, onImported?: () => Promise<void>) =>
      run(`Import of "${file.name}"`, async (onProgress, signal) => {
        setDialog(null);
        const [{ restoreBackup }, { ChangedDesignsDialog }] = await Promise.all([
          import("./backup/restore-backup.ts"),
          import("./backup/changed-designs-dialog.tsx"),
        ]);
        const outcome = await restoreBackup(file, onProgress, signal);
        void onImported?.();
        if (outcome.changed.length === 0) return outcome.message;
        setDialog(<ChangedDesignsDialog {...outcome} onClose={() => setDialog(null)} />);
        return null;
      }),
    [run],
  );

  function addEarlier(): void {
    backupFile.openEarlier().then(
      (file) => add(file, backupFile.dismissEarlier),
      (error: unknown) => showToast({ message: `Import failed: ${errorMessageOf(error)}`, tone: "over" }),
    );
  }

  const progress = running !== null && (
    <section className={styles["backup"]} aria-label={running.name}>
      <p>
        {running.name}
        {running.total > 0 && `: ${running.done} of ${running.total} designs`}
      </p>
      <ProgressBar label={running.name} value={running.total === 0 ? null : running.done / running.total} />
      <Button size="small" onClick={() => abortRef.current?.abort()}>
        Cancel
      </Button>
    </section>
  );
  return {
    save,
    add,
    addEarlier,
    element: (
      <>
        {progress}
        {dialog}
      </>
    ),
  };
}
