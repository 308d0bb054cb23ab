import { rankOutages } from "#src/analysis/what-if/drill/rank-outages.ts";
import type { Consequence } from "#src/analysis/what-if/outage-impact-types.ts";
import type { WhatIf } from "#src/analysis/what-if/what-if.ts";
import type { Design } from "#src/core/design/document.ts";
import type { FailureStep } from "#src/core/design/failure-answers.ts";
import { nodeName } from "#src/core/design/names.ts";
import { formatMultiple } from "#src/core/util/format.ts";

/** An outage that the user talks through before seeing the model answer. */
export interface PracticeQuestion {
  readonly key: string;
  readonly text: string;
  readonly consequence: Consequence;
}

/** Returns one question per set of equivalent nodes, by descending impact. */
export function practiceQuestions(design: Design, whatIf: WhatIf): readonly PracticeQuestion[] {
  const day =
    whatIf.load === 1 ? "on your busiest day" : `at ${formatMultiple(whatIf.load)} the load of your busiest day`;
  return rankOutages(design, whatIf).map(({ consequence }) => {
    const { scope, target, isLeast } = consequence.loss;
    const name = nodeName(design, target);
    const subject = scope === "instance" ? `One instance of ${name}` : isLeast ? name : `All of ${name}`;
    return { key: `${scope} ${target}`, text: `${subject} fails at 2 PM ${day}. What happens?`, consequence };
  });
}

/**
 * The user's progress in failure drill practice. Questions are tracked by key so that answers survive design changes.
 */
export interface Practice {
  /** The user's answers, keyed by question and step. */
  readonly typed: ReadonlyMap<string, string>;
  /** Keys of the questions whose model answer has been shown. */
  readonly reviewed: ReadonlySet<string>;
  /** The key of the current question. Null selects the first unreviewed question. */
  readonly currentKey: string | null;
}

export const emptyPractice: Practice = { typed: new Map(), reviewed: new Set(), currentKey: null };

/** Returns null if there are no questions or all have been reviewed. */
export function currentQuestion({ currentKey, reviewed }: Practice, questions: readonly PracticeQuestion[]) {
  return questions.find(({ key }) => key === currentKey) ?? questions.find(({ key }) => !reviewed.has(key)) ?? null;
}

export function typedAnswer({ typed }: Practice, question: string, step: FailureStep): string {
  return typed.get(`${question} ${step}`) ?? "";
}

export function withAnswer(practice: Practice, question: string, step: FailureStep, text: string): Practice {
  return { ...practice, typed: new Map(practice.typed).set(`${question} ${step}`, text) };
}

/** Reveals the model answer next to the user's answer, and stays on this question until the user advances. */
export function revealModelAnswer(practice: Practice, question: string): Practice {
  return { ...practice, reviewed: new Set(practice.reviewed).add(question), currentKey: question };
}

/** Advances to the next unreviewed question, wrapping around to skipped ones. */
export function advancePractice(practice: Practice, questions: readonly PracticeQuestion[]): Practice {
  const index = questions.findIndex(({ key }) => key === currentQuestion(practice, questions)?.key);
  const ahead = [...questions.slice(index + 1), ...questions.slice(0, index)];
  return { ...practice, currentKey: ahead.find(({ key }) => !practice.reviewed.has(key))?.key ?? null };
}
