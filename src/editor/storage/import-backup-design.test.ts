import { IDBFactory, IDBKeyRange } from "fake-indexeddb";
import { expect, test } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import type { ReadableDesign } from "#src/core/design/file/stored-design.ts";
import { limits } from "#src/core/design/limits.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { designWithImages, testPng } from "#tests/support/design/sample-images.ts";
import { expectStored, openTestStorage } from "#tests/support/editor/storage.ts";

function backupDesign(id: string, name: string): ReadableDesign {
  const text = printDesignFile(emptyDesign(name));
  const times = { savedAtMs: 5, createdAtMs: 4, trashedAtMs: null };
  const versions = [{ revision: 2, savedAtMs: 3, name: "Before", text: printDesignFile(emptyDesign("Earlier")) }];
  return { id, name, revision: 7, ...times, text, versions, pictures: new Map(), nodeCount: 0, edgeCount: 0 };
}

test("importFromBackup adds a design only once, with its versions and their names", async () => {
  const { storage } = openTestStorage(testKinds, new IDBFactory(), IDBKeyRange);
  expect(expectStored(await storage.importFromBackup(backupDesign("a", "One"))).isAdded).toBe(true);
  const again = expectStored(await storage.importFromBackup(backupDesign("a", "One")));
  expect(again).toMatchObject({ isAdded: false, stored: { id: "a" }, changed: null });
  expect(expectStored(await storage.list())).toMatchObject([{ id: "a", name: "One", revision: 7, savedAtMs: 5 }]);
  const versions = expectStored(await storage.snapshots("a"));
  expect(versions.map(({ revision, name }) => [revision, name])).toEqual([
    [7, null],
    [2, "Before"],
  ]);
});

async function storageWithEditedDesign(name: string) {
  const { storage } = openTestStorage(testKinds, new IDBFactory(), IDBKeyRange);
  const restore = async (design: ReadableDesign, addsCopy = false) =>
    expectStored(await storage.importFromBackup(design, addsCopy));
  await restore(backupDesign("a", name));
  const edited = { ...designWithImages(testPng()), name };
  expectStored(await storage.save("a", edited, 7));
  return { storage, restore, edited };
}

test("importFromBackup reports a design that has changed since, and adds one copy on request", async () => {
  const { storage, restore, edited } = await storageWithEditedDesign("One");
  const backup = backupDesign("a", "One");
  expect(await restore(backup)).toMatchObject({ isAdded: false, stored: null, changed: { id: "a", revision: 8 } });
  const { stored: copy } = await restore(backup, true);
  expect(expectStored(await storage.load(copy?.id ?? "")).design).toEqual(emptyDesign("One (from backup)"));
  expect(await restore(backup, true)).toMatchObject({ isAdded: false, stored: copy, changed: { id: "a" } });
  expect(expectStored(await storage.load("a")).design).toEqual(edited);

  expectStored(await storage.save(copy?.id ?? "", edited, 7));
  expect(await restore(backup)).toMatchObject({ isAdded: false, stored: null });
  expect(await restore(backup, true)).toMatchObject({ isAdded: true });
  expect(expectStored(await storage.list())).toHaveLength(3);
});

test("importFromBackup adds a copy once if no stored version has the backed-up content", async () => {
  const { storage, restore } = await storageWithEditedDesign("One");
  expect(await restore(backupDesign("a", "Another"))).toMatchObject({ isAdded: true, changed: { id: "a" } });
  expect(await restore(backupDesign("a", "Another"))).toMatchObject({ isAdded: false, stored: { name: "Another" } });
  expect(expectStored(await storage.list()).map(({ name }) => name)).toEqual(["One", "Another"]);
});

test("importFromBackup adds a readable copy if the name has the maximum length", async () => {
  const name = "n".repeat(limits.labelLength);
  const { storage, restore } = await storageWithEditedDesign(name);
  const { stored } = await restore(backupDesign("a", name), true);
  expect(expectStored(await storage.load(stored?.id ?? "")).design.name).toMatch(/n \(from backup\)$/);
});
