import { expect, test } from "vitest";
import { idsOf, unique } from "#src/core/util/collections.ts";
import { appendScope, startWithModelAnswer } from "#tests/support/interview/answer-interview.ts";
import { appendDrawing, confirmAllPaths } from "#tests/support/interview/confirm.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { sampleOf } from "#tests/support/sample-size.ts";
import { analyzeRecording } from "../evaluation/analyze-recording.ts";
import { openSketch, promptQuestion } from "../questions/prompt-question.ts";
import { questionEntries } from "../questions/question-catalog.ts";
import { loadInitialDesign, loadReferenceDesign } from "../questions/question-designs.ts";
import type { Recording } from "../recording/recording.ts";
import { withPromptJourneys } from "../steps/own-journeys.ts";
import { findNextSteps } from "./next-steps.ts";
import { summarizeInterview } from "./summarize-interview.ts";

/** Returns the advice about the diagram, which is every step that names a component or a condition. */
function diagramAdvice(recording: Recording): readonly string[] {
  const analysis = analyzeRecording(recording);
  expect(analysis.isAttempted).toBe(true);
  return summarizeInterview(recording, analysis)
    .nextSteps.filter(({ at, items }) => at.length > 0 || items.some(({ kind }) => kind === "condition"))
    .map(({ change, why }) => `${change} ${why}`);
}

const ids = unique(["url-shortener", ...idsOf(sampleOf(questionEntries, 12))]);

test.each(ids)("the review advises no change to the reference design of %s", async (id) => {
  const started = appendScope(await startWithModelAnswer(id));
  const drawn = confirmAllPaths(appendSteps(started, await loadReferenceDesign(started.question)));
  expect(diagramAdvice(drawn)).toEqual([]);
});

test("duplicate clicks aren't a next step, because the model answer accepts them", async () => {
  const sketch = [
    "Browsers -> API Gateway -> Read Service -> Redis, URL DB (cassandra), Click Queue",
    "Click Queue -> Click Worker -> Analytics DB",
  ].join("\n");
  const drawn = confirmAllPaths(appendDrawing(await startWithModelAnswer(), sketch));
  expect(diagramAdvice(drawn).join()).not.toMatch(/idempoten|redelivered/);
});

test("an estimate that couldn't be read isn't a next step, although a blank one is", async () => {
  const started = await startWithModelAnswer();
  const { items, areas } = summarizeInterview(started, analyzeRecording(started));
  const stepsIf = (isSkipped: boolean) => {
    const estimates = items.filter(({ kind }) => kind === "number").map((item) => ({ ...item, isSkipped }));
    return findNextSteps(estimates, areas, [], started.start).map(({ where }) => where);
  };
  expect(stepsIf(false)).not.toContain("Estimates");
  expect(stepsIf(true)).toContain("Estimates");
});

test("a loss that the prompt doesn't rule out isn't a next step", async () => {
  const asks = "Design a parcel locker network. Couriers drop off 2 million parcels a day.";
  const question = { ...promptQuestion("Lockers", asks), ...openSketch };
  const start = withPromptJourneys(await loadInitialDesign(question));
  const sketch = "Users -> API Gateway -> Parcel Service -> Parcel DB\nParcel DB -> Parcel DB Replica";
  const drawn = confirmAllPaths(appendDrawing({ ...(await startWithModelAnswer()), question, start }, sketch));
  expect(diagramAdvice(drawn)).toEqual([]);
});
