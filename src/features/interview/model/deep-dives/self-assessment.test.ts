import { expect, test } from "vitest";
import { required } from "#src/core/util/required.ts";
import {
  appendComparison,
  appendDeepDive,
  right,
  startWithModelAnswer,
} from "#tests/support/interview/answer-interview.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { transcriptOf } from "../conversation/transcript.ts";
import { readRecording } from "../reading/read-recording.ts";
import { printRecording, type Recording } from "../recording/recording.ts";
import { writeTopicReview } from "../report/topic-review.ts";
import { takeHomeCopy } from "../room/disclosed-question.ts";
import { roundOf } from "../round/interview-round.ts";
import { nextBranch } from "./branches.ts";
import { deepDivesOf } from "./deep-dive-state.ts";
import { formatMissedPoint, listMissedPoints } from "./self-assessment.ts";

const start = appendSteps(await startWithModelAnswer(), { type: "phase", phase: "deepen" });
const dive = required(deepDivesOf(start.question)[0], "topic");
const answered = appendDeepDive(start, right, right);
const dueId = (recording: Recording) => nextBranch(recording, roundOf(recording.events))?.id;

test("the comparison follows the follow-up, and comes once", () => {
  const stages = [appendDeepDive(start, right), answered, appendComparison(answered)];
  expect(stages.map(dueId)).toEqual([`branch ${dive.id}`, `comparison ${dive.id}`, undefined]);
});

test("a missed point is credited to the model answer", () => {
  expect(formatMissedPoint("You addressed popular users.")).toBe("The model answer addressed popular users.");
});

test("a live or take-home candidate gets no comparison", () => {
  const takeHome = appendDeepDive({ ...start, question: takeHomeCopy(start.question) });
  expect([takeHome, appendSteps(answered, { type: "lead", isLed: true })].map(dueId)).toEqual([undefined, undefined]);
});

test("a stored interview that moved past a topic doesn't return to compare it", () => {
  const next = appendComparison(appendDeepDive(answered, right, right));
  expect(dueId(next)).toBeUndefined();
  expect(listMissedPoints(next).map(({ id }) => id)).not.toContain(dive.id);
});

test("a full explanation, a partial one, and silence get different replies", () => {
  const events = answered.events.map((event) =>
    event.type === "answered" && typeof event.value === "string" ? { ...event, value: null } : event,
  );
  const silent = appendComparison({ ...answered, events });
  const attempts = [appendComparison(answered, 0, 1, 2), appendComparison(answered, 1), silent];
  expect(attempts.map((one) => transcriptOf(one).at(-1)?.text)).toEqual([
    expect.stringContaining("you made every point"),
    expect.stringContaining("you made 1 of 3 points"),
    expect.stringContaining("You gave no explanation"),
  ]);
  expect(listMissedPoints(silent)[0]?.points).toEqual(dive.checklist);
});

test("a saved recording keeps the latest tick of each point", () => {
  const ticked = appendComparison(answered, 0, 1);
  const unticked = appendSteps(ticked, { type: "checked", item: `point ${dive.id} 1`, isMet: false });
  const read = readRecording(printRecording(unticked));
  expect(read.ok && listMissedPoints(read.value)[0]?.points).toEqual([dive.checklist[0], dive.checklist[2]]);
});

test("a topic's AI review has its model answer, the ticks, and the candidate's own question, and no other topic", () => {
  const text = "Why would ```virtual nodes``` not help here?";
  const recording = appendSteps(appendComparison(answered, 1), { type: "assumption", text });
  const review = writeTopicReview(appendDeepDive(recording), dive);
  for (const expected of [
    ...dive.answer,
    `[ ] ${dive.checklist[0]}`,
    `[x] ${dive.checklist[1]}`,
    "one follow-up question at a time",
  ])
    expect(review).toContain(expected);
  expect(review.split("````")[1]).toContain(`Candidate: ${text}`);
  expect(review).not.toContain(deepDivesOf(start.question)[1]?.prompt);
});
