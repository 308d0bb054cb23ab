import { IDBFactory, IDBKeyRange } from "fake-indexeddb";
import { describe, expect, test } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { type ImageDataByRef, imageDataByRef } from "#src/core/design/file/image-refs.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { designWithImages, testJpeg, testPng } from "#tests/support/design/sample-images.ts";
import { openConnection } from "./connection.ts";
import { PlimsollDatabase } from "./database.ts";
import { createDesignStorage } from "./design-storage.ts";
import type { LocalBackup } from "./local-backup-slot.ts";
import type { LocalBackups } from "./local-backups.ts";
import type { NameIndexEntry, TextStore } from "./name-index.ts";
import { type RestoredDesign, withLocalBackups } from "./with-local-backups.ts";

/** In-memory local backups that outlive the database, as OPFS files do. */
class MemoryBackups implements LocalBackups {
  readonly all = new Map<string, LocalBackup>();
  rejectsWrites = false;

  async save(
    record: Omit<LocalBackup, "editing">,
    editing: string | null,
    newImages: ImageDataByRef = new Map(),
  ): Promise<void> {
    const { id, revision, createdAtMs, savedAtMs, trashedAtMs, text } = record;
    const before = this.all.get(id);
    const isOutdated =
      before !== undefined && (before.text === null ? revision <= before.revision : revision < before.revision);
    if (this.rejectsWrites || isOutdated) return;
    const images = new Map([...(before?.pictures ?? []), ...newImages]);
    this.all.set(id, { id, revision, createdAtMs, savedAtMs, trashedAtMs, text, editing, pictures: images });
  }

  async writeTombstone(id: string, revision: number): Promise<boolean> {
    if (this.rejectsWrites) return false;
    this.all.set(id, { id, revision, createdAtMs: 0, savedAtMs: 0, trashedAtMs: null, text: null, editing: null });
    return true;
  }

  async find(id: string): Promise<LocalBackup | null> {
    return this.all.get(id) ?? null;
  }

  removeTombstone(id: string): void {
    this.all.delete(id);
  }

  async ids(): Promise<readonly string[]> {
    return [...this.all.keys()];
  }
}

class MemoryTextStore implements TextStore {
  readonly items = new Map<string, string>();
  getItem(key: string): string | null {
    return this.items.get(key) ?? null;
  }
  setItem(key: string, value: string): void {
    this.items.set(key, value);
  }
}

interface Browser {
  readonly factory: IDBFactory;
  readonly texts: MemoryTextStore;
  readonly copies: MemoryBackups;
}

const newBrowser = (): Browser => ({
  factory: new IDBFactory(),
  texts: new MemoryTextStore(),
  copies: new MemoryBackups(),
});

/** Simulates a restart after the browser evicted the database. */
const withoutDatabase = (browser: Browser): Browser => ({ ...browser, factory: new IDBFactory() });

function openTab(browser: Browser, copies: LocalBackups | null = browser.copies) {
  const missingDesigns: NameIndexEntry[] = [];
  const restored: RestoredDesign[] = [];
  const connection = openConnection({
    indexedDB: browser.factory,
    keyRange: IDBKeyRange,
    onStatus: () => {},
    beforeUpgrade: async () => {},
  });
  const database = createDesignStorage({
    connection,
    kinds: testKinds,
    clock: { nowMs: () => 1_700_000_000_000 },
    generateId: () => crypto.randomUUID(),
    names: browser.texts,
    copies,
    channel: null,
    onMissingDesigns: (designs) => missingDesigns.push(...designs),
    onFirstSave: () => {},
  });
  const onRestored = (designs: readonly RestoredDesign[]) => restored.push(...designs);
  return { storage: withLocalBackups({ database, copies, kinds: testKinds, onRestored }), missingDesigns, restored };
}

function expectOk<Value>(result: { ok: true; value: Value } | { ok: false; problem: { message: string } }): Value {
  if (!result.ok) throw new Error(result.problem.message);
  return result.value;
}

async function records(browser: Browser) {
  const database = new PlimsollDatabase(browser.factory, IDBKeyRange);
  await database.open();
  const all = { designs: await database.designs.toArray(), snapshots: await database.snapshots.toArray() };
  database.close();
  return all;
}

