import { normalizeForSearch } from "./search-match.ts";

type Rewrite = readonly [pattern: RegExp, replacement: string];

/** Stemming rules, applied in order. The minimum lengths keep short words such as "hour", "DNS", and "ring" intact. */
const stemRules: readonly Rewrite[] = [
  [/^practis/, "practic"],
  [/^grey$/, "gray"],
  [/(.{3}[iy])s(e[sdr]?|ing|ations?)$/, "$1z$2"],
  [/(.{3})our(s|ed|ing)?$/, "$1or$2"],
  [/(..t)re(s?)$/, "$1er$2"],
  [/(..)ie[sd]$/, "$1y"],
  [/(..[^s])s$/, "$1"],
  [/(.{3})(?:able|ability)$/, "$1ab"],
  [/^(.{4,}?)at(?:e|ed|ing|ion|or)$|^(.{3,}[st])ion$|^(.{3,}?)(?:ing|ed|e)$/, "$1$2$3"],
  [/(..)([b-df-hj-np-tv-z])\2$/, "$1$2"],
];

/** Splits text into lowercase words without punctuation: "Copy & paste" gives "copy" and "paste". */
export function tokenize(text: string): readonly string[] {
  const normalized = normalizeForSearch(text).replace(/['’]/g, "");
  return normalized.match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
}

/**
 * Maps the inflections and British spellings of a lowercase word to one key: "simulate", "simulation", and
 * "simulating" all give "simul".
 */
export function stemWord(word: string): string {
  return stemRules.reduce((stem, [pattern, replacement]) => stem.replace(pattern, replacement), word);
}
