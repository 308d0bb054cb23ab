/** Where a user typed a word. */
export interface Marker {
  /** The item that has the word. Deleting the item deletes the word. */
  readonly owner: string;
  /** The path in the design file without indexes, such as "nodes.name". */
  readonly field: string;
}

const letters = "bcdfghjklmnpqrtvw";
const wordPattern = /zqx[a-z]{3}q/g;
const markersByWord = new Map<string, Marker>();

/**
 * Returns the unique word of an item's field. It has only letters, because the text syntax reads digits as amounts. It
 * starts with a capital, so that a name never equals its ID.
 */
export function wordFor(owner: string, field: string): string {
  const markers = [...markersByWord.values()];
  const known = markers.findIndex((marker) => marker.owner === owner && marker.field === field);
  const index = known === -1 ? markers.length : known;
  const digits = [...index.toString(letters.length).padStart(3, "0")];
  const word = `Zqx${digits.map((digit) => letters[Number.parseInt(digit, letters.length)]).join("")}q`;
  if (known === -1) markersByWord.set(word.toLowerCase(), { owner, field });
  return word;
}

/** Finds the words in any case, even if a line break splits them. */
export function markersIn(text: string): ReadonlySet<Marker> {
  const words = text.replace(/\s/g, "").toLowerCase().match(wordPattern) ?? [];
  return new Set(words.flatMap((word) => markersByWord.get(word) ?? []));
}

export const formatMarker = ({ owner, field }: Marker): string => `${field} of ${owner}`;
