import { singular, toTokens } from "./words.ts";

type Rewrite = readonly [pattern: RegExp, replacement: string];

/** Stemming rules, applied in order. The minimum lengths keep short words such as "hour", "DNS", and "ring" intact. */
const stemRules: readonly Rewrite[] = [
  [/^practis/, "practic"],
  [/^grey$/, "gray"],
  [/(.{3}[iy])s(e[sdr]?|ing|ations?)$/, "$1z$2"],
  [/(.{3})our(s|ed|ing)?$/, "$1or$2"],
  [/(..t)re(s?)$/, "$1er$2"],
  [/(..)ied$/, "$1y"],
  [/(.{3})(?:able|ability)$/, "$1ab"],
  [/^(.{4,}?)at(?:e|ed|ing|ion|or)$|^(.{3,}[st])ion$|^(.{3,}?)(?:ing|ed|e)$/, "$1$2$3"],
  [/(..)([b-df-hj-np-tv-z])\2$/, "$1$2"],
];

/** Splits a query or label into words, and keeps a contraction such as "can't" in one piece. */
export function tokenize(text: string): readonly string[] {
  return toTokens(text.replace(/['’]/g, ""));
}

/**
 * Maps the inflections and British spellings of a lowercase word to one key: "simulate", "simulation", and
 * "simulating" all give "simul".
 */
export function stemWord(word: string): string {
  return stemRules.reduce((stem, [pattern, replacement]) => stem.replace(pattern, replacement), singular(word));
}
