import { sameJson } from "#src/core/util/same-json.ts";
import type { Curveball } from "../questions/question.ts";
import type { InterviewEventData } from "../round/events.ts";
import type { FollowUpQuestion } from "../round/follow-up-question.ts";

/** Lists the fields to keep, so that a new field is withheld by default. */
function withoutAnswerKey({ id, dimension, text, about, weight, answer }: FollowUpQuestion): FollowUpQuestion {
  const choices = answer.type === "choice" ? { ...answer, right: [] } : answer;
  return { id, dimension, text, about, weight, answer: choices, worked: "", shows: [], supposed: [] };
}

/** The candidate's browser checks the design against the other fields. */
const withoutSolution = ({ repair: _repair, outcome: _outcome, ...curveball }: Curveball): Curveball => curveball;

/** Splits a live question or failure into one event for the candidate, and one that the host holds back until the end. */
export function splitAnswerKey(event: InterviewEventData): readonly InterviewEventData[] {
  if (event.type !== "asked" && event.type !== "curve-ball") return [event];
  const shown =
    event.type === "asked"
      ? { ...event, asked: withoutAnswerKey(event.asked) }
      : { ...event, ball: withoutSolution(event.ball) };
  return sameJson(shown, event) ? [event] : [shown, { ...event, isAnswerKey: true }];
}

export const isAnswerKey = (event: InterviewEventData): boolean => "isAnswerKey" in event && event.isAnswerKey === true;
