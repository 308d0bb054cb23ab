import type { ChangeLine } from "#src/analysis/comparison/design-change.ts";
import { formatRelativeDay } from "./format-timestamp.ts";
import type { Version } from "./version-history.ts";

/** Saves at most this far apart can be grouped into one row. */
const maxGapMs = 10 * 60_000;
const minGroupSize = 3;
/** A save is minor if its change summary has at most this many lines. */
const maxMinorChanges = 2;

/**
 * Groups consecutive minor saves into history rows, newest first. The current, previous, oldest, and named versions
 * always get a separate row. So do versions that delete something, because users often search for those.
 * @param versions Sorted newest first.
 */
export function groupSaves(versions: readonly Version[], nowMs: number): readonly (readonly Version[])[] {
  const rows: Version[][] = [];
  versions.forEach((version, index) => {
    const row = rows.at(-1);
    const later = row?.at(-1);
    const isGroupable = index > 2 && index < versions.length - 1;
    const isSameRow =
      isGroupable &&
      later !== undefined &&
      isMinorSave(version) &&
      isMinorSave(later) &&
      isSoonAfter(later, version, nowMs);
    if (isSameRow) row?.push(version);
    else rows.push([version]);
  });
  return rows.flatMap((row) => (row.length < minGroupSize ? row.map((version) => [version]) : [row]));
}

function isMinorSave({ name, problem, changes }: Version): boolean {
  if (name !== null || problem !== null || changes === null) return false;
  return changes.length <= maxMinorChanges && changes.every(({ changeType }: ChangeLine) => changeType !== "gone");
}

function isSoonAfter(later: Version, earlier: Version, nowMs: number): boolean {
  const isSameDay = formatRelativeDay(later.savedAtMs, nowMs) === formatRelativeDay(earlier.savedAtMs, nowMs);
  return isSameDay && later.savedAtMs - earlier.savedAtMs <= maxGapMs;
}

/** Returns the key for a row's combined change summary. */
export function rowKey(row: readonly Version[]): string {
  return `${row[0]?.revision} ${row.at(-1)?.revision}`;
}
