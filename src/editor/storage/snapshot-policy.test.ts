import * as fc from "fast-check";
import { expect, test } from "vitest";
import { defaultSnapshotLimits, findSnapshotsToPrune, type SnapshotMetadata } from "./snapshot-policy.ts";

const hourMs = 3_600_000;

function everyMinute(count: number): SnapshotMetadata[] {
  return Array.from({ length: count }, (_, index) => ({
    revision: index + 1,
    savedAtMs: index * 60_000,
    length: 1000,
  }));
}

test("pruning keeps the latest 50 snapshots, then one per hour, then one per day", () => {
  const snapshots = everyMinute(5 * 24 * 60);
  const pruned = new Set(findSnapshotsToPrune(snapshots, defaultSnapshotLimits));
  const retained = snapshots.filter((snapshot) => !pruned.has(snapshot.revision));
  expect(retained.slice(-50).map((snapshot) => snapshot.revision)).toEqual(
    snapshots.slice(-50).map((snapshot) => snapshot.revision),
  );
  const newestMs = snapshots.at(-1)?.savedAtMs ?? 0;
  const older = retained.slice(0, -50).map((snapshot) => newestMs - snapshot.savedAtMs);
  const hourly = older.filter((ageMs) => ageMs < 47 * hourMs);
  expect(hourly.length).toBe(46);
  // Days 1 and 2 each keep one daily snapshot. Day 3's is less than 49 hours old, so it isn't counted.
  expect(older.filter((ageMs) => ageMs > 49 * hourMs).length).toBe(2);
});

test("pruning never removes the latest snapshots, regardless of timestamps and sizes", async () => {
  await fc.assert(
    fc.property(fc.array(fc.record({ savedAtMs: fc.integer(), length: fc.nat() }), { maxLength: 200 }), (states) => {
      const snapshots = states.map((state, index) => ({ ...state, revision: index + 1 }));
      const pruned = new Set(findSnapshotsToPrune(snapshots, defaultSnapshotLimits));
      for (const snapshot of snapshots.slice(-defaultSnapshotLimits.always))
        expect(pruned.has(snapshot.revision)).toBe(false);
      const retained = snapshots
        .filter((snapshot) => !pruned.has(snapshot.revision))
        .slice(0, -defaultSnapshotLimits.always);
      expect(retained.reduce((sum, snapshot) => sum + snapshot.length, 0)).toBeLessThanOrEqual(
        defaultSnapshotLimits.length,
      );
    }),
  );
});
