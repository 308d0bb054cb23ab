import * as v from "valibot";
import { checksum } from "#src/core/util/checksum.ts";
import { jsonItem, type WebStore } from "./json-item.ts";

const noteSchema = v.object({
  /** The revision that the interrupted save would have written. */
  revision: v.number(),
  text: v.string(),
  checksum: v.string(),
  /** The undo history and uncommitted field text, if they fit in localStorage. */
  editing: v.exactOptional(v.string()),
  /** Images that the database might not have yet, by name. */
  pictures: v.exactOptional(v.record(v.string(), v.string())),
  /**
   * The saves that these edits build on: the last confirmed revision, and the checksums of saves in flight. Older
   * releases omit it.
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
 * Stores one design's unsaved edits (recovery notes): the latest note, and conflicting (diverged) notes that will be
 * recovered as separate designs. No method throws if the store is full or blocked.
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
    /**
     * Moves the latest recovery note to the list of conflicting notes. Returns false, and changes nothing, if the write
     * fails.
     */
    markDiverged(note: RecoveryNote): boolean {
      // Delete the old entry before writing the new one, so that this works even if storage is almost full.
      latestItem.write(null);
      if (divergedItem.write([...diverged(), note])) return true;
      latestItem.write(note);
      return false;
    },
    /** Removes a recovery note, whether it's the latest or a conflicting one. */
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
