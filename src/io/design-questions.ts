import { findQuestions, type OpenQuestion, solveAnswer } from "#src/core/assumptions/questions/find-questions.ts";
import type { AnswerResult, AnswerSyntax, Question } from "#src/core/assumptions/questions/question.ts";
import type { RankedInput } from "#src/core/results/likely-ranges.ts";
import type { SolvedState } from "#src/core/what-if/affected-subgraph.ts";
import { withAnswer } from "./plan-edit.ts";
import { writeStatement } from "./write-statement.ts";

export function questionsOf(
  state: SolvedState,
  inputs: readonly RankedInput[],
  pinnedId?: string,
): readonly Question[] {
  return openQuestionsOf(state, inputs, pinnedId).map(({ solve }) => solve());
}

export function openQuestionsOf(
  state: SolvedState,
  inputs: readonly RankedInput[],
  pinnedId?: string,
): readonly OpenQuestion[] {
  const syntax: AnswerSyntax = {
    write: (statement, isTemplate) => writeStatement(state.design, statement, isTemplate),
    apply: (text) => withAnswer(state.design, text),
  };
  return findQuestions(state, inputs, syntax, pinnedId);
}

/** Returns the result of a typed answer, with the traffic of these connections. Null if it doesn't apply. */
export function previewAnswer(state: SolvedState, text: string, edges: readonly string[]): AnswerResult | null {
  const design = withAnswer(state.design, text);
  return design && solveAnswer(state, design, edges);
}
