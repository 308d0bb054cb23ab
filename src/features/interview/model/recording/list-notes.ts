import { ascending, findById, joinNonEmpty } from "#src/core/util/collections.ts";
import { type EventOf, eventsOf } from "../round/events.ts";
import { roundOf } from "../round/interview-round.ts";
import { isFeedback } from "./feedback.ts";
import { candidate, type Recording } from "./recording.ts";

export interface Note extends EventOf<"note"> {
  readonly author: string;
}

/** Lists the notes by the time that they refer to. Their text includes their label. */
export function listNotes({ events, people }: Recording): readonly Note[] {
  const nameOf = (id: string): string =>
    eventsOf(events, "note").findLast(({ by, name }) => by === id && name)?.name ||
    findById(people, id)?.name ||
    (id === candidate ? "Candidate" : "Interviewer");
  return roundOf(events)
    .notes.filter((note) => !isFeedback(note))
    .map((note) => ({
      ...note,
      atMs: note.of ?? note.atMs,
      text: joinNonEmpty([note.label, note.text], " "),
      author: nameOf(note.by),
    }))
    .sort(ascending(({ atMs }) => atMs));
}
