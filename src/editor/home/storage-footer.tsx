import { Trash2 } from "lucide-react";
import type { ReactNode } from "react";
import { useStore } from "zustand";
import type { StoreApi } from "zustand/vanilla";
import { formatQuantity } from "#src/core/util/plurals.ts";
import type { BackupFileControls, BackupFileState } from "#src/editor/session/backup-file.ts";
import { type BackupReminder, computeBackupReminder } from "#src/editor/session/backup-reminder.ts";
import type { DesignSummary } from "#src/editor/session/ports.ts";
import type { StorageHealth } from "#src/editor/session/storage-health.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import styles from "./designs.module.css";

interface StorageFooterProps {
  readonly designs: readonly DesignSummary[];
  readonly health: StoreApi<StorageHealth>;
  readonly isTrashShown: boolean;
  readonly onShowTrash: (isShown: boolean) => void;
  readonly backupFile: BackupFileControls;
  readonly onSaveBackup: () => void;
  readonly onSnooze: () => void;
}

/** The home page footer, which shows the trash, the storage location, and the age of the last backup. */
export function StorageFooter(props: StorageFooterProps) {
  const { designs, health, isTrashShown, onShowTrash, backupFile, onSaveBackup, onSnooze } = props;
  const {
    connection,
    backup,
    backupFile: file,
    persistence,
    promptForPersistence,
    evictsInactiveSites,
  } = useStore(health);
  const trashed = designs.filter((design) => design.trashedAtMs !== null).length;
  if (designs.length === 0 || connection === "unavailable") return null;
  const savedAtMs = designs.map((design) => design.savedAtMs);
  const reminder = computeBackupReminder(savedAtMs, backup, { persistence, evictsInactiveSites }, Date.now());
  const resumeLabel = resumeLabels[file.state];
  return (
    <footer className={styles["keeping"]}>
      {trashed > 0 && (
        <Button
          variant="quiet"
          icon={<Trash2 size={16} />}
          pressed={isTrashShown}
          onClick={() => onShowTrash(!isTrashShown)}
        >
          Trash {trashed}
        </Button>
      )}
      <p>
        {describeAutoBackup(file) ?? (
          <>
            Your designs are stored <strong>in this browser only</strong>.{" "}
            {(reminder.isDue || promptForPersistence !== null) && describeEvictionRisk(reminder)}
          </>
        )}{" "}
        {describeBackupAge(reminder)}
      </p>
      <div className={styles["row"]}>
        {promptForPersistence !== null && <Button onClick={promptForPersistence}>Allow persistent storage…</Button>}
        {resumeLabel !== undefined && <Button onClick={() => void backupFile.resume()}>{resumeLabel}</Button>}
        {reminder.isDue && <Button onClick={onSaveBackup}>Back up all designs</Button>}
        {reminder.isDue && (
          <Button variant="quiet" onClick={onSnooze}>
            Remind me next week
          </Button>
        )}
      </div>
    </footer>
  );
}

function describeEvictionRisk({ evictionRisk }: BackupReminder): string {
  switch (evictionRisk) {
    case "unvisited":
      return "The browser deletes them after seven days without a visit.";
    case "no-room":
      return "The browser might delete them if it runs low on storage.";
    case null:
      return "";
  }
}

function describeBackupAge({ backupAgeDays: days, isDue }: BackupReminder): string {
  if (days === null) return isDue ? "You don't have a backup yet." : "";
  if (days === 0) return "The last backup was today.";
  return `The last backup is ${days < 14 ? formatQuantity(days, "day") : formatQuantity(Math.floor(days / 7), "week")} old.`;
}

/** Describes the status of the automatic backup file. Returns null if there isn't one. */
function describeAutoBackup(file: BackupFileState): ReactNode {
  switch (file.state) {
    case "impossible":
    case "none":
      return null;
    case "kept":
      return (
        <>
          Your designs are stored in this browser and backed up to <strong>{file.name}</strong>. {file.warning}
        </>
      );
    case "forbidden":
      return (
        <>
          The browser needs your permission to update the backup in <strong>{file.name}</strong>.
        </>
      );
    case "failed":
      return (
        <>
          Couldn't update the backup in <strong>{file.name}</strong>: {withPeriod(file.message)}
        </>
      );
    case "held":
      return (
        <>
          Backups to <strong>{file.name}</strong> are paused.
        </>
      );
  }
}

const resumeLabels: Partial<Record<BackupFileState["state"], string>> = {
  forbidden: "Allow",
  failed: "Try again",
};

function withPeriod(sentence: string): string {
  return /[.!?]$/.test(sentence) ? sentence : `${sentence}.`;
}
