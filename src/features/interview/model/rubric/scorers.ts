import { findById, keyBy, unique } from "#src/core/util/collections.ts";
import type { Dimension } from "../questions/question.ts";
import { candidate, type Recording } from "../recording/recording.ts";
import { type EventOf, eventsOf, type InterviewEvent, isPrivate } from "../round/events.ts";

/** One participant's scores for an interview. */
export interface Scorer {
  readonly id: string;
  readonly name: string;
  /** The latest score for each dimension. */
  readonly scores: ReadonlyMap<Dimension, EventOf<"mark">>;
  readonly submission: EventOf<"hand-in"> | null;
}

/** Returns the candidate, followed by everyone else who wrote a note or gave a score. */
export function scorersOf({ people, events }: Pick<Recording, "people" | "events">): readonly Scorer[] {
  const assessmentEvents = events.filter(({ type }) => type === "mark" || type === "note" || type === "hand-in");
  return unique([candidate, ...assessmentEvents.map(({ by }) => by)]).map((id, index) => {
    const own = assessmentEvents.filter(({ by }) => by === id);
    const submission = eventsOf(own, "hand-in").at(-1) ?? null;
    const name = submission?.name || findById(people, id)?.name;
    return {
      id,
      name: name || (id === candidate ? "Candidate" : `Interviewer ${index}`),
      scores: keyBy(eventsOf(own, "mark"), (score) => score.dimension),
      submission,
    };
  });
}

export const scorerOf = (recording: Recording, id: string): Scorer =>
  findById(scorersOf(recording), id) ?? { id, name: "", scores: new Map(), submission: null };

/**
 * Filters a recording for one viewer. The candidate can't see private events, and an interviewer can't see other
 * people's scores before submitting their own.
 */
export function filterForViewer(recording: Recording, viewerId: string): Recording {
  const isAssessment = (event: InterviewEvent) => isPrivate(event) || event.type === "mark" || event.type === "hand-in";
  if (viewerId !== candidate && scorerOf(recording, viewerId).submission !== null) return recording;
  const isHidden =
    viewerId === candidate ? isPrivate : (event: InterviewEvent) => event.by !== viewerId && isAssessment(event);
  return { ...recording, events: recording.events.filter((event) => !isHidden(event)) };
}
