import { expect, it } from "vitest";
import { estimateQuestions, findQuestions } from "#src/analysis/assumptions/questions/find-questions.ts";
import { readOtherAnswer } from "#src/analysis/assumptions/questions/other-answer.ts";
import type { AnswerSyntax } from "#src/analysis/assumptions/questions/question.ts";
import { idsOf } from "#src/core/util/collections.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { fiveComponents } from "#tests/support/realistic/realistic-designs.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import { openQuestionsOf, previewAnswer, questionsOf } from "./design-questions.ts";
import { withAnswer } from "./plan-edit.ts";
import { writeStatement } from "./write-statement.ts";

const gateway = "users reads 900/s -> api gateway -> menu service, cart service, tax service";

function ask(sketch: string, type: string) {
  const state = solve(sketchFrom(sketch));
  const other = questionsOf(state, []).find((question) => question.type === type)?.other;
  if (other === undefined) throw new Error(`No ${type} question takes another value.`);
  return { state, other };
}

it.each([
  ["hit-ratio", "70", 900, "users reads 3000/s -> cloudfront -> s3"],
  ["batch", "30", 30, "sensors writes 900/s -> kafka -> worker -> clickhouse"],
])("previews a typed %s of %s as %d req/s on the last connection", (type, typed, rate, sketch) => {
  const { state, other } = ask(sketch, type);
  const statement = valueOrNull(readOtherAnswer(other, typed));
  const edges = [...state.design.edges.keys()].slice(-1);
  const result = statement && previewAnswer(state, writeStatement(state.design, statement, false), edges);
  expect(result?.traffic[0]?.demandPerSecond).toBeCloseTo(rate, 0);
});

it("fills the editor's slots with questions that aren't about rates", () => {
  const state = solve(sketchFrom(`${gateway}; menu service -> redis, postgres, stripe; fans reads 900/s -> cdn -> s3`));
  const types = (skipsRates: boolean) => questionsOf(state, [], { skipsRates }).map(({ type }) => type);
  expect(types(false)).toContain("split");
  expect(types(true)).toEqual(["hit-ratio"]);
});

it("keeps the question on screen first while it's open, even if it no longer matters", () => {
  const firstOf = (cdn: string, pinnedId?: string): string | undefined =>
    questionsOf(solve(sketchFrom(`${gateway}; admins reads 1/s -> ${cdn} -> s3`)), [], { pinnedId })[0]?.type;
  expect(firstOf("cdn")).toBe("split");
  expect(firstOf("cdn", "hit-ratio:cdn")).toBe("hit-ratio");
  expect(firstOf("cdn 60% hit rate", "hit-ratio:cdn")).toBe("split");
});

/** Records each answer that's applied. `misread` changes its text first. */
function recordAnswers(sketch: string, misread = (text: string): string => text) {
  const state = solve(sketchFrom(sketch));
  const applied: string[] = [];
  const syntax: AnswerSyntax = {
    write: (statement, isTemplate) => writeStatement(state.design, statement, isTemplate),
    apply: (text) => {
      applied.push(text);
      return withAnswer(state.design, misread(text));
    },
  };
  return { state, syntax, applied };
}

it("lists questions that clearly matter without solving an answer", () => {
  const { state, syntax, applied } = recordAnswers(fiveComponents.text);
  const listed = estimateQuestions(state, [], syntax);
  expect(listed).toHaveLength(3);
  expect(applied).toEqual([]);
  expect(idsOf(findQuestions(state, [], syntax))).toEqual(idsOf(listed));
  expect(applied).toHaveLength(9);
});

it("solves the answers after one that changes the verdict only if their results are needed", () => {
  const { state, syntax, applied } = recordAnswers("users reads 60000/s -> api -> redis, postgres");
  estimateQuestions(state, [], syntax);
  const answers = questionsOf(state, []).find(({ type }) => type === "share")?.answers ?? [];
  expect(answers.map(({ result }) => result.passed)).toEqual([true, false, true]);
  expect(answers.map(({ text }) => applied.includes(text))).toEqual([true, true, false]);
});

it("drops a listed question on solving if the text of its assumed answer changes the results", () => {
  const { state, syntax } = recordAnswers(fiveComponents.text, (text) => text.replace("80%", "20%"));
  expect(estimateQuestions(state, [], syntax).map(({ type }) => type)).toEqual(["mix", "share", "hit-ratio"]);
  expect(findQuestions(state, [], syntax).map(({ type }) => type)).toEqual(["mix", "share"]);
});

it.each([
  ["the only question", 0, "users 200/s -> api gateway -> lambda -> dynamodb"],
  ["a rare call", 3, `${fiveComponents.text}; sensors writes 20/s -> kafka -> worker -> clickhouse`],
])("doesn't list a question whose estimate is too high: %s", (_, count, sketch) => {
  const state = solve(sketchFrom(sketch));
  const listed = idsOf(openQuestionsOf(state, []));
  expect(listed).toHaveLength(count);
  expect(listed.toSorted()).toEqual(idsOf(questionsOf(state, [])).toSorted());
});

it.each([
  ["writes", true],
  ["4 writes", false],
  ["x3 per order", false],
  ["5% of orders", false],
])("asks about a call only if its label has no amount: %s", (label, hasQuestion) => {
  const state = solve(sketchFrom(`users 2k/s -> api -> postgres, mysql: ${label}`));
  expect(questionsOf(state, []).some(({ question }) => question.endsWith("call MySQL?"))).toBe(hasQuestion);
});
