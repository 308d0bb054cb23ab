import { existsSync } from "node:fs";
import type { Question } from "#src/features/interview/model/questions/question.ts";
import { loadQuestion } from "#src/features/interview/model/questions/question-catalog.ts";
import { readQuestion } from "#src/features/interview/model/reading/read-question.ts";
import { decodeFileText, describeUndecodable } from "#src/io/decode-file-text.ts";
import { invalidFile } from "./cli-errors.ts";
import { questionNotFound } from "./list-questions.ts";
import { readBytes } from "./read-design.ts";

/** Loads a question from the built-in question bank or from a file. */
export async function resolveQuestion(name: string): Promise<Question> {
  const text = (await loadQuestion(name)) ?? (existsSync(name) ? readQuestionFile(name) : null);
  if (text === null) throw questionNotFound(name);
  const result = readQuestion(text);
  if (!result.ok) throw invalidFile(name, result.problem);
  return result.value;
}

function readQuestionFile(file: string): string {
  const text = decodeFileText(readBytes(file));
  if (text === null) throw invalidFile(file, [describeUndecodable()]);
  return text;
}
