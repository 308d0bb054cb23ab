import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { designWith, openSession } from "#tests/support/editor/session.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function reopen(isLockedElsewhere: boolean) {
  const unsaved = { message: "Storage is full.", editing: null, claim: vi.fn() };
  const lock = { held: isLockedElsewhere, lose: () => {} };
  return { ...openSession(designWith("a"), lock, null, undefined, unsaved), unsaved };
}

test("reopened edits show as unsaved until a retry succeeds, without another edit", async () => {
  const { state, storage, unsaved } = reopen(false);
  storage.writeError = { code: "quota", message: unsaved.message };
  expect(state().saveState).toEqual({ state: "failed", message: unsaved.message });
  expect(unsaved.claim).toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(500);
  expect(state().saveState.state).toBe("failed");
  storage.writeError = null;
  await vi.advanceTimersByTimeAsync(1000);
  expect([state().saveState.state, storage.stored?.revision]).toEqual(["saved", 2]);
});

test("a read-only tab with reopened edits follows the tab that saves them", async () => {
  const { state, storage } = reopen(true);
  await vi.advanceTimersByTimeAsync(0);
  storage.stored = { design: designWith("a", "b"), revision: 2 };
  storage.listener([]);
  await vi.advanceTimersByTimeAsync(0);
  expect([state().design.nodes.size, storage.saves]).toEqual([2, []]);
});
