import { expect, test } from "vitest";
import type { BackupFileState } from "#src/editor/session/backup-file.ts";
import type { DesignSummary } from "#src/editor/session/ports.ts";
import { type BackupFileRecord, createBackupFile } from "./backup-file.ts";
import type { FileHandle, FolderHandle } from "./backup-folder.ts";

const firstName = "Plimsoll.plimsoll-backup.zip";
const secondName = "Plimsoll 2.plimsoll-backup.zip";

/** Fake folder whose files commit their content on close. */
class MemoryFolder implements FolderHandle {
  readonly kind = "directory";
  readonly name = "Backups";
  /** File contents by name, oldest first. */
  readonly files: Record<string, string>;
  permission: PermissionState = "granted";
  grantsOnRequest = true;
  /** If set, writes fail with this message. */
  writeError: string | null = null;
  writes = 0;

  constructor(files: Record<string, string> = {}) {
    this.files = { ...files };
  }

  async queryPermission(): Promise<PermissionState> {
    return this.permission;
  }

  async requestPermission(): Promise<PermissionState> {
    if (this.grantsOnRequest) this.permission = "granted";
    return this.permission;
  }

  async *values(): AsyncIterable<FileHandle> {
    for (const name of Object.keys(this.files)) yield this.getFileHandle(name);
  }

  async getFileHandle(name: string, options?: { readonly create: boolean }): Promise<FileHandle> {
    if (options?.create) this.files[name] ??= "";
    if (!(name in this.files)) throw new DOMException(name, "NotFoundError");
    const lastModified = Object.keys(this.files).indexOf(name);
    return {
      kind: "file",
      name,
      queryPermission: () => this.queryPermission(),
      requestPermission: () => this.requestPermission(),
      getFile: async () => new File([this.files[name] ?? ""], name, { lastModified }),
      createWritable: async () => this.openForWriting(name),
    };
  }

