import { expect, test } from "vitest";
import {
  advancePractice,
  currentQuestion,
  emptyPractice,
  type PracticeQuestion,
  revealModelAnswer,
  typedAnswer,
  withAnswer,
} from "./failure-drill-practice.ts";

const questions = ["part db", "part api", "instance api"].map(
  (key) => ({ key, text: `${key}?`, consequence: {} }) as unknown as PracticeQuestion,
);
const currentKey = (practice: typeof emptyPractice) => currentQuestion(practice, questions)?.key ?? null;

test("drill questions come in order, skipped ones repeat, and none remain at the end", () => {
  expect(currentKey(emptyPractice)).toBe("part db");
  const skipped = advancePractice(emptyPractice, questions);
  expect(currentKey(skipped)).toBe("part api");
  const compared = revealModelAnswer(skipped, "part api");
  expect(currentKey(compared)).toBe("part api");
  const last = advancePractice(compared, questions);
  expect(currentKey(last)).toBe("instance api");
  const again = advancePractice(revealModelAnswer(last, "instance api"), questions);
  expect(currentKey(again)).toBe("part db");
  expect(currentKey(advancePractice(revealModelAnswer(again, "part db"), questions))).toBeNull();
});

test("a typed answer is stored per question and step", () => {
  const practice = withAnswer(emptyPractice, "part db", "detect", "The pager rings.");
  expect(typedAnswer(practice, "part db", "detect")).toBe("The pager rings.");
  expect(typedAnswer(practice, "part db", "impact")).toBe("");
  expect(typedAnswer(advancePractice(practice, questions), "part api", "detect")).toBe("");
});
