import { expect, test } from "vitest";
import { startWithModelAnswer } from "#tests/support/interview/answer-interview.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { deepDiveQuestion, isApproach, nextBranch } from "../deep-dives/branches.ts";
import { deepDivesOf } from "../deep-dives/deep-dive-state.ts";
import { listSeen } from "../recording/earlier-attempts.ts";
import { readRecording } from "../recording/read-recording.ts";
import { printRecording, type Recording } from "../recording/recording.ts";
import { eventsOf } from "../round/events.ts";
import type { FollowUpQuestion } from "../round/follow-up-question.ts";
import { roundOf } from "../round/interview-round.ts";
import { plannedTopics } from "./script.ts";

const start = await startWithModelAnswer();
const [one, two, three] = deepDivesOf(start.question);

/** Answers the planned topics, always with the first approach. */
function attempt(...earlier: readonly Recording[]): Recording {
  let recording: Recording = { ...start, ...listSeen(earlier) };
  for (const dive of plannedTopics(recording)) {
    let asked: FollowUpQuestion | null = deepDiveQuestion(dive);
    while (asked !== null) {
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
const second = attempt(first);

test("each attempt has the two least seen topics", () => {
  const attempts = [first, second, attempt(first, second)];
  expect(attempts.map(plannedTopics)).toEqual([
    [one, two],
    [three, one],
    [two, three],
  ]);
});

test("a repeated topic gets a new follow-up, even for the same approach", () => {
  expect(textsOf(second)).toHaveLength(4);
  expect(textsOf(second).filter((text) => textsOf(first).includes(text))).toEqual([one?.prompt]);
});

test("a saved attempt keeps its topics, and an older recording has all three", () => {
  expect(readRecording(printRecording(second))).toMatchObject({ value: { seenQuestions: second.seenQuestions } });
  expect(plannedTopics(start)).toEqual([one, two, three]);
});
