import { expect, test } from "vitest";
import { required } from "#src/core/util/required.ts";
import { appendDeepDive, right, startWithModelAnswer } from "#tests/support/interview/answer-interview.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { transcriptOf } from "../conversation/transcript.ts";
import { nextBranch, proseQuestion } from "../deep-dives/branches.ts";
import { assessAnswer } from "../follow-ups/assess-follow-ups.ts";
import type { Recording } from "../recording/recording.ts";
import { buildTimelineEntries } from "../report/timeline-entries.ts";
import { roundOf } from "../round/interview-round.ts";
import { isAnswerKey, splitAnswerKey } from "./answer-key.ts";

const before = appendDeepDive(await startWithModelAnswer(), right);
const question = required(nextBranch(before, roundOf(before.events)), "follow-up");
const value = question.answer.type === "choice" ? question.answer.right : null;
const full = appendSteps(before, ...splitAnswerKey({ type: "asked", asked: question }), {
  type: "answered",
  asked: question.id,
  value,
});
const withheld = { ...full, events: full.events.filter((event) => !isAnswerKey(event)) };

function resultOf(recording: Recording): boolean | null {
  return assessAnswer(recording, required(roundOf(recording.events).questions.get(question.id), "question")).isMet;
}

test("an answer is graded only once its key arrives", () => {
  expect([withheld, full].map(resultOf)).toEqual([null, true]);
  for (const text of [question.idea, ...(question.feedback ?? [])]) {
    expect(JSON.stringify(full.events)).toContain(text);
    expect(JSON.stringify(withheld.events)).not.toContain(text);
  }
});

test("the conversation shows a split question once", () => {
  expect(transcriptOf(full).filter(({ text }) => text === question.text)).toHaveLength(1);
});

test("a question without an answer key stays one event", () => {
  const event = { type: "asked", asked: proseQuestion("typed", "Why?") } as const;
  expect(splitAnswerKey(event)).toEqual([event]);
});

test("a failure's repair and expected outcome arrive only with its key", () => {
  const curveball = required(before.question.curveBalls[0], "failure");
  const idea = required(curveball.repair, "repair").idea;
  const thrown = appendSteps(before, ...splitAnswerKey({ type: "curve-ball", ball: curveball, effects: [] }));
  const sent = thrown.events.filter((event) => !isAnswerKey(event));
  expect(JSON.stringify(sent)).not.toContain(idea);
  expect(JSON.stringify(sent)).not.toContain('"outcome"');
  expect(roundOf(sent).curveballs.get(curveball.id)?.curveball.journey).toBe(curveball.journey);
  expect(roundOf(thrown.events).curveballs.get(curveball.id)).toMatchObject({ curveball, endedAtMs: null });
  for (const lines of [transcriptOf(thrown), buildTimelineEntries(thrown)])
    expect(lines.filter(({ text }) => text === curveball.says)).toHaveLength(1);
});
