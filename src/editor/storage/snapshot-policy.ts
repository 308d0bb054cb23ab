import { descending } from "#src/core/util/collections.ts";
import { dayMs, hourMs } from "#src/core/util/time-units.ts";

/** The snapshot fields that are available from the index, without reading the snapshot's text. */
export interface SnapshotMetadata {
  readonly revision: number;
  readonly savedAtMs: number;
  /** The text length in UTF-16 code units. */
  readonly length: number;
}

export interface SnapshotLimits {
  readonly newest: number;
  readonly hourly: number;
  readonly daily: number;
  /** The maximum total length of a design's snapshots, in UTF-16 code units. */
  readonly length: number;
  /** The number of newest snapshots to keep regardless of size. */
  readonly always: number;
  /** If true, the limits don't apply to versions that a backup import merged. */
  readonly keepsMerged: boolean;
}

export const defaultSnapshotLimits: SnapshotLimits = {
  newest: 50,
  hourly: 48,
  daily: 60,
  length: 20_000_000,
  always: 5,
  keepsMerged: true,
};
/** These limits apply if browser storage is full. */
export const lowSpaceSnapshotLimits: SnapshotLimits = {
  newest: 3,
  hourly: 0,
  daily: 5,
  length: 2_000_000,
  always: 1,
  keepsMerged: false,
};

/**
 * Returns the revisions to delete: all except the newest ones and the last of each hour and day. Snapshots are sorted
 * by revision, not time, so an incorrect clock can affect only a few hourly and daily ones.
 */
export function findSnapshotsToPrune(snapshots: readonly SnapshotMetadata[], limits: SnapshotLimits): number[] {
  const newestFirst = [...snapshots].sort(descending(({ revision }) => revision));
  const hours = new Set<number>();
  const days = new Set<number>();
  let length = 0;
  const pruned: number[] = [];
  newestFirst.forEach((snapshot, index) => {
    const isHourly = claimPeriod(hours, Math.floor(snapshot.savedAtMs / hourMs), limits.hourly);
    const isDaily = claimPeriod(days, Math.floor(snapshot.savedAtMs / dayMs), limits.daily);
    const isRetained = index < limits.newest || isHourly || isDaily;
    const fits = index < limits.always || length + snapshot.length <= limits.length;
    if (isRetained && fits) length += snapshot.length;
    else pruned.push(snapshot.revision);
  });
  return pruned;
}

function claimPeriod(seen: Set<number>, period: number, maxPeriods: number): boolean {
  if (seen.has(period) || seen.size >= maxPeriods) return false;
  seen.add(period);
  return true;
}
