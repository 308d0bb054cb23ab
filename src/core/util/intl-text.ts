import { once } from "./once.ts";

// These are created lazily, because loading the locale data takes longer than analyzing a small design.
const graphemeSegmenter = once(() => new Intl.Segmenter("en", { granularity: "grapheme" }));
const wordSegmenter = once(() => new Intl.Segmenter("en", { granularity: "word" }));

/** Yields each grapheme cluster, such as a letter with its accents or a flag emoji. */
export function* graphemesOf(text: string): Generator<string, void, undefined> {
  for (const { segment } of graphemeSegmenter().segment(text)) yield segment;
}

/** Splits text into words and separators, including in scripts that don't use spaces. */
export function segmentWords(text: string): readonly string[] {
  return Array.from(wordSegmenter().segment(text), ({ segment }) => segment);
}

export function joinWithAnd(items: Iterable<string>): string {
  const names = [...items];
  return names.length <= 2 ? names.join(" and ") : `${names.slice(0, -1).join(", ")}, and ${names.at(-1)}`;
}
