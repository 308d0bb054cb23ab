import { IDBFactory, IDBKeyRange } from "fake-indexeddb";
import { vi } from "vitest";
import { fail, type Result } from "#src/core/util/result.ts";
import { editPauseMs } from "#src/editor/session/background-analyses.ts";
import { createSession } from "#src/editor/session/create-session.ts";
import type { DesignStorage, StorageError } from "#src/editor/session/ports.ts";
import type { Session } from "#src/editor/session/session.ts";
import { withRecoveryNotes } from "#src/editor/storage/recovery-notes.ts";
import { storageFullError } from "#src/editor/storage/storage-errors.ts";
import { createWriterLock } from "#src/editor/storage/writer-lock.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { baseOptions, createFakeEngines, designWith } from "./session.ts";
import { expectStored, openTestStorage } from "./storage.ts";

/** An event that can happen next. */
export interface Step {
  readonly name: string;
  run(): unknown;
}

export interface BrowserOptions {
  readonly kinds?: typeof testKinds;
  /** The number of writes that can fail. */
  readonly failures?: number;
  /** Events that get their own step, instead of following their cause immediately. */
  readonly delays?: readonly ("lock loss" | "write result" | "load result")[];
}

export interface Tab {
  readonly name: string;
  readonly session: Session;
  /** True from the time that the tab learns of a takeover until it requests the lock again. */
  hasLostLock(): boolean;
  isClosed(): boolean;
  /** Unloads the page. A write that already started can still commit. */
  close(): void;
}

interface Write {
  readonly name: string;
  commit(): Promise<void>;
  fail(): void;
}

const never = new Promise<never>(() => {});

/**
 * Opens one design in tabs A and B, with the real session, writer lock, recovery notes, and database. No timer fires
 * and no write commits until the caller runs its step. Call `vi.unstubAllGlobals` afterward.
 */
