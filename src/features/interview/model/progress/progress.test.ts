import { expect, test } from "vitest";
import {
  appendDeepDive,
  appendScope,
  appendSketch,
  right,
  startWithModelAnswer,
  wrong,
} from "#tests/support/interview/answer-interview.ts";
import { analyzeRecording } from "../evaluation/analyze-recording.ts";
import { dimensions, levels } from "../questions/question.ts";
import { questionEntries } from "../questions/question-catalog.ts";
import type { Recording } from "../recording/recording.ts";
import { summarizeInterview } from "../rubric/summarize-interview.ts";
import { findChanges, findWeakness, practiceQuestions, suggestQuestion } from "./progress.ts";

const finish = (recording: Recording) => summarizeInterview(recording, analyzeRecording(recording));
const started = appendScope(await startWithModelAnswer());
const poorDesign = finish(appendDeepDive(appendSketch(started, "poor"), right, right));
const poorAnswer = finish(appendDeepDive(appendSketch(started, "textbook"), right, wrong));

test("reports a better design as improved, and a wrong deep dive as worse", () => {
  const areasOf = (isMet: boolean) => new Set(findChanges(poorDesign, poorAnswer, isMet).map(({ area }) => area));
  expect(areasOf(true)).toEqual(new Set(["solution-design"]));
  expect(areasOf(false)).toEqual(new Set(["technical-depth"]));
});

test.each([true, false])("ignores checks that are unchanged or new (met: %s)", (isMet) => {
  expect(findChanges(poorAnswer, poorAnswer, isMet)).toEqual([]);
  expect(findChanges({ ...poorDesign, items: [] }, poorAnswer, isMet)).toEqual([]);
});

test("the weakness comes from the misses in the next steps", () => {
  expect(findWeakness(poorAnswer)).toEqual({ dimension: "reasons", reason: "Work on trade-offs next." });
  expect(findWeakness(poorDesign)?.dimension).toMatch(/scale|structure|data/);
  expect(findWeakness({ ...poorDesign, nextSteps: [] })).toBeNull();
});

test.each(dimensions)("every level has two questions for %s", (dimension) => {
  expect(questionEntries.map(({ id }) => id)).toEqual(
    expect.arrayContaining([...(practiceQuestions[dimension] ?? [])]),
  );
  for (const level of levels) {
    const first = suggestQuestion({ dimension, reason: "" }, level, []);
    const second = suggestQuestion({ dimension, reason: "" }, level, ["custom", first?.id ?? ""]);
    expect(second?.levels).toContain(level);
    expect(second).not.toBe(first);
  }
});