  openForWriting(name: string) {
    let buffered = "";
    return {
      write: async (file: Blob) => {
        buffered = await file.text();
        if (this.writeError !== null) throw new Error(this.writeError);
      },
      close: async () => {
        this.files[name] = buffered;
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

function browserWith(folder: MemoryFolder) {
  const browser = {
    record: null as BackupFileRecord | null,
    designs: [design("a", 1)] as readonly DesignSummary[],
    otherContentVersion: "",
    continuityId: "first" as string | null,
    hasContent: false,
    warning: null as string | null,
    states: [] as BackupFileState[],
    written: 0,
    pick: async (): Promise<FolderHandle> => folder,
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
      continuityId: async () => browser.continuityId,
      hasContentOf: async () => browser.hasContent,
      async makeBackup() {
        const text = browser.designs.map(({ id, revision }) => `${id}${revision}`).join(" ");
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
  const folder = new MemoryFolder();
  const { browser, open } = browserWith(folder);
  await open().choose();
  browser.otherContentVersion = "one more goal";
  await open().update();
  expect(folder.writes).toBe(2);
});

test("the backup file is written when it's chosen, then only after changes, including after a reload", async () => {
  const folder = new MemoryFolder();
  const { browser, open, state } = browserWith(folder);
  const first = open();
  await first.update();
  expect(state()).toEqual({ state: "none" });
  await first.choose();
  expect(folder.files[firstName]).toBe("a1");
  expect(state()).toEqual({ state: "kept", name: `Backups/${firstName}`, warning: null });
  await first.update();
  expect(folder.writes).toBe(1);
  browser.designs = [design("a", 2), design("b", 1)];
  await open().update();
  expect([folder.files[firstName], folder.writes, browser.written]).toEqual(["a2 b1", 2, 2]);
});

test("canceling the folder picker does nothing, and a picker error is reported", async () => {
  const { browser, open, state } = browserWith(new MemoryFolder());
  browser.pick = () => Promise.reject(new DOMException("closed", "AbortError"));
  await open().choose();
  expect(browser.states).toEqual([]);
  browser.pick = () => Promise.reject(new Error("not allowed here"));
  await open().choose();
  expect(state()).toMatchObject({ state: "failed", message: "not allowed here" });
});

test("nothing is written after permission is revoked until the user grants it again", async () => {
  const folder = new MemoryFolder();
  const { browser, open, state } = browserWith(folder);
  const backupFile = open();
  await backupFile.choose();
  browser.designs = [design("a", 2)];
  folder.permission = "prompt";
  await backupFile.update();
  expect(state()).toEqual({ state: "forbidden", name: `Backups/${firstName}` });
  folder.grantsOnRequest = false;
  await backupFile.resume();
  expect([state()?.state, folder.files[firstName]]).toEqual(["forbidden", "a1"]);
  folder.grantsOnRequest = true;
  await backupFile.resume();
  expect([state()?.state, folder.files[firstName]]).toEqual(["kept", "a2"]);
});

test("a failed write is reported, leaves the file unchanged, and is retried on the next update", async () => {
  const folder = new MemoryFolder();
  const { browser, open, state } = browserWith(folder);
  const backupFile = open();
  await backupFile.choose();
  browser.designs = [design("a", 2)];
  folder.writeError = "the disk is full";
  await backupFile.update();
  expect(state()).toEqual({ state: "failed", name: `Backups/${firstName}`, message: "the disk is full" });
  expect([folder.files[firstName], browser.written]).toEqual(["a1", 1]);
  folder.writeError = null;
  await backupFile.update();
  expect([state()?.state, folder.files[firstName]]).toEqual(["kept", "a2"]);
});

test("an incomplete backup doesn't replace a complete one, and its warning is reported on every update", async () => {
  const folder = new MemoryFolder();
  const { browser, open, state } = browserWith(folder);
  await open().choose();
  browser.warning = 'The backup is too large to include "B".';
  for (const revision of [2, 3, 3]) {
    browser.designs = [design("a", revision)];
    await open().update();
    expect(state()).toMatchObject({ state: "kept", warning: browser.warning });
  }
  expect(folder.files).toEqual({ [firstName]: "a1", [secondName]: "a3" });
});

test("stopping during a write leaves the file unchanged and prevents later writes", async () => {
  const folder = new MemoryFolder();
  const { browser, open, state } = browserWith(folder);
  const backupFile = open();
  await backupFile.choose();
  browser.designs = [design("a", 2)];
  let stopping = Promise.resolve();
  browser.duringBackup = async () => {
    stopping = backupFile.stop();
  };
  await backupFile.update();
  await stopping;
  expect([state(), folder.files[firstName], browser.record]).toEqual([{ state: "none" }, "a1", null]);
  await backupFile.update();
  expect(folder.writes).toBe(1);
});

test("choosing a folder offers its newest backup until it's dismissed, and changes none of its files", async () => {
  const files = { [firstName]: "old", "Mine.plimsoll-backup (1).zip": "newer", "Other.zip": "unrelated" };
  const folder = new MemoryFolder(files);
  const { open, state } = browserWith(folder);
  await open().choose();
  await open().update();
  expect(state()).toMatchObject({ earlierName: "Mine.plimsoll-backup (1).zip" });
  expect(await (await open().openEarlier()).text()).toBe("newer");
  await open().dismissEarlier();
  expect(state()).toEqual({ state: "kept", name: `Backups/${secondName}`, warning: null });
  expect(folder.files).toEqual({ ...files, [secondName]: "a1" });
});

test.each(["after a loss", null])("backups go to a new file if the continuity ID is %s", async (continuityId) => {
  const folder = new MemoryFolder();
  const { browser, open, state } = browserWith(folder);
  await open().choose();
  browser.continuityId = continuityId;
  browser.designs = [];
  await open().update();
  expect(state()).toMatchObject({ state: "kept", earlierName: firstName });
  browser.designs = [design("new", 1)];
  await open().update();
  expect(folder.files).toEqual({ [firstName]: "a1", [secondName]: "new1" });
});

test("a file that something else replaced isn't overwritten", async () => {
  const folder = new MemoryFolder();
  const { open } = browserWith(folder);
  await open().choose();
  folder.files[firstName] = "from another browser";
  await open().update();
  expect(folder.files).toEqual({ [firstName]: "from another browser", [secondName]: "a1" });
});

test("the file isn't replaced if storage loses data while the backup is created", async () => {
  const folder = new MemoryFolder();
  const { browser, open, state } = browserWith(folder);
  await open().choose();
  browser.designs = [design("a", 2)];
  browser.duringBackup = async () => {
    browser.continuityId = "after a loss";
  };
  await open().update();
  expect([state()?.state, folder.files[firstName]]).toEqual(["failed", "a1"]);
});

test("an earlier release's file is replaced only once the browser has its content", async () => {
  const folder = new MemoryFolder({ "All.zip": "previous content" });
  const { browser, open, state } = browserWith(folder);
  browser.record = { handle: await folder.getFileHandle("All.zip") };
  await open().resume();
  expect(state()).toEqual({ state: "held", name: "All.zip" });
  expect(await (await open().openEarlier()).text()).toBe("previous content");
  browser.hasContent = true;
  await open().update();
  browser.hasContent = false;
  browser.designs = [design("a", 2)];
  await open().update();
  expect([state()?.state, folder.files]).toEqual(["kept", { "All.zip": "a2" }]);
});
