import { expect, test } from "vitest";
import { isCorrectAnswer } from "./follow-up-question.ts";

test("an estimate is correct within its tolerance, and a multi-select answer needs every correct option", () => {
  const estimate = { answer: { type: "number", value: 100, unit: "count", factor: 1.5 } } as const;
  expect([67, 150, 151, 0, null].map((given) => isCorrectAnswer(estimate, given))).toEqual([
    true,
    true,
    false,
    false,
    false,
  ]);
  const choice = { type: "choice", options: ["a", "b", "c"], right: [0, 2] } as const;
  const given = [[0], [2], [1], [0, 2], [0, 1, 2], []];
  expect(given.map((value) => isCorrectAnswer({ answer: choice }, value))).toEqual([
    true,
    true,
    false,
    false,
    false,
    false,
  ]);
  expect(given.filter((value) => isCorrectAnswer({ answer: { ...choice, many: true } }, value))).toEqual([[0, 2]]);
  expect(isCorrectAnswer({ answer: { type: "words" } }, "fine")).toBeNull();
});