export async function openTwoTabs({ failures = 0, delays = [], kinds = testKinds }: BrowserOptions) {
  vi.unstubAllGlobals();
  const { storage: database, connection } = openTestStorage(kinds, new IDBFactory(), IDBKeyRange);
  const design = designWith();
  const { id } = expectStored(await database.create(design));
  const pending = new Set<Step>();
  const writeQueues: Write[][] = [];
  const watchers = new Set<() => void>();
  const holders = new Map<string, { readonly tab: string; lose(): void }>();
  const localItems = new Map<string, string>();
  let failuresLeft = failures;
  let runningCount = 0;

  function addStep(name: string, run: () => void): Step {
    const step: Step = { name, run: () => pending.delete(step) && run() };
    pending.add(step);
    return step;
  }
  // The timer that starts background analyses has no effect on saving.
  vi.stubGlobal("setTimeout", (run: () => void, ms?: number) => ms !== editPauseMs && addStep("timer fires", run));
  vi.stubGlobal("clearTimeout", (step: Step) => pending.delete(step));

  function track<Value>(operation: Promise<Value>): Promise<Value> {
    runningCount += 1;
    return operation.finally(() => {
      runningCount -= 1;
    });
  }

  async function settle(): Promise<void> {
    do await new Promise(setImmediate);
    while (runningCount > 0);
  }

  const withNotes = (storage: DesignStorage, readImages: typeof database.loadImages) =>
    withRecoveryNotes(storage, {
      store: {
        getItem: (key) => localItems.get(key) ?? null,
        setItem: (key, value) => void localItems.set(key, value),
        removeItem: (key) => void localItems.delete(key),
      },
      kinds,
      readImages,
      onRecovered: () => {},
      onUnsavedDesigns: () => {},
    });

  function openTab(tab: string): Tab {
    const writes: Write[] = [];
    writeQueues.push(writes);
    let isClosed = false;
    let hasLostLock = false;

    function deliver(event: NonNullable<BrowserOptions["delays"]>[number], run: () => void): void {
      const runIfOpen = () => isClosed || run();
      if (!isClosed && delays.includes(event)) addStep(`${tab} gets ${event}`, runIfOpen);
      else runIfOpen();
    }

    function write<Value>(name: string, start: () => Promise<Result<Value, StorageError>>) {
      if (isClosed) return never;
      return new Promise<Result<Value, StorageError>>((resolve) => {
        writes.push({
          name: `${tab}'s ${name}`,
          fail: () => deliver("write result", () => resolve(fail(storageFullError))),
          async commit() {
            const result = await start();
            deliver("write result", () => resolve(result));
            if (result.ok) for (const watcher of watchers) watcher();
          },
        });
      });
    }

    const storage: DesignStorage = {
      ...database,
      save: (...args) => write("save", () => database.save(...args)),
      saveBeforeUnload: (...args) => write("unload write", () => database.saveBeforeUnload(...args)),
      create: (...args) => write("copy", () => database.create(...args)),
      loadEditingState: (designId) => track(database.loadEditingState(designId)),
      loadSnapshot: (...args) => track(database.loadSnapshot(...args)),
      async load(designId) {
        const loaded = await track(database.load(designId));
        return new Promise((resolve) => deliver("load result", () => resolve(loaded)));
      },
      watch(listener) {
        const watcher = () => void (isClosed || listener([]));
        watchers.add(watcher);
        queueMicrotask(watcher);
        return () => watchers.delete(watcher);
      },
    };

    /** The part of the Web Locks API that the writer lock uses. */
    const request = (name: string, { steal }: LockOptions, granted: (lock: object | null) => unknown) =>
      new Promise((resolve, reject) => {
        if (holders.has(name) && steal !== true) return resolve(granted(null));
        const previous = holders.get(name);
        const lose = () =>
          deliver("lock loss", () => {
            hasLostLock = ![...holders.values()].some((each) => each.tab === tab);
            reject(new DOMException("The lock was stolen.", "AbortError"));
          });
        const holder = { tab, lose };
        holders.set(name, holder);
        hasLostLock = false;
        previous?.lose();
        void Promise.resolve(granted({ name })).then(() => {
          if (holders.get(name) === holder) holders.delete(name);
          resolve(undefined);
        });
      });

    const session = createSession({
      ...baseOptions,
      ...createFakeEngines(),
      designId: id,
      design,
      savedAtMs: 0,
      editing: null,
      storage: withNotes(storage, (designId) => track(database.loadImages(designId))),
      lock: createWriterLock({ request } as unknown as LockManager),
    });
    return {
      name: tab,
      session,
      hasLostLock: () => hasLostLock,
      isClosed: () => isClosed,
      close() {
        session.saveBeforeUnload();
        isClosed = true;
      },
    };
  }

  /** Lists what the browser can do next. Each tab's writes run in the order in which they started. */
  function steps(): readonly Step[] {
    const writeSteps = writeQueues.flatMap((writes): Step[] => {
      const [next] = writes;
      if (next === undefined) return [];
      const commit = { name: `${next.name} runs`, run: () => writes.shift() && track(next.commit()) };
      const failNext = () => {
        failuresLeft -= 1;
        writes.shift()?.fail();
      };
      return failuresLeft > 0 ? [commit, { name: `${next.name} fails`, run: failNext }] : [commit];
    });
    return [...writeSteps, ...pending];
  }

  /** Runs the browser's steps, with no failures, until none is left. */
  async function finish(): Promise<void> {
    await settle();
    for (let [step] = steps(); step !== undefined; [step] = steps()) {
      step.run();
      await settle();
    }
  }

  const tabs = { a: openTab("A"), b: openTab("B") };
  await finish();
  return {
    ...tabs,
    steps,
    settle,
    finish,
    database,
    lockHolderOf: (designId: string) => holders.get(`plimsoll-design:${designId}`)?.tab,
    /** Opens the design in a new page, which applies any recovery notes. */
    reopen: () => withNotes(database, database.loadImages).load(id),
    close: connection.close,
  };
}
