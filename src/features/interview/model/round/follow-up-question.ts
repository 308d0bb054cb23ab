import type { ScenarioEffect } from "#src/core/design/document.ts";
import type { Dimension } from "../questions/question.ts";
import { describeEstimateError, type EstimateUnit, errorFactor, estimateUnitFormats } from "./estimates.ts";

export type ExpectedAnswer =
  /**
   * `right` lists the indexes of the correct options. If `many` is set, all of them are required; otherwise any one is
   * enough.
   */
  | {
      readonly type: "choice";
      readonly options: readonly string[];
      readonly right: readonly number[];
      readonly many?: boolean;
    }
  | { readonly type: "number"; readonly value: number; readonly unit: EstimateUnit; readonly factor: number }
  /** A free-text answer, which the candidate self-assesses. */
  | { readonly type: "words" };

/** A generated question about a design, with the answer that was correct when it was generated. */
export interface FollowUpQuestion {
  /** Built from the generator's ID and the question's subject, so it stays the same when metrics change. */
  readonly id: string;
  readonly dimension: Dimension;
  readonly text: string;
  /** IDs of the nodes, edges, and journeys that the question mentions. They don't reveal the answer. */
  readonly about: readonly string[];
  /** The severity of the problem that the question exposes, from 0 to 1. */
  readonly weight: number;
  readonly answer: ExpectedAnswer;
  /** The explanation that's shown when the answer is revealed. */
  readonly worked: string;
  /** The calculation behind the answer, one step per line. */
  readonly explained?: readonly string[];
  /** IDs of the nodes that the answer mentions. */
  readonly shows: readonly string[];
  /** The what-if effects that demonstrate the answer on the canvas. */
  readonly supposed: readonly ScenarioEffect[];
}

export const probeIdOf = ({ id }: FollowUpQuestion): string | undefined => id.split(" ")[0];

export const preparedProbeId = "follow-up";

/** Returns true if the question's author wrote this follow-up, so it doesn't depend on the design. */
export const isPrepared = (question: FollowUpQuestion): boolean => probeIdOf(question) === preparedProbeId;

/** Selected option indexes, a number, or free text. Null means "I don't know." */
export type CandidateAnswer = readonly number[] | number | string | null;

/** Returns null for free-text answers, which aren't graded automatically. */
export function isCorrectAnswer({ answer }: Pick<FollowUpQuestion, "answer">, given: CandidateAnswer): boolean | null {
  if (answer.type === "words") return null;
  if (answer.type === "number") return typeof given === "number" && errorFactor(given, answer.value) <= answer.factor;
  if (given === null || typeof given !== "object") return false;
  const chosen = new Set(given);
  const requiredCount = answer.many === true ? answer.right.length : 1;
  return chosen.size === requiredCount && given.every((index) => answer.right.includes(index));
}

const formatOptions = (options: readonly string[], indexes: readonly number[]): string =>
  indexes.flatMap((index) => options[index] ?? []).join(", ");

/** Formats the correct answer. Returns null for a free-text question. */
export function formatCorrectAnswer({ answer }: Pick<FollowUpQuestion, "answer">): string | null {
  if (answer.type === "words") return null;
  if (answer.type === "number") return estimateUnitFormats[answer.unit].format(answer.value);
  return formatOptions(answer.options, answer.many === true ? answer.right : answer.right.slice(0, 1));
}

/** Returns feedback that compares the candidate's answer with the correct one. */
export function formatAnswerFeedback({ answer }: Pick<FollowUpQuestion, "answer">, given: CandidateAnswer): string {
  if (given === null) return "You didn't answer.";
  if (typeof given === "string") return `Your answer: ${given}`;
  if (typeof given === "number") {
    if (answer.type !== "number") return `Your answer: ${given}.`;
    const isNearMiss = isCorrectAnswer({ answer }, given) === false && errorFactor(given, answer.value) <= 2;
    const distance = describeEstimateError(given, answer.value);
    return `You answered ${estimateUnitFormats[answer.unit].format(given)}: ${isNearMiss ? distance.replace(", close enough", "") : distance}.`;
  }
  const chosen = formatOptions(answer.type === "choice" ? answer.options : [], given);
  return `Your answer: ${chosen}.${isCorrectAnswer({ answer }, given) === true ? " Correct." : ""}`;
}

export function formatCandidateAnswer({ answer }: FollowUpQuestion, given: CandidateAnswer): string {
  if (given === null) return "I don't know";
  if (typeof given === "string") return given.replace(/\.$/, "");
  if (typeof given === "number")
    return answer.type === "number" ? estimateUnitFormats[answer.unit].format(given) : String(given);
  const chosen = given.map((index) => (answer.type === "choice" ? answer.options[index] : undefined) ?? "?");
  return chosen.join(", ") || "none of the options";
}
