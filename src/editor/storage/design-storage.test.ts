import { IDBFactory, IDBKeyRange } from "fake-indexeddb";
import { afterEach, describe, expect, test, vi } from "vitest";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { type ConnectionStatus, openConnection } from "./connection.ts";
import { databaseVersion, PlimsollDatabase } from "./database.ts";
import { databaseName } from "./database-name.ts";
import { createDesignStorage } from "./design-storage.ts";
import { type NameIndexEntry, readNameIndex, type TextStore } from "./name-index.ts";

/** IndexedDB version after an upgrade by a newer release. Dexie multiplies versions by 10. */
const nextVersion = (databaseVersion + 1) * 10;

function designWith(name: string, ...ids: string[]): Design {
  const nodes = new Map(ids.map((id): [string, DesignNode] => [id, { id, kind: "service" }]));
  return { ...emptyDesign(name), nodes };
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
}

const newBrowser = (): Browser => ({ factory: new IDBFactory(), texts: new MemoryTextStore() });

function openTab(browser: Browser, onFlush: () => Promise<void> = async () => {}) {
  const statuses: ConnectionStatus[] = [];
  const missingDesigns: NameIndexEntry[] = [];
  const clock = { now: 1_700_000_000_000, nowMs: () => clock.now };
  const connection = openConnection({
    indexedDB: browser.factory,
    keyRange: IDBKeyRange,
    onStatus: (status) => statuses.push(status),
    beforeUpgrade: onFlush,
  });
  let next = 0;
  const storage = createDesignStorage({
    connection,
    kinds: testKinds,
    clock,
    generateId: () => `design-${browser.factory.toString().length}-${Math.max(0, next++)}-${crypto.randomUUID()}`,
    names: browser.texts,
    copies: null,
    channel: null,
    onMissingDesigns: (designs) => missingDesigns.push(...designs),
    onFirstSave: () => {},
  });
  return { storage, connection, statuses, missingDesigns, clock };
}

function expectOk<Value>(result: { ok: true; value: Value } | { ok: false; problem: { message: string } }): Value {
  if (!result.ok) throw new Error(result.problem.message);
  return result.value;
}

async function openRawDatabase(browser: Browser): Promise<PlimsollDatabase> {
  const database = new PlimsollDatabase(browser.factory, IDBKeyRange);
  await database.open();
  return database;
}

afterEach(() => {
  vi.restoreAllMocks();
});

