import { findById } from "#src/core/util/collections.ts";
import type { EventOf, InterviewEventData } from "../round/events.ts";
import { roundOf } from "../round/interview-round.ts";
import { candidate, type Recording } from "./recording.ts";

/** Unlike a private note, the candidate reads this. */
export interface Feedback {
  readonly by: string;
  readonly name: string;
  readonly text: string;
}

const noteId = "feedback";

/** Feedback is stored as an interviewer's shared note. An empty text withdraws it. */
export function feedbackEvent(text: string): InterviewEventData {
  return { type: "note", id: noteId, text, at: [], isPrivate: false };
}

export const isFeedback = ({ id, by }: EventOf<"note">): boolean => id === noteId && by !== candidate;

export function listFeedback({ events, people }: Recording): readonly Feedback[] {
  const notes = roundOf(events).notes.filter(isFeedback);
  return notes.map(({ by, text }) => ({ by, name: findById(people, by)?.name || "your interviewer", text }));
}
