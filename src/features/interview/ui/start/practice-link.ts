import { readStoredText, writeStoredText } from "#src/editor/widgets/stored-text.ts";
import { levels, type Question } from "#src/features/interview/model/questions/question.ts";
import { fetchQuestion } from "#src/features/interview/model/reading/fetch-question.ts";
import { readQuestion } from "#src/features/interview/model/reading/read-question.ts";
import { questionChecksum } from "#src/features/interview/model/recording/recording.ts";
import { interviewLengths } from "#src/features/interview/model/round/phases.ts";
import type { InterviewSetup } from "./interview-setup.ts";

export type InvitationSettings = Pick<InterviewSetup, "question" | "level" | "minutes">;

/** Returns the path after `#/practise/` in a link, such as "chat/senior/45/take-home". */
export function formatPracticePath({ question, level, minutes }: InvitationSettings): string {
  return [question.id, level, minutes, "take-home"].join("/");
}

interface LinkSettings extends Partial<Pick<InterviewSetup, "level" | "minutes">> {
  readonly question: string;
  readonly isTakeHome: boolean;
}

/** Omits an invalid level or duration so that the user can choose it. */
export function parsePracticePath(text: string): LinkSettings {
  const [question = "", ...rest] = text.split("/");
  const level = levels.find((option) => option === rest[0]);
  const minutes = interviewLengths.find((option) => option === Number.parseInt(rest[1] ?? "", 10));
  return { question, isTakeHome: rest[2] === "take-home", ...(level && { level }), ...(minutes && { minutes }) };
}

const storageKey = (checksum: string): string => `plimsoll.question.${checksum}`;

/** Stores the full question, so that a recording of its take-home copy can be scored. */
export const persistQuestion = (question: Question): boolean =>
  writeStoredText(storageKey(questionChecksum(question)), JSON.stringify(question));

/** Returns the full question for a take-home copy if this browser has it, and otherwise the same question. */
export async function findFullQuestion(question: Question, opened: readonly Question[]): Promise<Question> {
  const { copyOf } = question;
  if (copyOf === undefined) return question;
  const stored = readQuestion(readStoredText(storageKey(copyOf)) ?? "");
  if (stored.ok) return stored.value;
  const original = opened.find((one) => one.knownAs === copyOf || questionChecksum(one) === copyOf);
  return original ?? (await fetchQuestion(copyOf)) ?? question;
}
