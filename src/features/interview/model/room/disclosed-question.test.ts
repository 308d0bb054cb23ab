import { expect, test } from "vitest";
import { appendSteps, startRecording } from "#tests/support/interview/recording.ts";
import { deepDiveQuestion } from "../deep-dives/branches.ts";
import { loadModelAnswer } from "../questions/load-model-answer.ts";
import { openSketch, promptQuestion } from "../questions/prompt-question.ts";
import type { Question } from "../questions/question.ts";
import type { InterviewEventData } from "../round/events.ts";
import { roundOf } from "../round/interview-round.ts";
import { disclosedQuestion, takeHomeCopy } from "./disclosed-question.ts";
import { readMessage } from "./messages.ts";

const chat = await startRecording("chat");
const answer = (await loadModelAnswer("chat")) ?? expect.fail("The model answer is missing");
const question = { ...chat.question, answer };

/** Returns the question as a remote candidate receives it. */
function receivedAfter(...events: readonly InterviewEventData[]): Question {
  const recording = appendSteps({ ...chat, question }, ...events);
  const disclosed = { question: disclosedQuestion(recording, roundOf(recording.events)), isWhole: false };
  const message = readMessage({ type: "news", nowMs: 0, events: [], told: disclosed });
  return (message.type === "news" && message.told?.question) || expect.fail("The message is unreadable");
}

const secrets = [
  ...["followUp", "flaw", "outcome", "repair", "key", "fields", "store"].map((key) => `"${key}":`),
  ...answer.deepDives
    .flatMap((dive) => [...dive.answer, ...Object.values(dive.hints)])
    .map((text) => JSON.stringify(text)),
];
const secretsIn = (copy: Question): readonly string[] => secrets.filter((text) => JSON.stringify(copy).includes(text));

test("a remote candidate's question has no answer key at any point of the interview", () => {
  const events: readonly InterviewEventData[] = [
    { type: "phase", phase: "draw" },
    { type: "phase", phase: "deepen" },
    ...answer.deepDives.map((dive) => ({ type: "asked", asked: deepDiveQuestion(dive) }) as const),
    ...question.curveBalls.map((ball) => ({ type: "curve-ball", ball, effects: [] }) as const),
    { type: "end" },
  ];
  expect(secretsIn(question)).toEqual(secrets);
  for (let count = 0; count <= events.length; count++)
    expect(secretsIn(receivedAfter(...events.slice(0, count)))).toEqual([]);
});

test("a take-home copy has the deep dive prompts, but no answer key", () => {
  const copy = takeHomeCopy(question);
  expect(copy.answer?.deepDives).toMatchObject(answer.deepDives.map(({ prompt }) => ({ prompt })));
  expect(secretsIn(copy)).toEqual([]);
});

test("a remote candidate receives the roles and entities only from the Design phase on", () => {
  expect(receivedAfter().roles).toBeUndefined();
  expect(receivedAfter().entities).toBeUndefined();
  expect(receivedAfter({ type: "phase", phase: "draw" }).entities?.[0]?.name).toBe("Message");
  expect(receivedAfter({ type: "phase", phase: "draw" }).roles).toEqual(question.roles);
});

test("an interview that ends during Scope discloses the roles, rates, and SLOs that the review needs", () => {
  expect(receivedAfter().board).not.toEqual(question.board);
  expect(receivedAfter({ type: "end" })).toMatchObject({ roles: question.roles, board: question.board, expects: [] });
});

test("a remote candidate's diagram for a custom prompt is a sketch from the start", () => {
  const custom = { ...chat, question: { ...promptQuestion("Lockers", "Design parcel lockers."), ...openSketch } };
  expect(disclosedQuestion(custom, roundOf([])).roles).toEqual([]);
});
