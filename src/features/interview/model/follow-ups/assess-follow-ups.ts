import { joinNonEmpty, unique } from "#src/core/util/collections.ts";
import { isApproach } from "../deep-dives/branches.ts";
import { candidate, type Recording } from "../recording/recording.ts";
import type { Assessment } from "../round/assessment.ts";
import { eventsOf } from "../round/events.ts";
import {
  type FollowUpQuestion,
  formatCandidateAnswer,
  formatCorrectAnswer,
  isCorrectAnswer,
} from "../round/follow-up-question.ts";
import type { QuestionState } from "../round/prompt-state.ts";

type Log = Pick<Recording, "events">;

/** The ID of a question's assessment, which is also the item that an interviewer rates. */
export const questionItemId = ({ id }: FollowUpQuestion): string => `question ${id}`;

export const hadInterviewer = ({ events }: Log): boolean => eventsOf(events, "lead").length > 0;

/** Returns an interviewer's latest rating of an item. The candidate's own rating is no evidence. */
export function findRating({ events }: Log, itemId: string): Pick<Assessment, "source" | "isMet"> | undefined {
  const rating = eventsOf(events, "checked").findLast(({ item, by }) => item === itemId && by !== candidate);
  return rating && { source: "interviewer", isMet: rating.isMet };
}

function gradeAnswer(log: Log, { asked, answered, atMs }: QuestionState): boolean | null {
  if (answered !== null) return answered.value !== null && isCorrectAnswer(asked, answered.value);
  // The last question might have come too late, and an interviewer might have heard the answer.
  const isSkipped = !hadInterviewer(log) && eventsOf(log.events, "asked").some((later) => later.atMs > atMs);
  return isSkipped ? false : null;
}

function describeAnswer({ asked, answered }: QuestionState): string {
  if (answered === null || answered.value === "") return "No answer was recorded.";
  const { value } = answered;
  const feedback = Array.isArray(value) && asked.feedback?.[value[0]];
  const isWrong = isCorrectAnswer(asked, value) === false && !isApproach(asked);
  const correction = isWrong && `The answer: ${formatCorrectAnswer(asked)}.`;
  const details = feedback ? [feedback, correction] : [correction, asked.worked];
  return joinNonEmpty([`You answered “${formatCandidateAnswer(asked, answered)}”.`, ...details], " ");
}

/** Prose stays undecided until an interviewer rates it. */
export function assessAnswer(log: Log, question: QuestionState): Assessment {
  const { asked, atMs } = question;
  return {
    id: questionItemId(asked),
    phase: "deepen",
    from: "senior",
    title: asked.text,
    dimension: asked.dimension,
    at: unique([...asked.about, ...asked.shows]),
    supposed: asked.supposed,
    atMs,
    asked,
    source: "computed",
    isMet: gradeAnswer(log, question),
    evidence: describeAnswer(question),
    advice: asked.idea ?? `Work through this again: ${asked.text}`,
    ...findRating(log, questionItemId(asked)),
  };
}
