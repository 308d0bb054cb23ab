import { expect, test } from "vitest";
import {
  appendComparison,
  appendDeepDive,
  appendFailure,
  right,
  startWithModelAnswer,
} from "#tests/support/interview/answer-interview.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { deepDiveQuestion, isApproach, isComparison, nextBranch, proseQuestion } from "../deep-dives/branches.ts";
import { deepDivesOf } from "../deep-dives/deep-dive-state.ts";
import { readRecording } from "../reading/read-recording.ts";
import { listSeen } from "../recording/earlier-attempts.ts";
import { printRecording, type Recording } from "../recording/recording.ts";
import { eventsOf } from "../round/events.ts";
import type { FollowUpQuestion } from "../round/follow-up-question.ts";
import { roundOf } from "../round/interview-round.ts";
import { countDueFailures, planAttempt, plannedTopics, remainingPrompts } from "./script.ts";

const start = await startWithModelAnswer();
const [one, two, three] = deepDivesOf(start.question);

const planned: Recording = { ...start, ...planAttempt([]) };
const promptsOf = (recording: Recording) => remainingPrompts(recording, roundOf(recording.events));

/** Answers the planned topics, always with the first approach. */
function attempt(...earlier: readonly Recording[]): Recording {
  let recording: Recording = { ...start, ...planAttempt(earlier) };
  for (const dive of plannedTopics(recording)) {
    let asked: FollowUpQuestion | null = deepDiveQuestion(dive);
    while (asked !== null && !isComparison(asked)) {
      const value = asked.answer.type === "choice" ? [0] : "With a counter.";
      recording = appendSteps(recording, { type: "asked", asked }, { type: "answered", asked: asked.id, value });
      asked = nextBranch(recording, roundOf(recording.events));
    }
  }
  return recording;
}

const textsOf = ({ events }: Recording): readonly string[] =>
  eventsOf(events, "asked").flatMap(({ asked }) => (isApproach(asked) ? [] : asked.text));

const first = attempt();

test("a new attempt asks three topics, with two failures between them", () => {
  expect(promptsOf(planned)).toEqual(["topic", "failure", "topic", "failure", "topic"]);
  expect(promptsOf(appendFailure(appendFailure(first, right), right))).toEqual([]);
});

test("a failure stops being due if the script reaches its last topic without it", () => {
  const oneFailure = appendFailure(appendDeepDive(planned), right);
  const finished = appendDeepDive(appendDeepDive(oneFailure));
  const led = appendSteps(finished, { type: "lead", isLed: true });
  expect([oneFailure, finished, led, start].map(countDueFailures)).toEqual([2, 1, 2, 3]);
});

test("a plan of two topics and three failures starts with the least seen topics", () => {
  const stored = { ...start, plan: { ...start.plan, topics: 2 }, ...listSeen([appendDeepDive(start)]) };
  expect(plannedTopics(stored)).toEqual([two, three]);
  expect(promptsOf(stored)).toEqual(["topic", "failure", "topic", "failure", "failure"]);
  expect(plannedTopics(start)).toEqual([one, two, three]);
});

test("a repeated topic gets a new follow-up, even for the same approach", () => {
  const repeated = textsOf(attempt(first)).filter((text) => textsOf(first).includes(text));
  expect(repeated).toEqual([one?.prompt, two?.prompt, three?.prompt]);
});

test("a topic with missed points comes first, until a later attempt makes them", () => {
  const explain = (recording: Recording, ...ticked: readonly number[]): Recording =>
    appendComparison(appendDeepDive(recording, right, right), ...ticked);
  const missed = explain(explain(planned, 0, 1, 2), 0);
  const made = explain(explain(planned, 0, 1, 2), 0, 1, 2);
  const orderAfter = (...earlier: readonly Recording[]) => plannedTopics({ ...start, ...planAttempt(earlier) });
  expect(orderAfter(missed)).toEqual([two, three, one]);
  expect(orderAfter(planned, missed)).toEqual([two, three, one]);
  expect(orderAfter(made, missed)).toEqual([three, one, two]);
});

test("a question about a key idea doesn't replace the opening gap or a prose question", () => {
  const { answer: _, ...question } = planned.question;
  const opened = appendSteps({ ...planned, question }, { type: "phase", phase: "deepen" });
  const recording = appendSteps(opened, { type: "asked", asked: proseQuestion("idea cache", "What's cached?") });
  expect(promptsOf(recording)).toEqual(["gap", "question", "failure", "question", "failure", "question"]);
});

test("a saved attempt keeps its plan", () => {
  const second = attempt(first);
  const { plan, seenQuestions } = second;
  expect(readRecording(printRecording(second))).toMatchObject({ value: { plan, seenQuestions } });
});
