import { expect, it } from "vitest";
import type { Question } from "#src/analysis/assumptions/questions/question.ts";
import { idsOf } from "#src/core/util/collections.ts";
import { progressOf, type Round } from "./question-round.ts";

const computed = (ids: string): Question[] => [...ids].map((id) => ({ id }) as Question);
const first = computed("abc");
const confirmed: Round = { done: first.slice(0, 1), skippedIds: [], orderIds: idsOf(first) };

it.each([
  ["moves on before the questions are recomputed", confirmed, first, [1, "bc", false]],
  ["keeps its order and length if a new question ranks first", confirmed, computed("dcb"), [1, "bc", true]],
  ["drops a question that no longer matters", confirmed, computed("c"), [1, "c", false]],
  ["returns to a question after an undo", confirmed, computed("abc"), [0, "abc", false]],
  ["doesn't repeat a skipped question", { ...confirmed, skippedIds: ["a"] }, computed("abc"), [1, "bc", false]],
])("%s", (_, round, latest, expected) => {
  const { doneCount, remaining, hasMore } = progressOf(round, latest);
  expect([doneCount, idsOf(remaining).join(""), hasMore]).toEqual(expected);
});
