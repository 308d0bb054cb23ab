import { definedFields } from "#src/core/util/collections.ts";
import type { HintSet } from "../hints/hints.ts";
import type { DeepDive } from "../questions/model-answer.ts";
import type { Question } from "../questions/question.ts";
import type { EventOf, InterviewEventData } from "../round/events.ts";
import { deepDiveStep, entryText, type StepState } from "../round/step-state.ts";

/** The fields of a deep dive's answer, by entry ID. */
export const deepDiveFields = [
  { id: "options", label: "Options", placeholder: "Two or more ways to solve it" },
  { id: "choice", label: "Choice", placeholder: "The one you pick, and why it fits these requirements" },
  { id: "cost", label: "Cost", placeholder: "What you give up, or what can still go wrong" },
] as const;

/** Returns an empty list for a question without a model answer, such as a repair question. */
export const deepDivesOf = ({ answer }: Question): readonly DeepDive[] => answer?.deepDives ?? [];

/** The candidate picks two topics. A custom question can have fewer. */
export const requiredDeepDives = (question: Question): number => Math.min(2, deepDivesOf(question).length);

export const isDeepDiveLocked = ({ locked }: StepState, id: string): boolean => locked.has(deepDiveStep(id));

export const hasWrittenAnswer = (state: StepState, id: string): boolean =>
  deepDiveFields.some((field) => entryText(state, deepDiveStep(id), field.id).trim() !== "");

/** Returns the topic that was chosen last, even if it's locked. */
export const findCurrentDeepDive = ({ startedDeepDives }: StepState): EventOf<"deep-dive-started"> | null =>
  startedDeepDives.at(-1) ?? null;

export const countLockedDeepDives = (question: Question, state: StepState): number =>
  deepDivesOf(question).filter(({ id }) => isDeepDiveLocked(state, id)).length;

export function startDeepDiveEvent({ id, title, prompt, curveball }: DeepDive): InterviewEventData {
  return { type: "deep-dive-started", id, title, prompt, ...definedFields({ curveball }) };
}

export function deepDiveHints({ id, hints }: DeepDive): HintSet {
  return { item: deepDiveStep(id), texts: { 1: hints.question, 2: hints.concept, 3: hints.solution }, at: [] };
}

const tradeOffItem = "You compared at least two options and said what your choice costs.";

/** Returns an empty list until a remote candidate receives the checklist, so that an item's position never changes. */
export const deepDiveChecklist = ({ checklist }: DeepDive): readonly string[] =>
  checklist.length === 0 ? [] : [...checklist, tradeOffItem];
