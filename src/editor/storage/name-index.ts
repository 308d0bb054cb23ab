import * as v from "valibot";

/** A design's entry in the name index, which is stored outside the database. */
export interface NameIndexEntry {
  readonly id: string;
  readonly name: string;
  readonly savedAtMs: number;
  readonly revision: number;
}

/** The subset of `localStorage` that the name index uses. */
export type TextStore = Pick<Storage, "getItem" | "setItem">;

const entrySchema = v.object({ id: v.string(), name: v.string(), savedAtMs: v.number(), revision: v.number() });
const key = "plimsoll.designs";

/**
 * Reads the list of design names from localStorage. If the browser evicts the database, the app uses this list to
 * report the missing designs. The index contains no design content, so a failed write loses no data.
 */
export function readNameIndex(store: TextStore | null): readonly NameIndexEntry[] {
  try {
    const parsed: unknown = JSON.parse(store?.getItem(key) ?? "[]");
    return Array.isArray(parsed) ? parsed.filter(isNameIndexEntry) : [];
  } catch {
    return [];
  }
}

export function writeNameIndex(store: TextStore | null, designs: readonly NameIndexEntry[]): void {
  try {
    const rows = designs.map(({ id, name, savedAtMs, revision }) => ({ id, name, savedAtMs, revision }));
    store?.setItem(key, JSON.stringify(rows));
  } catch {
    // localStorage is full or blocked. The index is optional, so ignore the error.
  }
}

function isNameIndexEntry(item: unknown): item is NameIndexEntry {
  return v.is(entrySchema, item);
}
