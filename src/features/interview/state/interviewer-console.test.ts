import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { callAll } from "#src/core/util/listeners.ts";
import { fail, succeed } from "#src/core/util/result.ts";
import type { EncryptedRoom } from "#src/editor/session/encrypted-room.ts";
import { genericFailure } from "#src/features/interview/model/curveballs/generic-failures.ts";
import { throwCurveballEvents } from "#src/features/interview/model/curveballs/throw-curveball.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { startRecording } from "#tests/support/interview/recording.ts";
import { openInterviewLog } from "./interview-log.ts";
import { startConsole } from "./interviewer-console.ts";
import type { PeerStatus, RoomMembership } from "./ports.ts";
import { hostRoom } from "./room-host.ts";

const recording = await startRecording();

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const openLog = () =>
  openInterviewLog({
    stored: { recording, me: "interviewer", boardId: "board", elapsedMs: 0 },
    isStored: true,
    by: "interviewer",
    clock: { nowMs: () => Date.now() },
    room: { send() {}, listen() {}, close() {} },
    storage: { save: async () => succeed(null) },
  });

test("the console evaluates a failure as soon as it starts", async () => {
  const call = vi.fn(async () => fail("not used in this test"));
  const log = openLog();
  const { send, close } = startConsole(openSession(recording.start).session, log, { call, dispose() {} }, true);
  onTestFinished(close);
  await vi.advanceTimersByTimeAsync(1000);
  const effect = { type: "traffic", amount: 3 } as const;
  const curveball = genericFailure("surge", effect, "Add headroom.", "Traffic triples.");
  send(...throwCurveballEvents({ curveball, effects: [effect], prediction: null }, log.store.getState().round));
  await vi.advanceTimersByTimeAsync(1000);
  const activeCurveball = expect.objectContaining({ curveball });
  expect(call).toHaveBeenCalledWith("look", expect.objectContaining({ activeCurveball }));
});

test("a candidate who is admitted but never connects stops joining", () => {
  const listen = vi.fn((_: (...args: unknown[]) => void) => () => {});
  const subscribe = () => () => {};
  const room = { channel: () => ({ send() {}, listen }), onState: subscribe, onMemberConnected: subscribe };
  const status: Partial<PeerStatus> = {};
  const { cleanups } = hostRoom(room as unknown as EncryptedRoom, openLog(), {
    membership: () => ({ token: "" }) as RoomMembership,
    updateMembership() {},
    report: (change) => Object.assign(status, change),
  });
  onTestFinished(() => callAll(cleanups));
  listen.mock.lastCall?.[0]({ type: "enter", token: "t", name: "Cam" }, { id: "cam", isOwner: false }, false);
  vi.advanceTimersByTime(5000);
  expect(status.isJoining).toBe(true);
  vi.advanceTimersByTime(60_000);
  expect(status.isJoining).toBe(false);
});
