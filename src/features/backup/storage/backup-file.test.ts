import { expect, test } from "vitest";
import type { BackupFileState } from "#src/editor/session/backup-file.ts";
import type { DesignSummary } from "#src/editor/session/ports.ts";
import { type BackupFileRecord, createBackupFile, type FileHandle } from "./backup-file.ts";

/** Fake file handle that commits its content on close. */
class MemoryFile implements FileHandle {
  readonly name = "All.zip";
  content = "previous content";
  permission: PermissionState = "granted";
  grantsOnRequest = true;
  /** If set, writes fail with this message. */
  writeError: string | null = null;
  writes = 0;

  async queryPermission(): Promise<PermissionState> {
    return this.permission;
  }

  async requestPermission(): Promise<PermissionState> {
    if (this.grantsOnRequest) this.permission = "granted";
    return this.permission;
  }

  async createWritable() {
    let buffered = "";
    return {
      write: async (file: Blob) => {
        buffered = await file.text();
        if (this.writeError !== null) throw new Error(this.writeError);
      },
      close: async () => {
        this.content = buffered;
        this.writes += 1;
      },
      abort: async () => {},
    };
  }
}

const design = (id: string, revision: number): DesignSummary => ({
  id,
  name: id,
  revision,
  savedAtMs: 0,
  createdAtMs: 0,
  nodeCount: 0,
  edgeCount: 0,
  trashedAtMs: null,
});

function browserWith(file: MemoryFile) {
  const browser = {
    record: null as BackupFileRecord | null,
    designs: [design("a", 1)] as readonly DesignSummary[] | null,
    otherContentVersion: "",
    hasLostDesigns: false,
    warning: null as string | null,
    states: [] as BackupFileState[],
    written: 0,
    pick: async (): Promise<FileHandle> => file,
    /** Hook that runs while the backup is being created. */
    duringBackup: async (): Promise<void> => {},
  };
  const open = () =>
    createBackupFile({
      store: {
        read: async () => browser.record,
        write: async (record) => {
          browser.record = record;
        },
      },
      pick: () => browser.pick(),
      designs: async () => browser.designs,
      otherContentVersion: async () => browser.otherContentVersion,
      hasLostDesigns: () => browser.hasLostDesigns,
      async makeBackup() {
        const text = (browser.designs ?? []).map(({ id, revision }) => `${id}${revision}`).join(" ");
        await browser.duringBackup();
        return { file: new Blob([text]), warning: browser.warning };
      },
      withLock: (work) => work(),
      onState: (state) => browser.states.push(state),
      onWritten: () => {
        browser.written += 1;
      },
    });
  return { browser, open, state: () => browser.states.at(-1) };
}

test("the backup file is rewritten if only a goal or an interview changes", async () => {
  const file = new MemoryFile();
  const { browser, open } = browserWith(file);
  await open().choose();
  browser.otherContentVersion = "one more goal";
  await open().update();
  expect(file.writes).toBe(2);
});

test("the backup file is written when it's chosen, then only after changes, including after a reload", async () => {
  const file = new MemoryFile();
  const { browser, open, state } = browserWith(file);
  const first = open();
  await first.update();
  expect(state()).toEqual({ state: "none" });
  await first.choose();
  expect(file.content).toBe("a1");
  expect(state()).toEqual({ state: "kept", name: "All.zip" });
  await first.update();
  expect(file.writes).toBe(1);
  browser.designs = [design("a", 2), design("b", 1)];
  await open().update();
  expect([file.content, file.writes, browser.written]).toEqual(["a2 b1", 2, 2]);
});

test("canceling the file picker does nothing, and a picker error is reported", async () => {
  const { browser, open, state } = browserWith(new MemoryFile());
  browser.pick = () => Promise.reject(new DOMException("closed", "AbortError"));
  await open().choose();
  expect(browser.states).toEqual([]);
  browser.pick = () => Promise.reject(new Error("not allowed here"));
  await open().choose();
  expect(state()).toMatchObject({ state: "failed", message: "not allowed here" });
});

test("nothing is written after permission is revoked until the user grants it again", async () => {
  const file = new MemoryFile();
  const { browser, open, state } = browserWith(file);
  const backupFile = open();
  await backupFile.choose();
  browser.designs = [design("a", 2)];
  file.permission = "prompt";
  await backupFile.update();
  expect(state()).toEqual({ state: "forbidden", name: "All.zip" });
  file.grantsOnRequest = false;
  await backupFile.resume();
  expect([state()?.state, file.content]).toEqual(["forbidden", "a1"]);
  file.grantsOnRequest = true;
  await backupFile.resume();
  expect([state()?.state, file.content]).toEqual(["kept", "a2"]);
});

test("a failed write is reported, leaves the file unchanged, and is retried on the next update", async () => {
  const file = new MemoryFile();
  const { browser, open, state } = browserWith(file);
  const backupFile = open();
  await backupFile.choose();
  browser.designs = [design("a", 2)];
  file.writeError = "the disk is full";
  await backupFile.update();
  expect(state()).toEqual({ state: "failed", name: "All.zip", message: "the disk is full" });
  expect([file.content, browser.written]).toEqual(["a1", 1]);
  file.writeError = null;
  await backupFile.update();
  expect([state()?.state, file.content]).toEqual(["kept", "a2"]);
});

test("an incomplete backup is still written, and its warning is reported on every update", async () => {
  const file = new MemoryFile();
  const { browser, open, state } = browserWith(file);
  browser.warning = 'The backup is too large to include "B"';
  const backupFile = open();
  await backupFile.choose();
  await backupFile.update();
  expect(state()).toMatchObject({ state: "failed", message: browser.warning });
  expect([file.content, file.writes]).toEqual(["a1", 2]);
});

test("stopping during a write leaves the file unchanged and prevents later writes", async () => {
  const file = new MemoryFile();
  const { browser, open, state } = browserWith(file);
  const backupFile = open();
  await backupFile.choose();
  browser.designs = [design("a", 2)];
  let stopping = Promise.resolve();
  browser.duringBackup = async () => {
    stopping = backupFile.stop();
  };
  await backupFile.update();
  await stopping;
  expect([state(), file.content, browser.record]).toEqual([{ state: "none" }, "a1", null]);
  await backupFile.update();
  expect(file.writes).toBe(1);
});

test("the backup file isn't overwritten after the browser loses designs, until the user resumes", async () => {
  const file = new MemoryFile();
  const { browser, open, state } = browserWith(file);
  await open().choose();
  browser.designs = [];
  await open().update();
  expect(file.content).toBe("a1");
  browser.designs = [design("new", 1)];
  browser.hasLostDesigns = true;
  await open().update();
  browser.hasLostDesigns = false;
  await open().update();
  expect([state()?.state, file.content]).toEqual(["held", "a1"]);
  await open().resume();
  expect([state()?.state, file.content]).toEqual(["kept", "new1"]);
});
