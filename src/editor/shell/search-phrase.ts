import { isSubset } from "#src/core/util/collections.ts";
import { stemWord, tokenize } from "#src/core/util/search-stems.ts";

/** A query, label, or synonym in the forms that the command palette compares. */
export interface SearchPhrase {
  /** All words without separators, so that "back up" equals "backup". */
  readonly literal: string;
  /** The phrase's words, without filler such as "the" or "show" unless there's nothing else. */
  readonly words: readonly string[];
  readonly stems: readonly string[];
}

const fillers: ReadonlySet<string> = new Set(
  [
    "a an and are as at by can do does for from how i in is it me much my of on or our the this to we what whats where with",
    "calculate change check display edit enable find get open see set show start switch toggle view",
    "analysis chart graph page tab table",
  ].flatMap((line) => line.split(" ")),
);

/** Maps search words to the UI's terms, such as "node" to "component". Both sides are stemmed. */
const equivalentStems: ReadonlyMap<string, string> = new Map(
  Object.entries({
    diagram: "design",
    architecture: "design",
    node: "component",
    edge: "connection",
    picture: "image",
    panel: "pane",
    req: "request",
    sec: "second",
  }).map(([word, term]) => [stemWord(word), stemWord(term)]),
);

export function toSearchPhrase(text: string): SearchPhrase {
  const tokens = tokenize(text);
  const contentTokens = tokens.filter((word) => !fillers.has(word));
  const words = contentTokens.length > 0 ? contentTokens : tokens;
  const stems = words.map(stemWord).map((stem) => equivalentStems.get(stem) ?? stem);
  return { literal: tokens.join(""), words, stems };
}

const cachedPhrases = new Map<string, SearchPhrase>();

/** Use this only for the app's own text, because the cache never shrinks. */
export function cachedSearchPhrase(text: string): SearchPhrase {
  return cachedPhrases.getOrInsertComputed(text, () => toSearchPhrase(text));
}

/** Returns true if `phrase` has every word of `subset`, in any order and inflection. */
export function containsPhrase(phrase: SearchPhrase, subset: SearchPhrase): boolean {
  return subset.stems.length > 0 && isSubset(subset.stems, phrase.stems);
}

export function isSamePhrase(one: SearchPhrase, other: SearchPhrase): boolean {
  return containsPhrase(one, other) && containsPhrase(other, one);
}

/** Returns true if every word of the query is in one of the phrases. The last word may be incomplete. */
export function coversQuery(phrases: readonly SearchPhrase[], query: SearchPhrase): boolean {
  const lastWord = query.words.at(-1);
  if (lastWord === undefined) return false;
  const isLastWordStarted = phrases.some(({ words }) => words.some((word) => word.startsWith(lastWord)));
  return query.stems.every(
    (stem, index) =>
      (index === query.stems.length - 1 && isLastWordStarted) || phrases.some(({ stems }) => stems.includes(stem)),
  );
}
