import { IDBFactory, IDBKeyRange } from "fake-indexeddb";
import { expect, test } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { maxEditingStateLength } from "#src/editor/session/ports.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { expectStored, openTestStorage } from "#tests/support/editor/storage.ts";
import { PlimsollDatabase } from "./database.ts";
import { namedVersionLimits } from "./snapshot-records.ts";
import { writeWithQuotaRetry } from "./write-with-quota-retry.ts";

const openBrowser = (factory = new IDBFactory()) => openTestStorage(testKinds, factory, IDBKeyRange);

test("editing state lasts until the next save, also through a rename", async () => {
  const { storage } = openBrowser();
  const { id } = expectStored(await storage.create(emptyDesign("One")));
  expect(expectStored(await storage.loadEditingState(id))).toBeNull();
  expectStored(await storage.save(id, emptyDesign("Two"), 1, { editing: "steps of two" }));
  expect(expectStored(await storage.loadEditingState(id))).toBe("steps of two");
  expectStored(await storage.trash(id));
  expectStored(await storage.restore(id));
  expect(expectStored(await storage.loadEditingState(id))).toBe("steps of two");
  expectStored(await storage.saveBeforeUnload(id, emptyDesign("Three"), 3, { editing: "steps of three" }));
  expect(expectStored(await storage.loadEditingState(id))).toBe("steps of three");
  expectStored(await storage.rename(id, "Four"));
  expect(expectStored(await storage.loadEditingState(id))).toBe("steps of three");
  expectStored(await storage.save(id, emptyDesign("Five"), 4, { editing: "x".repeat(maxEditingStateLength + 1) }));
  expect(expectStored(await storage.loadEditingState(id))).toBeNull();
  expect(expectStored(await storage.load(id)).design.name).toBe("Five");
});

test("a rejected save keeps the stored editing state", async () => {
  const { storage } = openBrowser();
  const { id } = expectStored(await storage.create(emptyDesign("One")));
  expectStored(await storage.save(id, emptyDesign("Two"), 1, { editing: "steps of two" }));
  expect((await storage.save(id, emptyDesign("Stale"), 1, { editing: "stale" })).ok).toBe(false);
  expect(expectStored(await storage.loadEditingState(id))).toBe("steps of two");
});

test("permanently deleting a design removes its editing state and version names", async () => {
  const factory = new IDBFactory();
  const { storage } = openBrowser(factory);
  const { id } = expectStored(await storage.create(emptyDesign("Gone")));
  expectStored(await storage.save(id, emptyDesign("Gone"), 1, { editing: "steps" }));
  expectStored(await storage.nameSnapshot(id, 1, "Named"));
  expectStored(await storage.trash(id));
  expectStored(await storage.remove(id));
  const database = new PlimsollDatabase(factory, IDBKeyRange);
  await database.open();
  for (const table of database.tables) expect([table.name, await table.count()]).toEqual([table.name, 0]);
  database.close();
});

test("a quota error evicts editing state before any versions", async () => {
  const { storage, connection } = openBrowser();
  const { id } = expectStored(await storage.create(emptyDesign("One")));
  for (let revision = 1; revision < 10; revision += 1) {
    expectStored(await storage.save(id, emptyDesign(`State ${revision}`), revision, { editing: "steps" }));
  }
  const seen: unknown[] = [];
  const quotaError = { ok: false, problem: { code: "quota", message: "full" } } as const;
  const outcome = await writeWithQuotaRetry(connection, async (database, hasRoom) => {
    seen.push([hasRoom, await database.editing.count(), await database.snapshots.count()]);
    return quotaError;
  });
  expect(outcome).toEqual(quotaError);
  expect(seen).toEqual([
    [true, 1, 10],
    [false, 0, 10],
    [false, 0, 3],
  ]);
});

test("a save during typing replaces the previous version, unless that version is named", async () => {
  const { storage } = openBrowser();
  const { id } = expectStored(await storage.create(emptyDesign("First")));
  expectStored(await storage.save(id, emptyDesign("S"), 1));
  expectStored(await storage.save(id, emptyDesign("Sh"), 2, { replacesPreviousVersion: true }));
  expectStored(await storage.nameSnapshot(id, 3, "Kept"));
  expectStored(await storage.save(id, emptyDesign("Shop"), 3, { replacesPreviousVersion: true }));
  const storedRevisions = expectStored(await storage.snapshots(id)).map(({ revision }) => revision);
  expect(storedRevisions).toEqual([4, 3, 1]);
});

test("a named version survives 100 later saves, and can be pruned once its name is removed", async () => {
  const { storage } = openBrowser();
  const { id } = expectStored(await storage.create(emptyDesign("First")));
  expectStored(await storage.nameSnapshot(id, 1, "  Before the review "));
  for (let revision = 1; revision <= 100; revision += 1) {
    expectStored(await storage.save(id, emptyDesign(`State ${revision}`), revision));
  }
  const oldest = expectStored(await storage.snapshots(id)).at(-1);
  expect(oldest).toMatchObject({ revision: 1, name: "Before the review" });
  expect(expectStored(await storage.loadSnapshot(id, 1)).name).toBe("First");
  expectStored(await storage.nameSnapshot(id, 1, null));
  for (let revision = 101; revision <= 125; revision += 1) {
    expectStored(await storage.save(id, emptyDesign(`State ${revision}`), revision));
  }
  expect(expectStored(await storage.snapshots(id)).at(-1)?.revision).not.toBe(1);
});

test("renaming keystroke by keystroke creates one version", async () => {
  const { storage } = openBrowser();
  const { id } = expectStored(await storage.create(emptyDesign("Old")));
  const revisions = async () => expectStored(await storage.snapshots(id)).map(({ revision }) => revision);
  let since: number | undefined;
  for (const name of ["L", "Li", "Li", "Link"]) since = expectStored(await storage.rename(id, name, since)).revision;
  expect(await revisions()).toEqual([4, 1]);
  expect(expectStored(await storage.loadSnapshot(id, 4)).name).toBe("Link");
  expectStored(await storage.nameSnapshot(id, 4, "Kept"));
  expectStored(await storage.rename(id, "Links", 4));
  expectStored(await storage.rename(id, "Another day"));
  expect(await revisions()).toEqual([6, 5, 4, 1]);
});

test("nameSnapshot enforces the limit on named versions and rejects an unknown revision", async () => {
  const { storage } = openBrowser();
  const { id } = expectStored(await storage.create(emptyDesign("Many")));
  for (let revision = 1; revision <= namedVersionLimits.count; revision += 1) {
    expectStored(await storage.save(id, emptyDesign("Many"), revision));
    expectStored(await storage.nameSnapshot(id, revision, `Name ${revision}`));
  }
  const rejected = await storage.nameSnapshot(id, namedVersionLimits.count + 1, "One more");
  expect(rejected).toMatchObject({ ok: false, problem: { code: "refused", message: expect.stringContaining("100") } });
  expectStored(await storage.nameSnapshot(id, 1, "Another name for the first"));
  expect(await storage.nameSnapshot(id, 999, "Nothing")).toMatchObject({ ok: false, problem: { code: "not-found" } });
});
