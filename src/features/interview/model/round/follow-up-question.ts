import type { Parsed } from "#src/core/design/schema-builders.ts";
import { isSubset } from "#src/core/util/collections.ts";
import { errorFactor, estimateUnitFormats } from "./estimates.ts";
import type { followUpSchema } from "./event-schema.ts";
import type { EventOf } from "./events.ts";

/** A question to the candidate, with the answer that was correct at that time. */
export type FollowUpQuestion = Parsed<typeof followUpSchema>;
export type ExpectedAnswer = FollowUpQuestion["answer"];

export const probeIdOf = ({ id }: FollowUpQuestion): string | undefined => id.split(" ")[0];

/** True for a question about one of the diagram's gaps. */
export const isGapQuestion = (question: FollowUpQuestion): boolean => probeIdOf(question) === "gap";

/** Selected option indexes, a number, or free text. Null means "I don't know." */
export type CandidateAnswer = readonly number[] | number | string | null;

/** Returns null for a free-text answer, and for a choice whose answer key a live interviewer hasn't sent. */
export function isCorrectAnswer({ answer }: Pick<FollowUpQuestion, "answer">, given: CandidateAnswer): boolean | null {
  if (answer.type === "words") return null;
  if (answer.type === "number") return typeof given === "number" && errorFactor(given, answer.value) <= answer.factor;
  if (answer.right.length === 0 && answer.many !== true) return null;
  if (given === null || typeof given !== "object") return false;
  const chosen = new Set(given);
  const requiredCount = answer.many === true ? answer.right.length : 1;
  return chosen.size === requiredCount && isSubset(given, answer.right);
}

const formatOptions = (options: readonly string[], indexes: readonly number[]): string =>
  indexes.flatMap((index) => options[index] ?? []).join(", ");

/** Formats the correct answer. Returns null for a free-text question. */
export function formatCorrectAnswer({ answer }: Pick<FollowUpQuestion, "answer">): string | null {
  if (answer.type === "words") return null;
  if (answer.type === "number") return estimateUnitFormats[answer.unit].format(answer.value);
  return formatOptions(answer.options, answer.many === true ? answer.right : answer.right.slice(0, 1));
}

export function formatCandidateAnswer(
  { answer }: FollowUpQuestion,
  { value: given, text }: EventOf<"answered">,
): string {
  if (text) return text;
  if (given === null) return "I don't know";
  if (typeof given === "string") return given.replace(/\.$/, "");
  if (typeof given === "number")
    return answer.type === "number" ? estimateUnitFormats[answer.unit].format(given) : String(given);
  const chosen = given.map((index) => (answer.type === "choice" ? answer.options[index] : undefined) ?? "?");
  return chosen.join(", ") || "none of the options";
}
