import type { StoredDesign } from "#src/core/design/file/stored-design.ts";
import { keyBy } from "#src/core/util/collections.ts";
import type { SavedVersion } from "#src/editor/session/ports.ts";
import { defaultSnapshotLimits, findSnapshotsToPrune } from "#src/editor/storage/snapshot-policy.ts";

/** Returns true if the stored history has every version and name of a backup, except those that pruning deletes. */
export function hasBackedUpVersions(
  stored: readonly SavedVersion[],
  design: Pick<StoredDesign, "revision" | "savedAtMs" | "text" | "versions">,
): boolean {
  const storedByRevision = keyBy(stored, ({ revision }) => revision);
  const backedUp = keyBy([{ ...design, name: null }, ...design.versions], ({ revision }) => revision);
  const missing = [...backedUp.values()].filter(({ revision, savedAtMs, name }) => {
    const match = storedByRevision.get(revision);
    return match?.savedAtMs !== savedAtMs || (name !== null && match.name === null);
  });
  if (missing.some(({ revision, name }) => name !== null || storedByRevision.has(revision))) return false;

  // A length of 0 can only make fewer versions count as pruned.
  const history = [
    ...stored.filter(({ name }) => name === null).map((version) => ({ ...version, length: 0 })),
    ...missing.map(({ revision, savedAtMs }) => ({ revision, savedAtMs: savedAtMs ?? 0, length: 0 })),
  ];
  const pruned = new Set(findSnapshotsToPrune(history, defaultSnapshotLimits));
  return missing.every(({ revision }) => pruned.has(revision));
}