describe("after the database is evicted", () => {
  test("restores every design as it was last saved, and notifies the user once", async () => {
    const browser = newBrowser();
    const { storage } = openTab(browser);
    const one = expectOk(await storage.create(emptyDesign("One")));
    expectOk(await storage.save(one.id, emptyDesign("One, edited"), one.revision));
    const two = expectOk(await storage.create(emptyDesign("Two")));
    expectOk(await storage.rename(two.id, "Two, renamed"));
    expectOk(await storage.duplicate(two.id));
    const three = expectOk(await storage.create(emptyDesign("Three")));
    expectOk(await storage.trash(three.id));
    const four = expectOk(await storage.create(emptyDesign("Four")));
    expectOk(await storage.trash(four.id));
    expectOk(await storage.restore(four.id));
    const before = await records(browser);

    const next = withoutDatabase(browser);
    const tab = openTab(next);
    const list = expectOk(await tab.storage.list());
    expect(list.map(({ name }) => name).sort()).toEqual([
      "Four",
      "One, edited",
      "Three",
      "Two, renamed",
      "Two, renamed (copy)",
    ]);
    expect((await records(next)).designs).toEqual(before.designs);
    for (const { id, revision, text } of before.designs) {
      const snapshot = (await records(next)).snapshots.find((found) => found.designId === id);
      expect(snapshot).toMatchObject({ revision, text });
    }
    expect(tab.restored.length).toBe(5);
    expect(tab.missingDesigns).toEqual([]);
    expect(openTab(next).restored).toEqual([]);
  });

  test("restores the images that the design and its undo history reference", async () => {
    const browser = newBrowser();
    const { storage } = openTab(browser);
    const { id } = expectOk(await storage.create(designWithImages(testPng())));
    const images = imageDataByRef([testJpeg()]);
    const editing = `{"data":"${[...images.keys()][0]}"}`;
    expectOk(await storage.save(id, designWithImages(testPng()), 1, { editing, images }));

    const next = openTab(withoutDatabase(browser));
    expect(expectOk(await next.storage.load(id)).design).toEqual(designWithImages(testPng()));
    expect(expectOk(await next.storage.loadEditingState(id))).toBe(`{"data":"${testJpeg().data}"}`);
  });

  test("restores an image from the backup if only the image is missing", async () => {
    const browser = newBrowser();
    const { id } = expectOk(await openTab(browser).storage.create(designWithImages(testPng())));
    const database = new PlimsollDatabase(browser.factory, IDBKeyRange);
    await database.images.clear();
    database.close();
    expect(expectOk(await openTab(browser).storage.load(id)).design).toEqual(designWithImages(testPng()));
  });

  test("restores editing state only with the revision that it was saved with", async () => {
    const browser = newBrowser();
    const { storage } = openTab(browser);
    const { id } = expectOk(await storage.create(emptyDesign("One")));
    expectOk(await storage.save(id, emptyDesign("Two"), 1, { editing: "steps of two" }));
    expectOk(await storage.trash(id));
    expectOk(await storage.restore(id));
    const tab = openTab(withoutDatabase(browser));
    expect(expectOk(await tab.storage.load(id)).design.name).toBe("Two");
    expect(expectOk(await tab.storage.loadEditingState(id))).toBe("steps of two");
    expectOk(await tab.storage.saveBeforeUnload(id, emptyDesign("Three"), 3, { editing: "steps of three" }));
    const next = openTab(withoutDatabase(browser));
    expectOk(await next.storage.list());
    expect(expectOk(await next.storage.loadEditingState(id))).toBe("steps of three");
    expectOk(await next.storage.save(id, emptyDesign("Four"), 3));
    const last = openTab(withoutDatabase(browser));
    expectOk(await last.storage.list());
    expect(expectOk(await last.storage.loadEditingState(id))).toBeNull();
  });

  test("loading one design by ID also restores the others", async () => {
    const browser = newBrowser();
    const { storage } = openTab(browser);
    const { id } = expectOk(await storage.create(emptyDesign("One")));
    expectOk(await storage.create(emptyDesign("Two")));
    const next = withoutDatabase(browser);
    const tab = openTab(next);
    expect(expectOk(await tab.storage.load(id)).design.name).toBe("One");
    expect((await records(next)).designs.length).toBe(2);
  });

  test("a tab with the design open can keep saving", async () => {
    const browser = newBrowser();
    const { storage } = openTab(browser);
    const { id, revision } = expectOk(await storage.create(emptyDesign("One")));
    const next = openTab(withoutDatabase(browser));
    expect(expectOk(await next.storage.save(id, emptyDesign("Two"), revision)).revision).toBe(revision + 1);
    expect(browser.copies.all.get(id)?.revision).toBe(revision + 1);
  });

  test("accepts a save from a tab that is ahead of the backup, and reports a conflict to one that is behind", async () => {
    const browser = newBrowser();
    const { storage } = openTab(browser);
    const { id, revision } = expectOk(await storage.create(emptyDesign("One")));
    const ahead = openTab(withoutDatabase(browser));
    expect(expectOk(await ahead.storage.save(id, emptyDesign("Ten"), revision + 9)).name).toBe("Ten");
    expectOk(await ahead.storage.save(id, emptyDesign("Eleven"), revision + 1));
    const late = openTab(withoutDatabase(browser));
    const rejected = await late.storage.save(id, emptyDesign("Late"), revision);
    expect(rejected).toMatchObject({ ok: false, problem: { code: "conflict" } });
  });

  test("a permanently deleted design stays deleted", async () => {
    const browser = newBrowser();
    const { storage } = openTab(browser);
    const { id } = expectOk(await storage.create(emptyDesign("Secret")));
    expectOk(await storage.trash(id));
    expectOk(await storage.remove(id));
    const tab = openTab(withoutDatabase(browser));
    expect(expectOk(await tab.storage.list())).toEqual([]);
    expect((await tab.storage.load(id)).ok).toBe(false);
    expect(tab.missingDesigns).toEqual([]);
    expect(browser.copies.all.size).toBe(0);
  });

  test("reports a design as missing if its backup is invalid", async () => {
    const browser = newBrowser();
    const { storage } = openTab(browser);
    const { id } = expectOk(await storage.create(emptyDesign("Damaged")));
    const backup = browser.copies.all.get(id);
    if (backup === undefined) throw new Error("The backup is missing");
    browser.copies.all.set(id, {
      ...backup,
      text: '{"format":"plimsoll","version":1,"nodes":[{"id":"a","kind":"spaceship"}]}',
    });
    const tab = openTab(withoutDatabase(browser));
    expect(expectOk(await tab.storage.list())).toEqual([]);
    expect(tab.missingDesigns.map(({ name }) => name)).toEqual(["Damaged"]);
  });
});

