import { expect, test } from "vitest";
import { computeBackupReminder, snoozeMs } from "./backup-reminder.ts";

const dayMs = 86_400_000;
const nowMs = 1000 * dayMs;
const ago = (days: number) => nowMs - days * dayMs;
const persistent = { persistence: "promised", evictsInactiveSites: false } as const;
const bestEffort = { persistence: "not-promised", evictsInactiveSites: false } as const;
const noBackup = { savedAtMs: null, putOffUntilMs: null };

test("no reminder is due if there are no designs or no edits since the last backup", () => {
  expect(computeBackupReminder([], noBackup, bestEffort, nowMs).isDue).toBe(false);
  expect(computeBackupReminder([ago(40)], { ...noBackup, savedAtMs: ago(35) }, bestEffort, nowMs).isDue).toBe(false);
});

test("with persistent storage, a reminder is due after four weeks with edits", () => {
  const at = (days: number) =>
    computeBackupReminder([ago(1)], { ...noBackup, savedAtMs: ago(days) }, persistent, nowMs);
  expect(at(27)).toEqual({ evictionRisk: null, backupAgeDays: 27, isDue: false });
  expect(at(35)).toEqual({ evictionRisk: null, backupAgeDays: 35, isDue: true });
  expect(computeBackupReminder([ago(3)], noBackup, persistent, nowMs).isDue).toBe(false);
  expect(computeBackupReminder([ago(60), ago(3)], noBackup, persistent, nowMs).isDue).toBe(true);
});

test("if the browser can evict storage, a reminder is due at the first design and a week after a backup", () => {
  expect(computeBackupReminder([nowMs], noBackup, bestEffort, nowMs)).toMatchObject({
    evictionRisk: "no-room",
    isDue: true,
  });
  const evictsInactive = { ...persistent, evictsInactiveSites: true };
  expect(computeBackupReminder([nowMs], noBackup, evictsInactive, nowMs)).toMatchObject({
    evictionRisk: "unvisited",
    isDue: true,
  });
  expect(computeBackupReminder([nowMs], { ...noBackup, savedAtMs: ago(3) }, bestEffort, nowMs).isDue).toBe(false);
  expect(computeBackupReminder([nowMs], { ...noBackup, savedAtMs: ago(8) }, bestEffort, nowMs).isDue).toBe(true);
});

test("a snooze lasts one week, even if the clock is set back", () => {
  const snoozed = { ...noBackup, putOffUntilMs: nowMs + snoozeMs };
  expect(computeBackupReminder([nowMs], snoozed, bestEffort, nowMs + 6 * dayMs).isDue).toBe(false);
  expect(computeBackupReminder([nowMs], snoozed, bestEffort, nowMs + 8 * dayMs).isDue).toBe(true);
  expect(computeBackupReminder([ago(900)], snoozed, bestEffort, ago(500)).isDue).toBe(true);
});
