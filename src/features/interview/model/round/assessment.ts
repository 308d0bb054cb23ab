import type { ScenarioEffect } from "#src/core/design/document.ts";
import type { Dimension, Level, Phase } from "../questions/question.ts";
import type { FollowUpQuestion } from "./follow-up-question.ts";

/** The result of one check, answer, or failure event. */
export interface Assessment {
  readonly id: string;
  readonly phase: Phase;
  /** The lowest level that must meet this item. */
  readonly from: Level;
  /** The expectation, such as "Every journey has an endpoint". */
  readonly title: string;
  readonly source: "computed" | "interviewer";
  /** Null if the item wasn't assessed. */
  readonly isMet: boolean | null;
  readonly evidence: string;
  /** One imperative sentence with the change to make. Shown if the item isn't met. */
  readonly advice: string;
  /** The IDs of the nodes that the item is about. */
  readonly at: readonly string[];
  /** Equal for items with the same root cause. */
  readonly cause?: string;
  /** Defaults to the phase's dimension. */
  readonly dimension?: Dimension;
  readonly atMs?: number;
  /** The what-if effects that show the result on the canvas. */
  readonly supposed?: readonly ScenarioEffect[];
  /** True if the candidate took the hint that gives the solution. */
  readonly isForfeited?: boolean;
  /** True if the candidate had the chance, and made no attempt. */
  readonly isSkipped?: boolean;
  /** The question whose answer an interviewer can rate. */
  readonly asked?: FollowUpQuestion;
}

export type Check = Pick<Assessment, "isMet" | "evidence" | "advice"> & Partial<Assessment>;

/** One miss decides the result. Otherwise, it's null while any result is undecided. */
export const allMet = (results: readonly Pick<Assessment, "isMet">[]): boolean | null =>
  results.some(({ isMet }) => isMet === false) ? false : results.every(({ isMet }) => isMet) || null;
