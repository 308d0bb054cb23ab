import { loadModelAnswer } from "../questions/load-model-answer.ts";
import type { Question } from "../questions/question.ts";
import { loadQuestion } from "../questions/question-catalog.ts";
import { withEntityFields } from "../questions/question-entities.ts";
import { readQuestion } from "./read-question.ts";

/** Loads a built-in question with its model answer. Returns null if it doesn't exist or can't be fetched. */
export async function fetchQuestion(id: string): Promise<Question | null> {
  const parsed = readQuestion((await loadQuestion(id).catch(() => null)) ?? "");
  const answer = await loadModelAnswer(id).catch(() => null);
  return parsed.ok && answer !== null ? withEntityFields({ ...parsed.value, ...(answer && { answer }) }) : null;
}
