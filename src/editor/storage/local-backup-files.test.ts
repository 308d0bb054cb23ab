import { afterEach, expect, test, vi } from "vitest";
import { openLocalBackupFolder } from "./local-backup-files.ts";

/** Stubs OPFS `getDirectory` with one response per call. The last response repeats. */
function stubGetDirectory(...responses: readonly (() => Promise<unknown>)[]): void {
  let calls = 0;
  const getDirectory = () => responses[Math.min(calls++, responses.length - 1)]?.();
  vi.stubGlobal("navigator", { storage: { getDirectory } });
}

const failing = (name: string) => () => Promise.reject(new DOMException("", name));
const folder = { name: "copies" };
const rootWith = (getDirectoryHandle: () => Promise<unknown>) => () => Promise.resolve({ getDirectoryHandle });

afterEach(() => {
  vi.unstubAllGlobals();
});

test("openLocalBackupFolder returns null on a persistent UnknownError, as in a Safari private window", async () => {
  stubGetDirectory(failing("UnknownError"));
  expect(await openLocalBackupFolder(true)).toBeNull();
});

test("openLocalBackupFolder retries after a transient error", async () => {
  stubGetDirectory(
    failing("UnknownError"),
    rootWith(() => Promise.resolve(folder)),
  );
  expect(await openLocalBackupFolder(true)).toBe(folder);
});

test("openLocalBackupFolder throws if the folder fails to open, but returns null if it's missing or blocked", async () => {
  stubGetDirectory(rootWith(failing("UnknownError")));
  await expect(openLocalBackupFolder(true)).rejects.toMatchObject({ name: "UnknownError" });
  stubGetDirectory(rootWith(failing("NotFoundError")));
  expect(await openLocalBackupFolder(false)).toBeNull();
  stubGetDirectory(failing("SecurityError"));
  expect(await openLocalBackupFolder(true)).toBeNull();
});
