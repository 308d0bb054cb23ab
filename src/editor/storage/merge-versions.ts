import { findImageRefs, type ImageDataByRef } from "#src/core/design/file/image-refs.ts";
import type { StoredVersion } from "#src/core/design/file/stored-design.ts";
import { descending } from "#src/core/util/collections.ts";
import { type MergeCounts, noMergeCounts } from "#src/editor/session/merge-counts.ts";
import type { DesignRecord, PlimsollDatabase } from "./database.ts";
import { putImages } from "./image-records.ts";
import { nameSnapshot, readSnapshots, readVersionNames } from "./snapshot-records.ts";

interface BackedUpHistory {
  readonly versions: readonly StoredVersion[];
  readonly images: ImageDataByRef;
  /** Compares design texts, which can differ in format if different releases wrote them. */
  readonly isSameDesign: (left: string, right: string) => boolean;
}

/**
 * Adds the versions, names, and images that a stored design lacks. Stored names stay. So does the design's record,
 * because a tab that has the design open relies on its revision. `isComplete` is false if a version doesn't fit into
 * this history. Call this in a transaction that includes the `snapshots`, `versionNames`, and `images` tables.
 */
export async function mergeVersions(
  database: PlimsollDatabase,
  stored: DesignRecord,
  { versions, images, isSameDesign }: BackedUpHistory,
): Promise<{ readonly counts: MergeCounts; readonly isComplete: boolean }> {
  const { id } = stored;
  const snapshots = await readSnapshots(database, id);
  const names = new Map(await readVersionNames(database, id));
  const counts = { ...noMergeCounts };
  const mergedTexts: string[] = [];

  /** Returns true if the version precedes the next stored one in both revision and time. Snapshots are oldest first. */
  function isEarlierSave(version: StoredVersion): boolean {
    if (version.revision > stored.revision) return false;
    if (version.revision === stored.revision) return isSameDesign(version.text, stored.text);
    const next = snapshots.find(({ revision }) => revision > version.revision) ?? stored;
    return version.savedAtMs === null || version.savedAtMs <= next.savedAtMs;
  }

  /** Returns the revision that has the version, or null if it doesn't fit. */
  async function placeVersion(version: StoredVersion): Promise<number | null> {
    const { revision, text, name } = version;
    const occupant = snapshots.find((snapshot) => snapshot.revision === revision);
    if (occupant !== undefined && isSameDesign(occupant.text, text)) return revision;
    if (occupant === undefined && isEarlierSave(version)) {
      const savedAtMs = version.savedAtMs ?? stored.createdAtMs;
      await database.snapshots.put({ designId: id, revision, text, length: text.length, savedAtMs, isMerged: true });
      counts.versions += 1;
      return revision;
    }
    const canTakeName = (other: number) => name === null || (names.get(other) ?? name) === name;
    const twin = snapshots.find((snapshot) => canTakeName(snapshot.revision) && isSameDesign(snapshot.text, text));
    return twin?.revision ?? null;
  }

  // If the limit on names is reached, the newest versions get theirs.
  for (const version of versions.toSorted(descending(({ revision }) => revision))) {
    const revision = await placeVersion(version);
    if (revision === null) continue;
    mergedTexts.push(version.text);
    if (version.name === null || names.has(revision)) continue;
    const named = await nameSnapshot(database, id, revision, version.name);
    if (named.ok) names.set(revision, version.name);
    counts[named.ok ? "names" : "rejectedNames"] += 1;
  }

  const usedRefs = new Set(mergedTexts.flatMap(findImageRefs));
  const usedImages = new Map([...images].filter(([ref]) => usedRefs.has(ref)));
  counts.images = await putImages(database, id, usedImages);
  return { counts, isComplete: mergedTexts.length === versions.length };
}
