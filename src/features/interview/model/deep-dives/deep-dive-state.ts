import type { HintSet } from "../hints/hints.ts";
import type { DeepDive } from "../questions/model-answer.ts";
import type { Question } from "../questions/question.ts";
import { deepDiveStep } from "../round/step-state.ts";

/** Returns an empty list for a question without a model answer, such as a repair question. */
export const deepDivesOf = ({ answer }: Question): readonly DeepDive[] => answer?.deepDives ?? [];

/** A topic without follow-ups has only a prose answer, which takes a person to rate. */
export const hasBranches = ({ options }: DeepDive): boolean => options.some(({ followUp }) => followUp !== undefined);

/** A take-home copy has only each topic's prompt. */
export const hasModelAnswer = ({ answer, checklist }: DeepDive): boolean => answer.length + checklist.length > 0;

export function deepDiveHints({ id, hints }: DeepDive): HintSet {
  return { item: deepDiveStep(id), texts: { 1: hints.question, 2: hints.concept, 3: hints.solution }, at: [] };
}
