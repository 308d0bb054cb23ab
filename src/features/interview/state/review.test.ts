import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { fail, succeed } from "#src/core/util/result.ts";
import { minuteMs } from "#src/core/util/time-units.ts";
import { type EvaluationRequest, evaluateDesign } from "#src/features/interview/model/evaluation/evaluate-design.ts";
import { feedbackEvent } from "#src/features/interview/model/recording/feedback.ts";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { completeInterview } from "#tests/support/interview/interview.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { openInterviewLog } from "./interview-log.ts";
import type { InterviewEngine } from "./ports.ts";
import { startReview } from "./review.ts";

const complete = await completeInterview();

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function openReview(recording = complete, call: InterviewEngine["call"] = async () => fail("not used in this test")) {
  const { session, state } = openSession(lastDesign(recording));
  const log = openInterviewLog({
    stored: { recording, me: candidate, boardId: "board", elapsedMs: 0 },
    isStored: true,
    by: candidate,
    isReview: true,
    clock: { nowMs: () => Date.now() },
    room: { send() {}, listen() {}, close() {} },
    storage: { save: async () => succeed(null) },
  });
  const review = startReview(session, log, { call, dispose() {} });
  return { review, log, sessionState: state, reviewState: review.store.getState };
}

test("review playback starts at the beginning, skips idle time after five seconds, and stops at the end", () => {
  const { review, sessionState, reviewState } = openReview();
  review.store.setState({ speed: 1 });
  review.playOrPause();
  vi.advanceTimersByTime(5000);
  expect([reviewState().atMs, sessionState().design.nodes.size]).toEqual([5000, 1]);
  vi.advanceTimersByTime(100);
  expect(reviewState().atMs).toBe(minuteMs);
  vi.advanceTimersByTime(5 * minuteMs);
  expect(reviewState()).toMatchObject({ atMs: reviewState().endMs, isPlaying: false });
  expect([...sessionState().design.nodes]).toEqual([...lastDesign(complete).nodes]);
});

test("review applies a curveball's effects only while it was active", () => {
  const { review, sessionState } = openReview();
  review.step(-1, "curve ball");
  expect(sessionState().whatIfEffects).toEqual([{ type: "traffic", amount: 10 }]);
  review.step(1);
  expect(sessionState().whatIfEffects).toEqual([]);
});

test("the replay computes its metrics from the evaluated version of each snapshot", async () => {
  const question = { ...complete.question, roles: [] };
  const { review, sessionState } = openReview({ ...complete, question }, async (name, request) =>
    name === "look" ? succeed(evaluateDesign(request as EvaluationRequest) as never) : fail("not used in this test"),
  );
  await vi.advanceTimersByTimeAsync(1000);
  expect(sessionState().sizedDesign?.nodes.size).toBe(lastDesign(complete).nodes.size);
  review.goTo(0);
  await vi.advanceTimersByTimeAsync(1000);
  expect(sessionState().sizedDesign?.nodes.size ?? 1).toBe(1);
});

test("reviewing an unfinished interview doesn't advance its clock", () => {
  const { log } = openReview({ ...complete, events: complete.events.slice(0, 1) });
  vi.advanceTimersByTime(10 * minuteMs);
  expect(log.store.getState().nowMs).toBe(minuteMs);
});

test("a candidate in a second window sees no level until the interviewer shares scores or feedback", () => {
  const led = appendSteps({ ...complete, events: complete.events.slice(0, 1) }, { type: "lead", isLed: true });
  const score = {
    type: "note",
    id: "score-data",
    text: "Data: 3 of 4.",
    at: [],
    isScore: true,
    by: "interviewer",
    seq: 99,
    atMs: 0,
  } as const;
  const scored = [true, false].map((isPrivate) => ({ ...led, events: [...led.events, { ...score, isPrivate }] }));
  const feedback = { ...feedbackEvent("Good work."), by: "interviewer", seq: 99, atMs: 0 };
  const shared = { ...led, events: [...led.events, feedback] };
  expect(openReview(shared).reviewState().hidesRatings).toBe(false);
  expect([complete, led, ...scored].map((one) => openReview(one).reviewState().hidesRatings)).toEqual([
    false,
    true,
    true,
    false,
  ]);
});
