import { expect } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { withCurrentProducts } from "#src/analysis/inference/current-products.ts";
import { maxThroughputOf } from "#src/analysis/metrics/headline-metrics.ts";
import { likelyRanges } from "#src/analysis/uncertainty/likely-ranges.ts";
import { edit } from "#src/api/api.ts";
import { askQuestions } from "#src/api/ask-questions.ts";
import type { Question } from "#src/api/types.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { solve } from "./solved-state.ts";

/** Capacity questions need the likely ranges, which are slow. */
export function questionsOf(design: Design, withCapacity = false): readonly Question[] {
  const state = solve(design);
  return askQuestions(state, withCapacity ? likelyRanges(state) : { inputs: [] });
}

/** Applies text with the library's `edit`, which may note only the guesses that follow from it. */
export function answer(design: Design, text: string): Design {
  const { design: file, notes } = edit(JSON.parse(printDesignFile(design)), { text });
  expect(
    notes.filter((note) => !/^The guess for |other guess/.test(note)),
    text,
  ).toEqual([]);
  const read = readDesignValue(file, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return withCurrentProducts(read.value);
}

/** Checks that each answer applies, gives its predicted result, and settles its question. Returns the questions. */
export function expectAnswersHold(opened: Design, withCapacity = false): readonly Question[] {
  const design = withCurrentProducts(opened);
  const questions = questionsOf(design, withCapacity);
  expect(questions.length).toBeLessThanOrEqual(3);
  expect(new Set(questions.map(({ id }) => id)).size).toBe(questions.length);
  for (const { id, type, answers } of questions) {
    expect([2, 3, 4]).toContain(answers.length);
    expect(answers.filter(({ isAssumed }) => isAssumed)).toEqual([answers[0]]);
    for (const { text, result, isAssumed } of answers) {
      const edited = answer(design, text);
      const { report } = solve(edited);
      // An assumed answer quotes the unedited design, and its text has rounded values.
      const expectClose = (actual: number | null | undefined, predicted: number | null): void =>
        expect(Math.abs(Number(actual) - Number(predicted)), text).toBeLessThanOrEqual(
          (isAssumed ? 0.01 : 1e-6) * Number(predicted),
        );
      expect(report.verdict.passed, text).toBe(result.passed);
      expectClose(maxThroughputOf(report), result.maxThroughputPerSecond);
      expectClose(report.cost.monthlyTotal, result.monthlyCost);
      for (const { edge, demandPerSecond, callsPerSecond } of result.traffic) {
        const actual = report.edges.find((each) => each.id === edge);
        expectClose(actual?.demandPerSecond, demandPerSecond);
        expectClose(actual?.callsPerSecond, callsPerSecond);
      }
      expect(
        questionsOf(edited, type === "capacity").map((each) => each.id),
        text,
      ).not.toContain(id);
    }
  }
  return questions;
}
