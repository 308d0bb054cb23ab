import { expect, test } from "vitest";
import { startRecording } from "#tests/support/interview/recording.ts";
import { findComparisonError } from "./recording.ts";

const { question } = await startRecording();

test("compares recordings whose question was only reworded", () => {
  const expects = question.expects.map((condition) => ({
    ...condition,
    says: `${condition.says} (reworded)`,
    advice: "Reworded.",
  }));
  expect(expects).not.toEqual(question.expects);
  expect(findComparisonError([{ question }, { question: { ...question, expects } }])).toBeNull();
});

test("rejects recordings whose question has different conditions", () => {
  const changed = { ...question, expects: question.expects.slice(1) };
  expect(findComparisonError([{ question }, { question: changed }])).toBe(
    "The question changed between these interviews.",
  );
});
