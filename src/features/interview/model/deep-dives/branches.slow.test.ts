import { expect, test } from "vitest";
import { maxBy, minBy, sumBy } from "#src/core/util/collections.ts";
import { appendSteps, startRecording } from "#tests/support/interview/recording.ts";
import { transcriptOf } from "../conversation/transcript.ts";
import type { DeepDive } from "../questions/model-answer.ts";
import { questionEntries } from "../questions/question-catalog.ts";
import { fetchQuestion } from "../reading/fetch-question.ts";
import type { Recording } from "../recording/recording.ts";
import { roundOf } from "../round/interview-round.ts";
import { deepDiveQuestion, nextBranch } from "./branches.ts";
import { deepDivesOf } from "./deep-dive-state.ts";

const empty = await startRecording();
const questions = (await Promise.all(questionEntries.map(({ id }) => fetchQuestion(id)))).flatMap((one) => one ?? []);
const topics = questions.flatMap((question) =>
  deepDivesOf(question).map((dive) => ({ dive, recording: answerInProse({ ...empty, question }, dive) })),
);

function answerInProse(recording: Recording, dive: DeepDive) {
  const asked = deepDiveQuestion(dive);
  return appendSteps(recording, { type: "asked", asked }, { type: "answered", asked: asked.id, value: "My answer" });
}

function dueChoice(recording: Recording) {
  const asked = nextBranch(recording, roundOf(recording.events));
  if (asked?.answer.type !== "choice") throw new Error(`No choice is due in ${recording.question.id}`);
  return { asked, ...asked.answer };
}

function choose(recording: Recording, text: string) {
  const { asked, options } = dueChoice(recording);
  const value = [options.indexOf(text)];
  return appendSteps(recording, { type: "asked", asked }, { type: "answered", asked: asked.id, value });
}

const followUpsOf = (recording: Recording) =>
  dueChoice(recording).options.map((name) => dueChoice(choose(recording, name)));

test("every topic has a sound and a flawed approach, and a different follow-up for each choice", () => {
  expect(topics).toHaveLength(153);
  for (const { dive, recording } of topics) {
    expect(new Set(dive.options.map(({ flaw }) => flaw === undefined)).size, dive.id).toBe(2);
    const followUps = followUpsOf(recording);
    expect(new Set(followUps.map(({ asked }) => asked.text)).size, dive.id).toBe(dive.options.length + 1);
    for (const { options } of followUps) expect(new Set(options).size, dive.id).toBe(3);
  }
});

test.each<[string, (options: readonly string[]) => string | undefined]>([
  ["first", (options) => options[0]],
  ["last", (options) => options.at(-1)],
  ["longest", (options) => maxBy(options, ({ length }) => length)],
  ["shortest", (options) => minBy(options, ({ length }) => length)],
])("always picking the %s choice scores within ten points of chance", (_, pick) => {
  for (const id of ["one", "two", "three"]) {
    const followUps = topics.flatMap(({ recording }) => followUpsOf({ ...recording, id }));
    const score = sumBy(followUps, ({ options, right }) => Number(right.some((at) => options[at] === pick(options))));
    expect(Math.abs(score / followUps.length - 1 / 3)).toBeLessThan(0.1);
  }
});

test("explains a wrong choice, and names an approach's flaw only after its follow-up", () => {
  for (const { dive, recording } of topics) {
    const { name = "", flaw, followUp } = dive.options.find((option) => option.flaw) ?? {};
    const picked = choose(recording, name);
    expect(transcriptOf(picked).map(({ text }) => text)).toEqual([
      recording.question.asks,
      dive.prompt,
      "My answer",
      name,
    ]);
    const answered = choose(picked, followUp?.wrong[0]?.text ?? "");
    const feedback = transcriptOf(answered).at(-1);
    expect(feedback?.verdict).toBe("wrong");
    for (const text of [followUp?.wrong[0]?.why, followUp?.right.text, flaw]) expect(feedback?.text).toContain(text);
    expect(nextBranch(answered, roundOf(answered.events))?.id).toBe(`comparison ${dive.id}`);
  }
});

test("an unlisted approach gets its follow-up before any model answer", () => {
  for (const { dive, recording } of topics) {
    const picked = choose(recording, "Something else");
    expect(dueChoice(picked).asked.text).toBe(dive.followUp?.asks);
    expect(JSON.stringify(picked.events)).not.toContain(JSON.stringify(dive.answer[0]).slice(1, -1));
  }
});
