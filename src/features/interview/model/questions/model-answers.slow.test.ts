import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { questionOf } from "#tests/support/interview/questions.ts";
import { readQuestion } from "../reading/read-question.ts";
import { loadModelAnswer } from "./load-model-answer.ts";
import { questionEntries } from "./question-catalog.ts";
import { loadReferenceDesign } from "./question-designs.ts";

const questions = await Promise.all(questionEntries.map(({ id }) => questionOf(id)));
const designQuestions = questions.filter(({ kind }) => kind === "design");

test("every design question has a model answer file, and no other question has one", () => {
  const files = readdirSync(`${import.meta.dirname}/answers`);
  expect(files.toSorted()).toEqual(designQuestions.map(({ id }) => `${id}.answer.json`).toSorted());
});

test.each(designQuestions)("the model answer of $id is valid and complete", async (question) => {
  const answer = await loadModelAnswer(question.id);
  const read = readQuestion(JSON.stringify({ ...question, answer }));
  expect(read.ok ? [] : read.problem).toEqual([]);
  expect(answer?.deepDives).toHaveLength(3);
  const dives = answer?.deepDives ?? [];
  for (const checklist of [answer?.entityChecklist, answer?.apiChecklist, ...dives.map((dive) => dive.checklist)])
    expect([3, 4, 5]).toContain(checklist?.length);
  for (const { hints, options, sources } of dives) {
    expect(Object.values(hints)).not.toContain("");
    expect([options.length >= 2, sources.length >= 1]).toEqual([true, true]);
  }
});

test("a reference design names its entities as the data model does, unless the model leaves them out", async () => {
  const unlisted: string[] = [];
  for (const question of designQuestions) {
    const modeled = (question.entities ?? []).map(({ name }) => name.toLowerCase());
    const { entities } = await loadReferenceDesign(question);
    for (const { name = "" } of entities.values())
      if (!modeled.includes(name.replaceAll(" ", "").toLowerCase())) unlisted.push(`${question.id}: ${name}`);
  }
  expect(unlisted.toSorted()).toEqual(["file-sync: Chunk hash", "ticket-booking: Admission"]);
});

const chat = JSON.stringify({ ...(await questionOf("chat")), answer: await loadModelAnswer("chat") });

test.each<[string, (answer: ReturnType<typeof JSON.parse>) => unknown, string]>([
  ["an unknown journey", ({ api }) => Object.assign(api[0], { journey: "fly" }), "$.answer.api[0].journey"],
  ["an uncovered journey", (answer) => Object.assign(answer, { functional: [] }), "$.answer.functional"],
  [
    "a GET on a write",
    ({ api }) => Object.assign(api[0], { method: "GET", journey: "send" }),
    "$.answer.api[0].method",
  ],
  ["an unknown entity", ({ api }) => Object.assign(api[0], { entity: "Pigeon" }), "$.answer.api[0].entity"],
  [
    "an unknown curveball",
    ({ deepDives }) => Object.assign(deepDives[0], { curveball: "x" }),
    "$.answer.deepDives[0].curveball",
  ],
  ["a repeated deep dive", ({ deepDives }) => deepDives.push(deepDives[0]), "$.answer.deepDives[3].id"],
  [
    "a source that isn't an HTTPS link",
    ({ deepDives }) => Object.assign(deepDives[0].sources[0], { url: "javascript:void 0" }),
    "$.answer.deepDives[0].sources[0].url",
  ],
])("a custom question whose model answer has %s is rejected with the location", (_, corrupt, path) => {
  const file = JSON.parse(chat);
  corrupt(file.answer);
  const read = readQuestion(JSON.stringify(file));
  expect(read.ok ? null : read.problem[0]?.path).toBe(path);
});
