import { expect, test } from "vitest";
import { idsOf } from "#src/core/util/collections.ts";
import { loadModelAnswer } from "../questions/load-model-answer.ts";
import { questionEntries } from "../questions/question-catalog.ts";
import { conceptsOf, conceptTitles, deepDiveConcepts } from "./concepts.ts";

test("every deep dive has a concept, and every question has at least one", async () => {
  for (const entry of questionEntries) {
    const { deepDives = [] } = (await loadModelAnswer(entry.id)) ?? {};
    expect(Object.keys(deepDiveConcepts[entry.id] ?? {}), entry.id).toEqual(idsOf(deepDives));
    expect(conceptsOf(entry), entry.id).not.toEqual([]);
  }
  expect(new Set(questionEntries.flatMap(conceptsOf))).toEqual(new Set(Object.keys(conceptTitles)));
});
