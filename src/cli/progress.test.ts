import { afterEach, expect, test, vi } from "vitest";
import { withProgress } from "./progress.ts";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

const terminal = { stdout: true, stderr: true };

/** Returns what a task of three steps writes to standard error. */
function progressOf(msPerStep: number, isTerminal: typeof terminal): readonly string[] {
  let nowMs = 0;
  const writes: string[] = [];
  vi.spyOn(Date, "now").mockImplementation(() => nowMs);
  vi.stubGlobal("process", {
    ...process,
    stdout: { isTTY: isTerminal.stdout },
    stderr: { isTTY: isTerminal.stderr, write: (text: string) => writes.push(text) },
  });
  function* search() {
    for (let done = 1; done <= 3; done++) {
      nowMs += msPerStep;
      yield { done, total: null };
    }
  }
  withProgress("Tried", search());
  return writes;
}

test("updates one line in a terminal after a second, and then clears it", () => {
  expect(progressOf(600, terminal)).toEqual(["\rTried: 2 so far\u001b[K", "\rTried: 3 so far\u001b[K", "\r\u001b[K"]);
});

test("shows nothing for a quick task", () => {
  expect(progressOf(1, terminal)).toEqual([]);
});

test.each([
  { stdout: false, stderr: true },
  { stdout: true, stderr: false },
  { stdout: false, stderr: false },
])("shows nothing unless both streams are terminals: %o", (isTerminal) => {
  expect(progressOf(60_000, isTerminal)).toEqual([]);
});
