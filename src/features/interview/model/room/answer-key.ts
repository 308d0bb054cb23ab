import { sameJson } from "#src/core/util/same-json.ts";
import type { InterviewEventData } from "../round/events.ts";
import type { FollowUpQuestion } from "../round/follow-up-question.ts";

/** Lists the fields to keep, so that a new field is withheld by default. */
function withoutAnswerKey({ id, dimension, text, about, weight, answer }: FollowUpQuestion): FollowUpQuestion {
  const choices = answer.type === "choice" ? { ...answer, right: [] } : answer;
  return { id, dimension, text, about, weight, answer: choices, worked: "", shows: [], supposed: [] };
}

/** Splits a live question into one event for the candidate, and one that the host holds back until the end. */
export function splitAnswerKey(event: InterviewEventData): readonly InterviewEventData[] {
  if (event.type !== "asked") return [event];
  const question = withoutAnswerKey(event.asked);
  if (sameJson(question, event.asked)) return [event];
  return [
    { type: "asked", asked: question },
    { ...event, isAnswerKey: true },
  ];
}

export const isAnswerKey = (event: InterviewEventData): boolean => event.type === "asked" && event.isAnswerKey === true;
