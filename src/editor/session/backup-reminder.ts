import { dayMs } from "#src/core/util/time-units.ts";
import type { StorageHealth } from "./storage-health.ts";

/** Backup timestamps, which are saved in the browser with the designs. */
export interface BackupTimestamps {
  /** Null if no backup was ever saved from this browser. */
  readonly savedAtMs: number | null;
  /** The time until which the reminder is snoozed. */
  readonly putOffUntilMs: number | null;
}

export interface BackupReminder {
  /** The reason that the browser might evict the designs, or null if storage is persistent. */
  readonly evictionRisk: "unvisited" | "no-room" | null;
  /** Whole days since the last backup, or null if there is no backup. */
  readonly backupAgeDays: number | null;
  /** True if the reminder should be shown. It's false for a week after a snooze, and if all changes are backed up. */
  readonly isDue: boolean;
}

export const snoozeMs = 7 * dayMs;
/** The backup age that triggers a reminder if storage is persistent, so the only remaining risk is a device failure. */
const maxBackupAgeDays = 28;
/** The backup age that triggers a reminder if the browser can evict the designs at any time. */
const maxBackupAgeDaysIfEvictable = 7;

/** Computes the home page's backup reminder. `savedAtMs` has the last-modified time of each design. */
export function computeBackupReminder(
  savedAtMs: readonly number[],
  { savedAtMs: backupMs, putOffUntilMs }: BackupTimestamps,
  { persistence, evictsInactiveSites }: Pick<StorageHealth, "persistence" | "evictsInactiveSites">,
  nowMs: number,
): BackupReminder {
  const danger = evictsInactiveSites ? "unvisited" : persistence === "not-promised" ? "no-room" : null;
  const backupAgeDays = backupMs === null ? null : Math.max(0, Math.floor((nowMs - backupMs) / dayMs));
  const notBackedUp = savedAtMs.filter((atMs) => backupMs === null || atMs > backupMs);
  const maxAgeDays = danger === null ? maxBackupAgeDays : maxBackupAgeDaysIfEvictable;
  const oldestMs = backupMs ?? Math.min(...notBackedUp);
  const isOld = nowMs - oldestMs > maxAgeDays * dayMs;
  // Ignore snoozes over a week away, so that setting the clock back can't silence the reminder for years.
  const isSnoozed = putOffUntilMs !== null && nowMs < putOffUntilMs && putOffUntilMs - nowMs <= snoozeMs;
  return {
    evictionRisk: danger,
    backupAgeDays,
    isDue: notBackedUp.length > 0 && !isSnoozed && (isOld || (danger !== null && backupMs === null)),
  };
}