describe("a stored design", () => {
  test("loads as it was saved, and each save increments its revision", async () => {
    const { storage } = openTab(newBrowser());
    const created = expectOk(await storage.create(designWith("One", "api")));
    const saved = expectOk(await storage.save(created.id, designWith("Two", "api", "db"), created.revision));
    expect(saved.revision).toBe(created.revision + 1);
    const loaded = expectOk(await storage.load(created.id));
    expect(loaded.design).toEqual(designWith("Two", "api", "db"));
    expect(loaded.summary).toMatchObject({ name: "Two", nodeCount: 2, revision: saved.revision });
  });

  test("isn't overwritten by a tab with a stale revision", async () => {
    const browser = newBrowser();
    const first = openTab(browser);
    const second = openTab(browser);
    const { id, revision } = expectOk(await first.storage.create(designWith("Shared")));
    expectOk(await first.storage.save(id, designWith("First"), revision));
    const late = await second.storage.save(id, designWith("Second"), revision);
    expect(late).toMatchObject({ ok: false, problem: { code: "conflict", storedRevision: revision + 1 } });
    expect(expectOk(await second.storage.load(id)).design.name).toBe("First");
  });

  test("treats a repeated identical save as idempotent", async () => {
    const { storage } = openTab(newBrowser());
    const { id, revision } = expectOk(await storage.create(designWith("Once")));
    const first = expectOk(await storage.save(id, designWith("Twice"), revision));
    const again = expectOk(await storage.save(id, designWith("Twice"), revision));
    expect(again.revision).toBe(first.revision);
  });

  test("is written immediately by saveBeforeUnload, but never over another tab's save", async () => {
    const browser = newBrowser();
    const first = openTab(browser);
    const second = openTab(browser);
    const { id, revision } = expectOk(await first.storage.create(designWith("Open")));
    expectOk(await second.storage.load(id));
    const last = first.storage.saveBeforeUnload(id, designWith("Last"), revision + 1);
    const late = second.storage.saveBeforeUnload(id, designWith("Late"), revision + 1);
    expect(expectOk(await last).revision).toBe(revision + 1);
    expect((await late).ok).toBe(false);
    const { design, summary } = expectOk(await second.storage.load(id));
    expect(design.name).toBe("Last");
    expect(summary.createdAtMs).toBeGreaterThan(0);
  });

  test("keeps its version order if the clock is set back ten years", async () => {
    const { storage, clock } = openTab(newBrowser());
    const { id, revision } = expectOk(await storage.create(designWith("Now")));
    clock.now -= 10 * 365 * 86_400_000;
    expectOk(await storage.save(id, designWith("Later"), revision));
    expect(expectOk(await storage.load(id)).design.name).toBe("Later");
    expect(expectOk(await storage.snapshots(id)).map((snapshot) => snapshot.revision)).toEqual([2, 1]);
  });

  test("can be deleted only from the trash, which also deletes its snapshots", async () => {
    const browser = newBrowser();
    const { storage } = openTab(browser);
    const { id } = expectOk(await storage.create(designWith("Old")));
    expect((await storage.remove(id)).ok).toBe(false);
    expectOk(await storage.trash(id));
    expect(expectOk(await storage.list())[0]?.trashedAtMs).not.toBeNull();
    expectOk(await storage.restore(id));
    expectOk(await storage.trash(id));
    expectOk(await storage.remove(id));
    expect(expectOk(await storage.list())).toEqual([]);
    const database = await openRawDatabase(browser);
    expect(await database.snapshots.count()).toBe(0);
    database.close();
  });

  test("can be renamed and duplicated without being opened", async () => {
    const { storage } = openTab(newBrowser());
    const { id } = expectOk(await storage.create(designWith("Name", "api")));
    expectOk(await storage.rename(id, "Other name"));
    const copy = expectOk(await storage.duplicate(id));
    expect(copy.id).not.toBe(id);
    expect(copy.name).toBe("Other name (copy)");
    expect(expectOk(await storage.load(copy.id)).design.nodes.size).toBe(1);
  });

  test("keeps at least its latest 50 snapshots", async () => {
    const { storage } = openTab(newBrowser());
    let { id, revision } = expectOk(await storage.create(designWith("v1")));
    for (let version = 2; version <= 80; version += 1) {
      revision = expectOk(await storage.save(id, designWith(`v${version}`), revision)).revision;
    }
    const snapshots = expectOk(await storage.snapshots(id));
    expect(snapshots.length).toBeGreaterThanOrEqual(50);
    expect(snapshots.length).toBeLessThan(80);
    expect(expectOk(await storage.loadSnapshot(id, 60)).name).toBe("v60");
  });
});

