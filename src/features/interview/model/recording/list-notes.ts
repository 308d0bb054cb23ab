import { ascending, findById, joinNonEmpty, keyBy } from "#src/core/util/collections.ts";
import { dimensionTitles } from "../round/assessment.ts";
import { type EventOf, eventsOf } from "../round/events.ts";
import { roundOf } from "../round/interview-round.ts";
import { closingQuestions } from "../round/phases.ts";
import { isFeedback } from "./feedback.ts";
import { candidate, type Recording } from "./recording.ts";

export interface Note extends Omit<EventOf<"note">, "type"> {
  readonly type: "note" | "mark" | "hand-in";
  readonly author: string;
}

/** Lists the notes by the time that they refer to, with the scores and recommendations of an older recording. */
export function listNotes({ events, people }: Recording): readonly Note[] {
  const written = roundOf(events).notes.filter((note) => !isFeedback(note));
  const notes = written.map((note) => ({
    ...note,
    atMs: note.of ?? note.atMs,
    text: joinNonEmpty([closingQuestions.get(note.id), note.text], " "),
  }));
  const scores = eventsOf(events, "mark").map(({ dimension, step, words, ...event }) => ({
    ...event,
    id: `score ${dimension}`,
    text: `${dimensionTitles[dimension]}: ${step === null ? "not observed" : `${step} of 4`}. ${words}`.trim(),
  }));
  const submissions = eventsOf(events, "hand-in").map((event) => ({
    ...event,
    id: "final score",
    text: `Recommendation: ${event.recommendation || "none"}`,
  }));
  const nameOf = (id: string): string =>
    submissions.findLast(({ by }) => by === id)?.name ||
    findById(people, id)?.name ||
    (id === candidate ? "Candidate" : "Interviewer");
  const latest = keyBy([...notes, ...scores, ...submissions], ({ by, id }) => `${by} ${id}`);
  return [...latest.values()]
    .map((note) => ({ at: [], ...note, author: nameOf(note.by) }))
    .sort(ascending(({ atMs }) => atMs));
}
