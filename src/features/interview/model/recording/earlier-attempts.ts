import { checksum } from "#src/core/util/checksum.ts";
import { roundOf } from "../round/interview-round.ts";
import type { Recording } from "./recording.ts";

export type Seen = Pick<Recording, "seenCurveballs" | "seenQuestions">;

/** Lists what earlier attempts asked. A topic's follow-ups share an ID, so a question is known by its text. */
export function listSeen(attempts: readonly Pick<Recording, "events">[]): Required<Seen> {
  const rounds = attempts.map(({ events }) => roundOf(events));
  return {
    seenCurveballs: rounds.flatMap(({ curveballs }) => [...curveballs.keys()]),
    seenQuestions: rounds.flatMap(({ questions }) => [...questions.values()].map(({ asked }) => checksum(asked.text))),
  };
}

export const timesPrompted = ({ seenQuestions = [] }: Seen, text: string): number =>
  seenQuestions.filter((seen) => seen === checksum(text)).length;

export const timesThrown = ({ seenCurveballs = [] }: Seen, id: string): number =>
  seenCurveballs.filter((seen) => seen === id).length;