describe("corrupt records", () => {
  const corruptions: readonly (readonly [string, Record<string, unknown>])[] = [
    ["truncated text", { text: '{"format": "plims' }],
    ["no text", { text: null }],
    ["an unknown kind", { text: '{"format":"plimsoll","version":1,"nodes":[{"id":"a","kind":"spaceship"}]}' }],
    [
      "an edge to missing nodes",
      { text: '{"format":"plimsoll","version":1,"edges":[{"id":"a","source":"x","target":"y"}]}' },
    ],
    ["a wrong checksum", { checksum: "1-00000000" }],
    ["wrong types", { name: 7, savedAtMs: "yesterday", nodeCount: null }],
  ];
  test.each(corruptions)(
    "a record with %s is left untouched, and other designs stay available",
    async (_, corruption) => {
      const browser = newBrowser();
      const { storage } = openTab(browser);
      const broken = expectOk(await storage.create(designWith("Broken", "api")));
      const intact = expectOk(await storage.create(designWith("Whole", "api")));
      const database = await openRawDatabase(browser);
      const before = await database.designs.get(broken.id);
      await database.table("designs").put({ ...before, ...corruption });
      const damaged = await database.designs.get(broken.id);
      expect(expectOk(await storage.list()).map((summary) => summary.id)).toContain(intact.id);
      expect(expectOk(await storage.load(intact.id)).design.name).toBe("Whole");
      const loaded = await storage.load(broken.id);
      if ("text" in corruption || "checksum" in corruption) {
        expect(loaded).toMatchObject({ ok: false, problem: { code: "unreadable", text: damaged?.text ?? "" } });
        expect((await storage.rename(broken.id, "New")).ok).toBe(false);
      }
      expect(await database.designs.get(broken.id)).toEqual(damaged);
      database.close();
    },
  );

  test("blames a newer release for an unreadable record only if its checksum matches", async () => {
    const browser = newBrowser();
    const { storage } = openTab(browser);
    const { id } = expectOk(await storage.create(designWith("Newer")));
    const database = await openRawDatabase(browser);
    const text = '{"format":"plimsoll","version":1,"nodes":[],"roadmap":[]}';
    await database.designs.update(id, { text });
    expect(await storage.load(id)).toMatchObject({ problem: { message: expect.stringContaining("corrupt") } });
    await database.designs.update(id, { checksum: checksum(text) });
    expect(await storage.load(id)).toMatchObject({ problem: { message: expect.stringContaining("newer release") } });
    database.close();
  });

  test("a record from a newer version is neither opened nor overwritten", async () => {
    const browser = newBrowser();
    const { storage } = openTab(browser);
    const { id, revision } = expectOk(await storage.create(designWith("Newer")));
    const database = await openRawDatabase(browser);
    await database.designs.update(id, { recordVersion: 99 });
    expect(await storage.load(id)).toMatchObject({ ok: false, problem: { code: "newer-version" } });
    expect(await storage.save(id, designWith("Older"), revision)).toMatchObject({ problem: { code: "newer-version" } });
    expect((await database.designs.get(id))?.revision).toBe(revision);
    database.close();
  });
});

describe("the database connection", () => {
  test("flushes edits, closes, and rejects writes if another tab upgrades the database", async () => {
    const browser = newBrowser();
    let flushed = 0;
    const tab = openTab(browser, async () => {
      flushed += 1;
    });
    const { id, revision } = expectOk(await tab.storage.create(designWith("Before")));
    await new Promise<void>((resolve, reject) => {
      const request = browser.factory.open(databaseName, nextVersion);
      request.onsuccess = () => {
        request.result.close();
        resolve();
      };
      request.onerror = () => reject(request.error);
    });
    expect(flushed).toBe(1);
    expect(tab.statuses.at(-1)).toEqual({ state: "newer-version" });
    const rejected = await tab.storage.save(id, designWith("After"), revision);
    expect(rejected).toMatchObject({ ok: false, problem: { code: "newer-version" } });
  });

  test("is read-only if the database has a newer version", async () => {
    const browser = newBrowser();
    const before = openTab(browser);
    const { id, revision } = expectOk(await before.storage.create(designWith("Kept")));
    before.connection.close();
    await new Promise<void>((resolve) => {
      const request = browser.factory.open(databaseName, nextVersion);
      request.onsuccess = () => {
        request.result.close();
        resolve();
      };
    });
    const old = openTab(browser);
    expect(expectOk(await old.storage.load(id)).design.name).toBe("Kept");
    expect(await old.storage.save(id, designWith("Lost"), revision)).toMatchObject({
      problem: { code: "newer-version" },
    });
    expect(await old.storage.create(designWith("New"))).toMatchObject({ problem: { code: "newer-version" } });
    expect(expectOk(await old.storage.load(id)).design.name).toBe("Kept");
  });

  test("reopens if the browser closes it", async () => {
    const browser = newBrowser();
    const opened: IDBDatabase[] = [];
    const open = browser.factory.open.bind(browser.factory);
    vi.spyOn(browser.factory, "open").mockImplementation((name, version) => {
      const request = open(name, version);
      request.addEventListener("success", () => opened.push(request.result));
      return request;
    });
    const { storage } = openTab(browser);
    const { id, revision } = expectOk(await storage.create(designWith("Here")));
    for (const connection of opened) connection.close();
    expect(expectOk(await storage.save(id, designWith("Still here"), revision)).revision).toBe(revision + 1);
    expect(expectOk(await storage.load(id)).design.name).toBe("Still here");
  });

  test("reports designs that disappeared from storage", async () => {
    const browser = newBrowser();
    const before = openTab(browser);
    expectOk(await before.storage.create(designWith("Precious")));
    before.connection.close();
    const after = openTab({ factory: new IDBFactory(), texts: browser.texts });
    expect(expectOk(await after.storage.list())).toEqual([]);
    expect(after.missingDesigns.map((design) => design.name)).toEqual(["Precious"]);
    expect(readNameIndex(browser.texts)).toEqual([]);
  });

  test("notifies a watcher of every change until it unsubscribes", async () => {
    const { storage } = openTab(newBrowser());
    const seen: number[] = [];
    const stop = storage.watch((designs) => seen.push(designs.length));
    expectOk(await storage.create(designWith("A")));
    await vi.waitFor(() => expect(seen.at(-1)).toBe(1));
    stop();
    expectOk(await storage.create(designWith("B")));
    expect(expectOk(await storage.list()).length).toBe(2);
    expect(seen.at(-1)).toBe(1);
  });
});

