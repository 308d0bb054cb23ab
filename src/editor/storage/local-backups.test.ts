import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { createDesignRecord } from "./design-records.ts";
import type { LocalBackupRequest } from "./local-backup-messages.ts";
import { createLocalBackups, type LocalBackupFiles, type LocalBackupWorker } from "./local-backups.ts";

class FakeWorker implements LocalBackupWorker {
  readonly requests: LocalBackupRequest[] = [];
  isTerminated = false;
  onmessage: ((event: MessageEvent) => void) | null = null;
  onerror: ((event: ErrorEvent) => void) | null = null;
  postMessage(request: LocalBackupRequest): void {
    this.requests.push(request);
  }
  terminate(): void {
    this.isTerminated = true;
  }
  respond(outcome: string): void {
    this.onmessage?.({ data: { number: this.requests.at(-1)?.number, outcome } } as MessageEvent);
  }
  crash(): void {
    this.onerror?.({ message: "out of memory" } as ErrorEvent);
  }
}

const forbidden = () => Promise.reject(new Error("forbidden"));

function open(files: LocalBackupFiles = { find: forbidden, ids: forbidden, removeTombstone: forbidden }) {
  const workers: FakeWorker[] = [];
  const backups = createLocalBackups({
    startWorker: () => {
      const worker = new FakeWorker();
      workers.push(worker);
      return worker;
    },
    files,
  });
  return { workers, backups };
}

/** Tracks whether a promise has settled. */
function trackSettled(work: Promise<unknown>): { settled: boolean } {
  const state = { settled: false };
  void work.finally(() => {
    state.settled = true;
  });
  return state;
}

const record = (revision: number) => createDesignRecord("design-1", emptyDesign("One"), revision, 2, 1, null);

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

test("a save waits up to one second for its local backup", async () => {
  const { workers, backups } = open();
  const first = trackSettled(backups.save(record(1), null));
  await vi.advanceTimersByTimeAsync(500);
  expect(first.settled).toBe(false);
  workers[0]?.respond("written");
  await vi.advanceTimersByTimeAsync(0);
  expect(first.settled).toBe(true);

  const second = trackSettled(backups.save(record(2), null));
  await vi.advanceTimersByTimeAsync(1000);
  expect(second.settled).toBe(true);
  expect(workers.length).toBe(1);
});

test("a failed backup is retried with only the design's latest revision", async () => {
  const { workers, backups } = open();
  void backups.save(record(1), null);
  workers[0]?.respond("failed");
  await vi.advanceTimersByTimeAsync(0);
  void backups.save(record(2), null);
  workers[0]?.respond("failed");
  await vi.advanceTimersByTimeAsync(5000);
  expect(workers[0]?.requests.map(({ copy }) => copy.revision)).toEqual([1, 2, 2]);
  workers[0]?.respond("written");
  await vi.advanceTimersByTimeAsync(600_000);
  expect(workers[0]?.requests.length).toBe(3);
});

test("a hung or crashed worker is restarted, up to three attempts in a row", async () => {
  const { workers, backups } = open();
  const stuck = trackSettled(backups.save(record(1), null));
  await vi.advanceTimersByTimeAsync(10_000);
  expect(stuck.settled).toBe(true);
  expect(workers[0]?.isTerminated).toBe(true);
  await vi.advanceTimersByTimeAsync(5000);
  workers[1]?.crash();
  await vi.advanceTimersByTimeAsync(10_000);
  workers[2]?.crash();
  await vi.advanceTimersByTimeAsync(600_000);
  await backups.save(record(2), null);
  expect(workers.length).toBe(3);
  expect(await backups.writeTombstone("design-1", 2)).toBe(false);
});

test("if the browser has no backup storage, it's probed once and no operation is blocked", async () => {
  const { workers, backups } = open();
  const saving = backups.save(record(1), null);
  workers[0]?.respond("absent");
  await saving;
  await backups.save(record(2), null);
  expect(workers[0]?.requests.length).toBe(1);
  expect(await backups.writeTombstone("design-1", 2)).toBe(true);
  expect(await backups.find("design-1")).toBeNull();
  expect(await backups.ids()).toEqual([]);
});

test("writeTombstone succeeds only after the write is confirmed, and cancels pending backups", async () => {
  const { workers, backups } = open();
  void backups.save(record(1), null);
  workers[0]?.respond("failed");
  await vi.advanceTimersByTimeAsync(0);
  const deletion = backups.writeTombstone("design-1", 1);
  expect(workers[0]?.requests.at(-1)?.copy).toMatchObject({ id: "design-1", revision: 1, text: null });
  workers[0]?.respond("failed");
  expect(await deletion).toBe(false);
  const again = backups.writeTombstone("design-1", 1);
  workers[0]?.respond("written");
  expect(await again).toBe(true);
  await vi.advanceTimersByTimeAsync(600_000);
  expect(workers[0]?.requests.map(({ copy }) => copy.text === null)).toEqual([false, true, true]);
});

test("unresponsive files time out only once, and a read starts the worker for later saves", async () => {
  const { workers, backups } = open({
    find: () => new Promise(() => {}),
    ids: () => new Promise(() => {}),
    removeTombstone: forbidden,
  });
  const read = backups.ids();
  expect(workers.length).toBe(1);
  await vi.advanceTimersByTimeAsync(5000);
  expect(await read).toEqual([]);
  expect(await backups.find("design-1")).toBeNull();
});

test("saves succeed without backups if the worker can't start", async () => {
  const backups = createLocalBackups({
    startWorker: () => {
      throw new Error("refused");
    },
    files: { find: forbidden, ids: forbidden, removeTombstone: forbidden },
  });
  await backups.save(record(1), null);
  expect(await backups.ids()).toEqual([]);
  expect(await backups.writeTombstone("design-1", 1)).toBe(true);
});

test("malformed worker responses are ignored", async () => {
  const { workers, backups } = open();
  const saving = trackSettled(backups.save(record(1), null));
  for (const data of [
    null,
    "written",
    { number: 1 },
    { number: 1, outcome: "done" },
    { number: 9, outcome: "written" },
  ]) {
    workers[0]?.onmessage?.({ data } as MessageEvent);
  }
  await vi.advanceTimersByTimeAsync(0);
  expect(saving.settled).toBe(false);
});
