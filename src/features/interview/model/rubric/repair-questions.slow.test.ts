import { expect, test } from "vitest";
import { drawOn, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { analyzeRecording } from "../evaluation/analyze-recording.ts";
import { loadReferenceDesign } from "../questions/question-designs.ts";
import type { Recording } from "../recording/recording.ts";
import { replyTo } from "../steps/match-topics.ts";

const started = await startCurrentRecording("retry-storm");
const { question, start } = started;
const fixed = await loadReferenceDesign(question);
const extended = drawOn(fixed, "Order API ~> Order queue ~> Order worker -> Archive DB");
const failure = { type: "curve-ball", ball: question.curveBalls[0] ?? expect.unreachable(), effects: [] } as const;
const adviceFor = (recording: Recording) =>
  analyzeRecording(recording).conditions.flatMap(({ result }) => (result.holds === false ? result.advice : []));

test("neither the given design nor the repair of a later failure counts against a fix", () => {
  expect(adviceFor(appendSteps(started, fixed, failure, extended))).toEqual([]);
});

test("components added for the incident itself break its constraint", () => {
  expect(adviceFor(appendSteps(started, extended, failure))).toContain("Reduce the component count to 2.");
});

test("a fix that's undone after a failure doesn't count", () => {
  const [storm] = analyzeRecording(appendSteps(started, fixed, failure, start)).conditions;
  expect(storm?.result.holds).toBe(false);
});

test.each(["What is the retry policy?", "How many retries are configured?"])("answers “%s”", (text) => {
  expect(replyTo(text, started)).toMatchObject({ topic: "limits" });
});
