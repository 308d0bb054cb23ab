import type { ChecklistQuestion } from "#src/core/design/failure-answers.ts";
import type { OutageFacts } from "./outage-facts.ts";

/**
 * The source of a checklist answer. `known`: computed from the design. `assumed`: based on defaults. `open`: not
 * specified. `own`: entered by the user.
 */
export type AnswerState = "known" | "assumed" | "open" | "own";

export interface ChecklistAnswer {
  readonly state: Exclude<AnswerState, "own">;
  readonly text: string;
}

export type Answers<Question extends ChecklistQuestion> = Readonly<Record<Question, ChecklistAnswer>>;

/** The two outages that a component's checklist covers: a total outage and its smallest possible failure. */
export interface NodeOutages {
  readonly whole: OutageFacts;
  readonly smallest: OutageFacts;
}
