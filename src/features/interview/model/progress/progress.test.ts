import { expect, test } from "vitest";
import {
  appendComparison,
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
import { conceptsOf, conceptTitles } from "./concepts.ts";
import { findChanges, practiceQuestions, suggestQuestion, toResult } from "./progress.ts";

const finish = (recording: Recording) => summarizeInterview(recording, analyzeRecording(recording));
const started = appendScope(await startWithModelAnswer());
const poorDesign = finish(appendDeepDive(appendSketch(started, "poor"), right, right));
const poorAnswer = finish(appendDeepDive(appendSketch(started, "textbook"), right, wrong));

test("reports a better design as improved, and a wrong deep dive as worse", () => {
  const kindsOf = (isMet: boolean) => new Set(findChanges(poorDesign, poorAnswer, isMet).map(({ kind }) => kind));
  expect(kindsOf(true)).toEqual(new Set(["condition"]));
  expect(kindsOf(false)).toEqual(new Set(["step"]));
});

test.each([true, false])("ignores checks that are unchanged or new (met: %s)", (isMet) => {
  expect(findChanges(poorAnswer, poorAnswer, isMet)).toEqual([]);
  expect(findChanges({ ...poorDesign, items: [] }, poorAnswer, isMet)).toEqual([]);
});

test("the weakness names the deep dive or the dimension that the candidate missed", () => {
  expect(toResult(poorAnswer, started.question).weakness).toEqual({
    dimension: "reasons",
    concept: "algorithms",
    reason: "You missed “Short code design” in URL shortener.",
  });
  expect(toResult(poorDesign, started.question).weakness).toMatchObject({
    dimension: expect.stringMatching(/scale|structure|data/),
    reason: expect.stringMatching(/^You missed “.+” and \d+.related checks? in URL shortener\.$/),
  });
  expect(toResult({ ...poorDesign, nextSteps: [] }, started.question).weakness).toBeNull();
});

test("missed points lead to the same question, unless it's a custom one", () => {
  const summary = finish(appendComparison(appendDeepDive(started, right, right), 0));
  const { weakness } = toResult(summary, started.question);
  expect(suggestQuestion(weakness, "mid", ["url-shortener"])).toMatchObject({
    entry: { id: "url-shortener" },
    reason: "By your own check, you missed 2 points in URL shortener. Explain “Short code design” again.",
  });
  expect(toResult(summary, { ...started.question, id: "custom" }).weakness?.questionId).toBeUndefined();
});

test("a missed check that names a concept leads to a question on that concept", () => {
  const items = poorDesign.items.filter(({ title }) => title === "Most redirects are served from a cache");
  const nextSteps = [
    { change: "", why: "", where: "", at: [], items: items.map((item) => ({ ...item, isMet: false })) },
  ];
  const { weakness } = toResult({ ...poorDesign, nextSteps }, started.question);
  expect(weakness?.concept).toBe("caching");
  expect(suggestQuestion(weakness, "mid", ["url-shortener"])?.entry.id).toBe("autocomplete");
});

test("an unhandled failure is the design's miss, and the suggestion names the topic", () => {
  const failure = { title: "Traffic triples.", dimension: "scale", isMet: false, isUnhandled: true } as const;
  const items = poorDesign.items.slice(0, 1).map((item) => ({ ...item, ...failure }));
  const nextSteps = [{ change: "", why: "", where: "", at: [], items }];
  const { weakness } = toResult({ ...poorDesign, nextSteps }, started.question);
  expect(suggestQuestion(weakness, "mid", [])?.reason).toBe(
    "Your design didn't handle “Traffic triples” in URL shortener. This question practices the same topic: Scaling.",
  );
});

test.each(dimensions)("every level has two questions for %s", (dimension) => {
  expect(questionEntries.map(({ id }) => id)).toEqual(
    expect.arrayContaining([...(practiceQuestions[dimension] ?? [])]),
  );
  for (const level of levels) {
    const first = suggestQuestion({ dimension, reason: "" }, level, [])?.entry;
    const second = suggestQuestion({ dimension, reason: "" }, level, ["custom", first?.id ?? ""])?.entry;
    expect(second?.levels).toContain(level);
    expect(second).not.toBe(first);
  }
});

test.each(Object.keys(conceptTitles))("a miss on %s leads to another question on it, at every level", (concept) => {
  const missed = questionEntries.find((entry) => conceptsOf(entry).includes(concept));
  for (const level of levels) {
    const next = suggestQuestion({ dimension: "reasons", concept, reason: "" }, level, [missed?.id ?? ""])?.entry;
    expect(next).not.toBe(missed);
    expect(next && conceptsOf(next)).toContain(concept);
  }
});

test("without a weakness, suggests the easiest question that the user hasn't tried", () => {
  expect(suggestQuestion(null, "mid", [])?.entry.id).toBe("url-shortener");
  expect(suggestQuestion(null, "mid", ["rate-limiter", "url-shortener"])?.entry.id).toBe("notifications");
});
