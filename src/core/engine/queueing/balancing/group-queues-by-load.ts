/** A group of `count` queues that each receive `fraction` of the arrivals. */
export interface QueueLoadGroup {
  readonly fraction: number;
  readonly count: number;
}

/** With more distinct per-queue traffic fractions than this, similar ones are merged, except the largest. */
const MAX_GROUPS = 64;
const UNMERGED_GROUPS = 16;

/**
 * Groups queues by their normalized fraction of the arrivals, largest first. With more than 64 distinct fractions, the
 * 16 largest stay exact, and the rest are averaged in equal-sized buckets. Totals are preserved.
 * @param weights non-negative and not all 0, or empty for an even split
 * @param queues number of queues
 */
export function groupQueuesByLoad(weights: readonly number[], queues: number): readonly QueueLoadGroup[] {
  if (weights.length === 0) return [{ fraction: 1 / queues, count: queues }];
  const total = weights.reduce((sum, fraction) => sum + fraction, 0);
  if (!(total > 0 && total < Number.POSITIVE_INFINITY) || weights.some((fraction) => !(fraction >= 0))) {
    throw new RangeError("groupQueuesByLoad: weights must be non-negative and not all 0");
  }
  const sorted = weights.map((fraction) => fraction / total).sort((a, b) => b - a);
  const equal: QueueLoadGroup[] = [];
  for (const fraction of sorted) {
    const last = equal.at(-1);
    if (last !== undefined && last.fraction === fraction) equal[equal.length - 1] = { fraction, count: last.count + 1 };
    else equal.push({ fraction, count: 1 });
  }
  if (equal.length <= MAX_GROUPS) return equal;
  const groups = equal.slice(0, UNMERGED_GROUPS);
  const others = equal.slice(UNMERGED_GROUPS);
  const size = Math.ceil(others.length / (MAX_GROUPS - UNMERGED_GROUPS));
  for (let start = 0; start < others.length; start += size) {
    const bucket = others.slice(start, start + size);
    const count = bucket.reduce((sum, group) => sum + group.count, 0);
    groups.push({ fraction: bucket.reduce((sum, group) => sum + group.fraction * group.count, 0) / count, count });
  }
  return groups;
}
