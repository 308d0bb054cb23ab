import { IDBFactory, IDBKeyRange } from "fake-indexeddb";
import { expect, test } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import type { ReadableDesign } from "#src/core/design/file/stored-design.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { expectStored, openTestStorage } from "#tests/support/editor/storage.ts";

function backupDesign(id: string, name: string): ReadableDesign {
  const text = printDesignFile(emptyDesign(name));
  const times = { savedAtMs: 5, createdAtMs: 4, trashedAtMs: null };
  const versions = [{ revision: 2, savedAtMs: 3, name: "Before", text: printDesignFile(emptyDesign("Earlier")) }];
  return { id, name, revision: 7, ...times, text, versions, pictures: new Map(), nodeCount: 0, edgeCount: 0 };
}

test("importFromBackup adds a design only once, with its versions and their names", async () => {
  const { storage } = openTestStorage(testKinds, new IDBFactory(), IDBKeyRange);
  expect(expectStored(await storage.importFromBackup(backupDesign("a", "One")))).toBe(true);
  expect(expectStored(await storage.importFromBackup(backupDesign("a", "One")))).toBe(false);
  expect(expectStored(await storage.list())).toMatchObject([{ id: "a", name: "One", revision: 7, savedAtMs: 5 }]);
  const versions = expectStored(await storage.snapshots("a"));
  expect(versions.map(({ revision, name }) => [revision, name])).toEqual([
    [7, null],
    [2, "Before"],
  ]);
});

test("importFromBackup skips a design that was edited since, and doesn't overwrite a different design with the same ID", async () => {
  const { storage } = openTestStorage(testKinds, new IDBFactory(), IDBKeyRange);
  expectStored(await storage.importFromBackup(backupDesign("a", "One")));
  expectStored(await storage.save("a", emptyDesign("Edited since"), 7));
  expect(expectStored(await storage.importFromBackup(backupDesign("a", "One")))).toBe(false);
  expect(expectStored(await storage.importFromBackup(backupDesign("a", "Another")))).toBe(true);
  expect(expectStored(await storage.importFromBackup(backupDesign("a", "Another")))).toBe(false);
  expect(expectStored(await storage.load("a")).design.name).toBe("Edited since");
  expect(expectStored(await storage.list()).map(({ name }) => name)).toEqual(["Edited since", "Another"]);
});
