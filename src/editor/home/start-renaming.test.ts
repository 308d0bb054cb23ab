import { expect, test } from "vitest";
import type { DesignStorage, DesignSummary } from "#src/editor/session/ports.ts";
import { startRenaming } from "./start-renaming.ts";

const summary = (name: string, revision: number): DesignSummary => ({
  id: "one",
  name,
  revision,
  savedAtMs: 0,
  createdAtMs: 0,
  nodeCount: 0,
  edgeCount: 0,
  trashedAtMs: null,
});

/** Fakes slow storage. Calls fail from call number `failsAtCall` on. */
function slowStorage(failsAtCall = Number.POSITIVE_INFINITY) {
  const calls: (readonly [string, number | undefined])[] = [];
  const rename: DesignStorage["rename"] = async (_, name, since) => {
    calls.push([name, since]);
    await new Promise((resolve) => setTimeout(resolve, 5));
    if (calls.length >= failsAtCall) return { ok: false, problem: { code: "quota", message: "full" } };
    return { ok: true, value: summary(name, 7 + calls.length) };
  };
  return { calls, storage: { rename } };
}

function fakeLock(isFree: boolean) {
  const state = { released: 0 };
  const release = () => {
    state.released += 1;
  };
  const lease = { release, lost: new Promise<void>(() => {}) };
  return { state, lock: { acquire: async () => (isFree ? lease : null) } };
}

test("startRenaming passes the last revision to each write and batches keystrokes typed during a write", async () => {
  const { calls, storage } = slowStorage();
  const { state, lock } = fakeLock(true);
  const renaming = startRenaming("one", storage, lock, () => expect.fail("The rename was rejected"));
  renaming.write("L");
  await new Promise((resolve) => setTimeout(resolve, 2));
  for (const name of ["Li", "Lin", "Link"]) renaming.write(name);
  expect(state.released).toBe(0);
  await renaming.end();
  expect(calls).toEqual([
    ["L", undefined],
    ["Link", 8],
  ]);
  expect(state.released).toBe(1);
});

test("startRenaming reports a storage error or a held lock only once", async () => {
  for (const [isFree, expected] of [
    [true, ["full"]],
    [false, [undefined]],
  ] as const) {
    const errors: (string | undefined)[] = [];
    const { storage } = slowStorage(1);
    const renaming = startRenaming("one", storage, fakeLock(isFree).lock, (problem) => errors.push(problem?.message));
    renaming.write("A");
    await new Promise((resolve) => setTimeout(resolve, 10));
    renaming.write("AB");
    await renaming.end();
    expect(errors).toEqual(expected);
  }
});