describe("syncing the database and local backups", () => {
  test("replaces a record on load if its backup is newer", async () => {
    const browser = newBrowser();
    const { storage } = openTab(browser);
    const { id, revision } = expectOk(await storage.create(emptyDesign("One")));
    const before = await records(browser);
    expectOk(await storage.save(id, emptyDesign("Two"), revision));
    const database = new PlimsollDatabase(browser.factory, IDBKeyRange);
    await database.designs.bulkPut(before.designs);
    database.close();
    const tab = openTab(browser);
    expect(expectOk(await tab.storage.load(id)).design.name).toBe("Two");
    expect(tab.restored.map(({ name }) => name)).toEqual(["Two"]);
  });

  test("creates missing backups and updates stale ones", async () => {
    const browser = newBrowser();
    const plain = openTab(browser, null);
    const one = expectOk(await plain.storage.create(emptyDesign("One")));
    const tab = openTab(browser);
    expectOk(await tab.storage.list());
    await expect.poll(() => browser.copies.all.get(one.id)?.revision).toBe(1);
    expectOk(await plain.storage.save(one.id, emptyDesign("Two"), 1, { editing: "steps" }));
    expectOk(await tab.storage.load(one.id));
    await expect.poll(() => browser.copies.all.get(one.id)?.revision).toBe(2);
    expect(browser.copies.all.get(one.id)?.editing).toBe("steps");
  });

  test("rejects a deletion if its tombstone can't be written", async () => {
    const browser = newBrowser();
    const { storage } = openTab(browser);
    const { id } = expectOk(await storage.create(emptyDesign("One")));
    expect((await storage.remove(id)).ok).toBe(false);
    expect(browser.copies.all.get(id)?.text).not.toBeNull();
    expectOk(await storage.trash(id));
    browser.copies.rejectsWrites = true;
    expect(await storage.remove(id)).toMatchObject({ ok: false, problem: { code: "unavailable" } });
    expect(expectOk(await storage.list()).length).toBe(1);
    browser.copies.rejectsWrites = false;
    expectOk(await storage.remove(id));
  });

  test("leaves the design in the trash if a deletion is interrupted", async () => {
    const browser = newBrowser();
    const { storage } = openTab(browser);
    const { id, revision } = expectOk(await storage.create(emptyDesign("One")));
    expectOk(await storage.trash(id));
    await browser.copies.writeTombstone(id, revision);
    const tab = openTab(browser);
    expect(expectOk(await tab.storage.list())[0]?.trashedAtMs).not.toBeNull();
    expectOk(await tab.storage.restore(id));
    expectOk(await tab.storage.save(id, emptyDesign("Again"), revision));
    expect(browser.copies.all.get(id)?.text).toContain("Again");
  });
});
