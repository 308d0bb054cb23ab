import { expect, test } from "vitest";
import { succeed } from "#src/core/util/result.ts";
import { predictionId } from "#src/features/interview/model/curveballs/throw-curveball.ts";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import type { FollowUpQuestion } from "#src/features/interview/model/round/follow-up-question.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { startCandidateSession } from "./candidate-session.ts";
import { openInterviewLog } from "./interview-log.ts";
import { nextHint } from "./next-hint.ts";

const recording = await startCurrentRecording("url-shortener");

const prediction: FollowUpQuestion = {
  id: predictionId("cache-down"),
  dimension: "failure",
  text: "What happens to “Redirect”?",
  answer: { type: "choice", options: ["It works", "It fails"], right: [0] },
  weight: 1,
  worked: "",
  about: [],
  shows: [],
  supposed: [],
};

test("a hint on a prediction is counted, and given only once", async () => {
  const log = openInterviewLog({
    stored: { recording, me: candidate, boardId: "board", elapsedMs: 0 },
    isStored: true,
    by: candidate,
    clock: { nowMs: () => 0 },
    room: { send() {}, listen() {}, close() {} },
    storage: { save: async () => succeed(null) },
  });
  const { session } = openSession(recording.start);
  const practice = startCandidateSession(session, log, { call: () => new Promise(() => {}), dispose() {} });
  log.add({ type: "asked", asked: prediction });
  const hint = await nextHint(recording.start, practice);
  if (typeof hint === "string") expect.unreachable(hint);
  log.add(hint);
  expect(log.store.getState().round.hints).toMatchObject([{ level: 1 }]);
  expect(await nextHint(recording.start, practice)).toBe("I have no more hints for this question.");
  practice.close();
});
