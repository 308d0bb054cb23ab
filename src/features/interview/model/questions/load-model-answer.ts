import type { ModelAnswer } from "./model-answer.ts";
import type { Question } from "./question.ts";
import { loadQuestion } from "./question-catalog.ts";
import { withEntityFields } from "./question-entities.ts";
import { readQuestion } from "./read-question.ts";

const files = import.meta.glob<ModelAnswer>("./answers/*.answer.json", { import: "default" });

/** Returns a built-in question's model answer. Repair questions have none. */
export async function loadModelAnswer(id: string): Promise<ModelAnswer | undefined> {
  return files[`./answers/${id}.answer.json`]?.();
}

/** Loads a built-in question with its model answer. Returns null if it doesn't exist or can't be fetched. */
export async function fetchQuestion(id: string): Promise<Question | null> {
  const parsed = readQuestion((await loadQuestion(id).catch(() => null)) ?? "");
  const answer = await loadModelAnswer(id).catch(() => null);
  return parsed.ok && answer !== null ? withEntityFields({ ...parsed.value, ...(answer && { answer }) }) : null;
}
