import { answerQuestion } from "#src/analysis/advice/what-if/answer-question.ts";
import { questionTitle } from "#src/analysis/what-if/saved-questions.ts";
import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import { assessOutages } from "#src/analysis/what-if/what-if.ts";
import type { Design } from "#src/core/design/document.ts";
import type { WhatIfAnswer } from "#src/core/results/what-if-answer.ts";
import type { Progress } from "#src/core/util/work-budget.ts";
import { DesignError } from "./design-error.ts";
import { answeredJson, outagesJson } from "./json/what-if-json.ts";
import { outagesWithAnswer } from "./options.ts";
import { parseQuestion } from "./parse-question.ts";
import { solveWithoutRisks } from "./solved-state.ts";
import type { Answered, Consequences, WhatIfOptions } from "./types.ts";

export interface AnsweredDesign {
  readonly state: SolvedState;
  readonly title: string;
  readonly answer: WhatIfAnswer;
}

/** Answers the question in options that pass `hasQuestion`. */
export function* answerDesign(design: Design, options: WhatIfOptions): Generator<Progress, AnsweredDesign, undefined> {
  const state = solveWithoutRisks(design, options, { pathsOf: [] });
  const answered = yield* answerQuestion(state, parseQuestion(state, options));
  if (!answered.ok)
    throw new DesignError([{ ...answered.problem, ...(options.swap !== undefined && { path: "swap" }) }]);
  const answer = answered.value;
  return { state, title: questionTitle(design, answer.question), answer };
}

/** Builds the result of `what-if --json` for a question. Its outages describe the unchanged design. */
export function* withOutages(
  answered: AnsweredDesign,
  { first = outagesWithAnswer }: WhatIfOptions,
): Generator<Progress, Consequences & Answered, undefined> {
  const { design, analysis, catalog, report } = answered.state;
  const outages = yield* assessOutages(analysis, catalog, { load: report.load, first, report });
  return { ...outagesJson(design, outages), ...answeredJson(answered) };
}
