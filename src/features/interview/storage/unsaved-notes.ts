import { isPlainRecord } from "#src/core/design/json-value.ts";
import { succeed } from "#src/core/util/result.ts";
import { jsonItem, type WebStore } from "#src/editor/storage/json-item.ts";
import { mergeEventLogs } from "#src/features/interview/model/recording/recording.ts";
import type { InterviewEvent } from "#src/features/interview/model/round/events.ts";
import type { InterviewStorage } from "#src/features/interview/state/ports.ts";

interface NoteKeepingStorage extends InterviewStorage {
  /** Stores a note synchronously, until `save` has written it to the database. */
  stashNote(interviewId: string, note: InterviewEvent): void;
}

function isNote(value: unknown): value is InterviewEvent {
  return isPlainRecord(value) && value["type"] === "note" && typeof value["text"] === "string";
}

/** A closing tab aborts its database writes, and no other participant has a copy of a private note. */
export function withUnsavedNotes(storage: InterviewStorage, getStore: () => WebStore): NoteKeepingStorage {
  const itemOf = (id: string): ReturnType<typeof jsonItem> => jsonItem(getStore, `plimsoll.unsaved-notes.${id}`);

  function readNotes(id: string): readonly InterviewEvent[] {
    const stored = itemOf(id).read();
    return Array.isArray(stored) ? stored.filter(isNote) : [];
  }

  /** Returns the notes that are still unsaved. */
  function forget(id: string, saved: readonly InterviewEvent[]): readonly InterviewEvent[] {
    const notes = readNotes(id);
    const rest = notes.filter((note) => !saved.some(({ by, seq }) => by === note.by && seq === note.seq));
    if (rest.length < notes.length) itemOf(id).write(rest.length > 0 ? rest : null);
    return rest;
  }

  const save: InterviewStorage["save"] = async (interview, added, isAmended) => {
    const saved = await storage.save(interview, added, isAmended);
    if (saved.ok) forget(interview.recording.id, added);
    return saved;
  };

  return {
    ...storage,
    save,
    stashNote(id, note) {
      itemOf(id).write([...readNotes(id), note]);
    },
    async load(id) {
      const loaded = await storage.load(id);
      if (!loaded.ok) return loaded;
      const { recording } = loaded.value;
      const notes = forget(id, recording.events);
      if (notes.length === 0) return loaded;
      const events = mergeEventLogs(recording.events, notes);
      const recovered = { ...loaded.value, recording: { ...recording, events } };
      await save(recovered, notes);
      return succeed(recovered);
    },
    async remove(id) {
      const removed = await storage.remove(id);
      if (removed.ok) itemOf(id).write(null);
      return removed;
    },
  };
}
