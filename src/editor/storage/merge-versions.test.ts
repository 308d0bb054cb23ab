import { IDBFactory, IDBKeyRange } from "fake-indexeddb";
import { expect, test } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { ReadableDesign, StoredVersion } from "#src/core/design/file/stored-design.ts";
import { succeed } from "#src/core/util/result.ts";
import { noMergeCounts } from "#src/editor/session/merge-counts.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { designWithImages, testPng } from "#tests/support/design/sample-images.ts";
import { expectStored, openTestStorage } from "#tests/support/editor/storage.ts";
import { serializeForStorage } from "./design-records.ts";
import { collectImages } from "./image-records.ts";
import { defaultSnapshotLimits, lowSpaceSnapshotLimits, type SnapshotLimits } from "./snapshot-policy.ts";
import { namedVersionLimits, pruneSnapshots } from "./snapshot-records.ts";

function version(revision: number, name: string | null = null, content = `Edit ${revision}`): StoredVersion {
  return { revision, savedAtMs: revision, name, text: serializeForStorage(emptyDesign(content)) };
}

const versionsUpTo = (count: number) => Array.from({ length: count }, (_, index) => version(index + 1));

/** The last version is the design's current state. */
function backupOf(...versions: readonly StoredVersion[]): ReadableDesign {
  const { revision, savedAtMs, text } = versions.at(-1) ?? version(1);
  const times = { savedAtMs, createdAtMs: 0, trashedAtMs: null };
  return { id: "a", name: "Shop", revision, ...times, text, versions, pictures: new Map(), nodeCount: 0, edgeCount: 0 };
}

async function browserWith(...versions: readonly StoredVersion[]) {
  const { storage, connection } = openTestStorage(testKinds, new IDBFactory(), IDBKeyRange);
  expectStored(await storage.importFromBackup(backupOf(...versions)));
  return {
    storage,
    connection,
    /** Also checks that a second import adds nothing. */
    async merge(backup: ReadableDesign) {
      const first = expectStored(await storage.importFromBackup(backup));
      const second = expectStored(await storage.importFromBackup(backup));
      expect(second).toMatchObject({ isAdded: false, merged: { versions: 0, names: 0, images: 0 } });
      return first;
    },
    async history(id = "a") {
      const saved = expectStored(await storage.snapshots(id));
      return saved.map(({ revision, name }) => name ?? revision);
    },
    prune: (limits: SnapshotLimits) =>
      connection.write(async (database) => succeed(await pruneSnapshots(database, "a", limits))),
  };
}

test("adds the versions, names, and images of a design that has only its last save", async () => {
  const { storage, merge, history } = await browserWith(version(3));
  const illustrated = designWithImages(testPng());
  const first = { ...version(1, "With image"), text: serializeForStorage(illustrated) };
  const backup = { ...backupOf(first, version(2), version(3, "Final")), pictures: collectImages(illustrated) };
  expect(await merge(backup)).toMatchObject({ isAdded: false, merged: { versions: 2, names: 2, images: 1 } });
  expect(await history()).toEqual(["Final", 2, "With image"]);
  expect(expectStored(await storage.loadSnapshot("a", 1))).toEqual(illustrated);
});

test("leaves the record unchanged, so that an open tab can still save", async () => {
  const { storage, merge } = await browserWith(version(3));
  const before = await storage.list();
  await merge(backupOf(...versionsUpTo(3)));
  expect(await storage.list()).toEqual(before);
  expect(expectStored(await storage.save("a", emptyDesign("Next"), 3)).revision).toBe(4);
});

test("merges into a trashed design, which stays in the trash", async () => {
  const { storage, merge, history } = await browserWith(version(2));
  const trashed = expectStored(await storage.trash("a"));
  expect((await merge(backupOf(...versionsUpTo(2)))).stored).toEqual(trashed);
  expect(await history()).toEqual([2, 1]);
});

test("adds no copy if the design was edited since the backup", async () => {
  const { merge, history } = await browserWith(version(5));
  const imported = await merge(backupOf(version(1, "First"), version(2)));
  expect(imported).toMatchObject({ stored: null, changed: { revision: 5 }, merged: { versions: 2, names: 1 } });
  expect(await history()).toEqual([5, 2, "First"]);
});

test.each([
  ["is older than the backup", [version(2)], [2, 1]],
  [
    "has other edits at the same revisions",
    [version(2), version(3, null, "Mine"), version(4, null, "More")],
    [4, 3, 2, 1],
  ],
  ["has more edits, from before the backup's", [version(2), { ...version(9), savedAtMs: 2 }], [9, 2, 1]],
  ["has the same content after other edits", [version(2, null, "Edit 4")], [2, 1]],
])("adds a copy with the whole history if the design %s", async (_, stored, mergedHistory) => {
  const { storage, merge, history } = await browserWith(...stored);
  const before = await storage.load("a");
  const imported = await merge(backupOf(version(1), version(2), version(3, "Theirs"), version(4)));
  expect(imported.isAdded).toBe(true);
  expect(await history(imported.stored?.id)).toEqual([4, "Theirs", 2, 1]);
  expect(await history()).toEqual(mergedHistory);
  expect(await storage.load("a")).toEqual(before);
});

test("matches a version that has another format or revision, and doesn't replace a name", async () => {
  const { merge, history } = await browserWith(version(1, "Mine"), version(2));
  const minified = { ...version(1, "Theirs"), text: JSON.stringify(JSON.parse(version(1).text)) };
  const imported = await merge(backupOf(minified, version(7, "Final", "Edit 2")));
  expect(imported).toMatchObject({ isAdded: false, changed: null, merged: { ...noMergeCounts, names: 1 } });
  expect(await history()).toEqual(["Final", "Mine"]);
});

test("pruning spares merged versions, and spares only the named ones if storage is full", async () => {
  const recent = versionsUpTo(55).slice(3);
  const { merge, history, prune } = await browserWith(...recent);
  await merge(backupOf(version(1, "First"), version(2)));
  await prune(defaultSnapshotLimits);
  expect((await history()).slice(-3)).toEqual([6, 2, "First"]);
  await prune(lowSpaceSnapshotLimits);
  expect(await history()).toEqual([55, 54, 53, "First"]);
});

test("counts the names that exceed the limit, and adds them once there's space", async () => {
  const named = versionsUpTo(namedVersionLimits.count + 1).map((each) => ({ ...each, name: `Name ${each.revision}` }));
  const { storage, merge, history } = await browserWith(...named.slice(2));
  const backup = backupOf(...named.slice(0, 2));
  expect((await merge(backup)).merged).toMatchObject({ versions: 2, names: 1, rejectedNames: 1 });
  expect((await history()).slice(-2)).toEqual(["Name 2", 1]);
  expectStored(await storage.nameSnapshot("a", 3, null));
  expect((await merge(backup)).merged).toEqual({ ...noMergeCounts, names: 1 });
});

test("changes nothing and deletes no versions if storage is full", async () => {
  const { storage, connection, history } = await browserWith(...versionsUpTo(9).slice(2));
  connection.writable()?.versionNames.hook("creating", () => {
    throw new DOMException("The disk is full", "QuotaExceededError");
  });
  const imported = await storage.importFromBackup(backupOf(version(1, "First"), version(2)));
  expect(imported).toMatchObject({ ok: false, problem: { code: "quota" } });
  expect(await history()).toEqual([9, 8, 7, 6, 5, 4, 3]);
});
