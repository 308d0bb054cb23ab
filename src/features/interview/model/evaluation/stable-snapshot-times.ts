import { changeScopeOf } from "#src/core/design/change-scope.ts";
import type { InterviewEvent } from "../round/events.ts";

/** A design that stays unchanged for this long counts as intentional rather than mid-edit. */
const minStableMs = 5000;
/** The maximum number of snapshots to analyze. A longer interview uses its longest-lived snapshots. */
const maxSnapshots = 80;

/**
 * Returns the times of the design versions to evaluate. A version qualifies if it stayed unchanged for a while, was
 * current during an event other than an edit, or is the final one.
 */
export function stableSnapshotTimes(events: readonly InterviewEvent[]): readonly number[] {
  const snapshots: { atMs: number; unchangedMs: number }[] = [];
  for (const event of events) {
    const before = snapshots.at(-1);
    if (event.type !== "design") {
      if (before !== undefined) before.unchangedMs = Number.MAX_VALUE;
    } else if (changeScopeOf(event.change) !== "drawing" && before?.atMs !== event.atMs) {
      if (before?.unchangedMs === Number.POSITIVE_INFINITY) before.unchangedMs = event.atMs - before.atMs;
      snapshots.push({ atMs: event.atMs, unchangedMs: Number.POSITIVE_INFINITY });
    }
  }
  const last = snapshots.pop();
  const longest = snapshots
    .filter(({ unchangedMs }) => unchangedMs >= minStableMs)
    .toSorted((a, b) => b.unchangedMs - a.unchangedMs)
    .slice(0, maxSnapshots - 1);
  return [...longest, ...(last === undefined ? [] : [last])].map(({ atMs }) => atMs).sort((a, b) => a - b);
}
