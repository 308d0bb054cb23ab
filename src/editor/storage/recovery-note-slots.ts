import * as v from "valibot";
import { checksum } from "#src/core/util/checksum.ts";
import { jsonItem, type WebStore } from "./json-item.ts";

const noteSchema = v.object({
  /** The revision that the interrupted save would have written. */
  revision: v.number(),
  text: v.string(),
  checksum: v.string(),
  /** The undo history and uncommitted field text, if they fit in the note. */
  editing: v.exactOptional(v.string()),
  /** Images that the database might not have yet, by name. */
  pictures: v.exactOptional(v.record(v.string(), v.string())),
  /**
   * The saves whose edits this note contains: the last confirmed revision, and the checksums of saves in flight. Notes
   * from older releases omit it.
   */
  base: v.exactOptional(v.object({ revision: v.number(), pending: v.array(v.string()) })),
});

/** Edits that a closing page writes to localStorage, because it can't wait for the database to confirm the save. */
export type RecoveryNote = v.InferOutput<typeof noteSchema>;

const isIntact = (value: unknown): value is RecoveryNote =>
  v.is(noteSchema, value) && checksum(value.text) === value.checksum;

export const isSameNote = (left: RecoveryNote | null | undefined, right: RecoveryNote | null | undefined): boolean =>
  left != null && right != null && left.revision === right.revision && left.checksum === right.checksum;

/**
 * Stores one design's recovery notes: the latest note, and diverged (conflicting) notes that will be recovered as
 * separate designs. No method throws if the store is full or blocked.
 */
export function noteSlots(store: WebStore, id: string) {
  const latestItem = jsonItem(() => store, `plimsoll.leaving.${id}`);
  const divergedItem = jsonItem(() => store, `plimsoll.diverged.${id}`);

  function diverged(): readonly RecoveryNote[] {
    const notes = divergedItem.read();
    return Array.isArray(notes) ? notes.filter(isIntact) : [];
  }

  return {
    latest(): RecoveryNote | null {
      const note = latestItem.read();
      return isIntact(note) ? note : null;
    },
    setLatest: (note: RecoveryNote | null): boolean => latestItem.write(note),
    diverged,
    /** Moves the latest note to the diverged notes. Returns false, and changes nothing, if the store rejects it. */
    markDiverged(note: RecoveryNote): boolean {
      // Clear the latest note first, so that the move needs almost no free space.
      latestItem.write(null);
      if (divergedItem.write([...diverged(), note])) return true;
      latestItem.write(note);
      return false;
    },
    /** Removes the note, whether it's the latest or a diverged one. */
    remove(note: RecoveryNote): void {
      if (isSameNote(this.latest(), note)) latestItem.write(null);
      const rest = diverged().filter((other) => !isSameNote(other, note));
      divergedItem.write(rest.length === 0 ? null : rest);
    },
    clear(): void {
      latestItem.write(null);
      divergedItem.write(null);
    },
  };
}