describe("if the storage quota is exceeded", () => {
  /** Simulates a full disk: the transaction aborts with a QuotaExceededError. */
  function failPuts(browser: Browser, times: number): { failed: number } {
    const state = { failed: 0 };
    const probe = browser.factory;
    const open = probe.open.bind(probe);
    vi.spyOn(probe, "open").mockImplementation((name, version) => {
      const request = open(name, version);
      request.addEventListener("success", () => {
        const database = request.result;
        const transaction = database.transaction.bind(database);
        database.transaction = (stores, mode, options) => {
          const started = transaction(stores, mode, options);
          const isSave = mode === "readwrite" && started.objectStoreNames.contains("designs");
          const objectStore = started.objectStore.bind(started);
          started.objectStore = (name) => {
            const store = objectStore(name);
            const put = store.put.bind(store);
            store.put = (value, key) => {
              const written = put(value, key);
              if (!isSave || name !== "snapshots" || state.failed >= times) return written;
              state.failed += 1;
              written.addEventListener("success", () => {
                Object.defineProperty(started, "error", { value: new DOMException("full", "QuotaExceededError") });
                started.abort();
              });
              return written;
            };
            return store;
          };
          return started;
        };
      });
      return request;
    });
    return state;
  }

  test("a save frees space and retries", async () => {
    const browser = newBrowser();
    const before = openTab(browser);
    const { id, revision } = expectOk(await before.storage.create(designWith("Full")));
    before.connection.close();
    const state = failPuts(browser, 1);
    const { storage } = openTab(browser);
    expect(expectOk(await storage.save(id, designWith("Stored"), revision)).revision).toBe(revision + 1);
    expect(state.failed).toBe(1);
  });

  test("a save fails with a quota error if space is still short, and the stored design is unchanged", async () => {
    const browser = newBrowser();
    const before = openTab(browser);
    const { id, revision } = expectOk(await before.storage.create(designWith("Safe")));
    before.connection.close();
    failPuts(browser, 100);
    const { storage } = openTab(browser);
    expect(await storage.save(id, designWith("Lost"), revision)).toMatchObject({
      ok: false,
      problem: { code: "quota" },
    });
    expect(expectOk(await storage.load(id)).design.name).toBe("Safe");
  });
});

test("lists an unnamed design by its contents, even if its record is from an earlier release", async () => {
  const browser = newBrowser();
  const { storage } = openTab(browser);
  const { id, name } = expectOk(await storage.create(designWith("Untitled design", "cart", "orders")));
  expect(name).toBe("cart and orders");
  await (await openRawDatabase(browser)).designs.update(id, { name: "Untitled design" });
  expect(expectOk(await storage.list())).toMatchObject([{ name: "cart and orders" }]);
  expect(expectOk(await storage.load(id)).design.name).toBe("Untitled design");
  expect(expectOk(await storage.duplicate(id)).name).toBe("cart and orders (copy)");
});
