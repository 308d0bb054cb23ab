import { editDistance } from "#src/core/util/closest-match.ts";
import { descending, isSubset, maxOf } from "#src/core/util/collections.ts";
import { singular, toTokens } from "#src/core/util/words.ts";
import { guidePages } from "./contents.ts";
import { claimsOf, type GuidePage } from "./page.ts";

/** Question words and other common words that the search ignores. */
const stopWords = new Set(
  "a an and are at be between by can difference do does for how i in is it many much my need not of on or should the to too use versus vs we what when where which why with".split(
    " ",
  ),
);

const maxQueryLength = 200;

/** Strips suffixes so that "caching" and "caches" match "cache", and "queries" matches "query". */
function stemOf(word: string): string {
  const stem = singular(word).replace(/(?:ing|ed|e)$/, "");
  return stem.length < 3 ? word : stem;
}

function stemsOf(text: string): readonly string[] {
  return toTokens(text)
    .filter((word) => !stopWords.has(word))
    .map(stemOf);
}

const entries = guidePages.map((page) => {
  const names = page.keywords.split(", ").map(stemsOf);
  const bodyTexts = page.blocks.flatMap((block) =>
    block.type === "choice"
      ? block.selection.options.map(({ title, examples }) => `${title} ${examples}`)
      : claimsOf(block).map(([text]) => text),
  );
  return {
    page,
    names,
    title: stemsOf(page.title),
    // Also index short keywords without separators, so that "pubsub" matches "pub/sub".
    words: [
      ...names.flat(),
      ...names.filter((name) => name.every((word) => word.length < 4)).map((name) => name.join("")),
    ],
    text: stemsOf([page.lead, ...bodyTexts].join(" ")),
  };
});

type Entry = (typeof entries)[number];

/** The lowest search score that a keyword or title match can get. Body text matches score less. */
const minTopicWeight = 2;

function weightOf({ title, words, text }: Entry, stem: string): number {
  const matchStrength = (indexedStems: readonly string[]) => {
    if (indexedStems.includes(stem)) return 1;
    return indexedStems.some((word) => word.startsWith(stem)) ? 0.5 : 0;
  };
  return 6 * matchStrength(words) + 4 * matchStrength(title) || matchStrength(text);
}

/**
 * Corrects a search term that matches nothing to a keyword that's one edit away, or to one whose "ing" suffix is partly
 * typed.
 */
function correctTypo(stem: string): string {
  if (stem.length < 4 || entries.some((entry) => weightOf(entry, stem) > 0)) return stem;
  const isNear = (word: string) =>
    `${word}ing`.startsWith(stem) || (word[0] === stem[0] && editDistance(word, stem) === 1);
  return entries.flatMap(({ words }) => words).find(isNear) ?? stem;
}

interface GuideHit {
  readonly page: GuidePage;
  /**
   * How well the page matches. `named`: the query matches a keyword phrase. `about`: every query term is in the
   * keywords or title.
   */
  readonly match: "named" | "about" | "loose";
}

/**
 * Returns matching pages, best first. A page that matches only some terms is included if it has the top score, or at
 * least half of it if no page matches every term.
 */
export function searchGuide(query: string): readonly GuideHit[] {
  const typedStems = stemsOf(query.slice(0, maxQueryLength));
  const stems = typedStems.map(correctTypo);
  const hits = entries.flatMap((entry) => {
    const weights = stems.map((stem) => weightOf(entry, stem));
    if (!weights.some((weight) => weight > 0)) return [];
    const phraseLength = maxOf(entry.names, (name) => (isSubset(name, stems) ? name.length : 0));
    const matchesAllTerms = weights.every((weight) => weight >= minTopicWeight);
    const isAsTyped = matchesAllTerms && isSubset(typedStems, stems);
    const match: GuideHit["match"] = !isAsTyped ? "loose" : phraseLength >= stems.length ? "named" : "about";
    return {
      page: entry.page,
      match,
      isAbout: matchesAllTerms,
      score: weights.reduce((total, weight) => total + weight, 10 * phraseLength),
    };
  });
  const best = maxOf(hits, ({ score }) => score);
  const hasFullMatch = hits.some(({ isAbout: matchesAllTerms }) => matchesAllTerms);
  return hits
    .filter(({ isAbout: matchesAllTerms, score }) => matchesAllTerms || score >= (hasFullMatch ? best : best / 2))
    .sort(descending(({ score }) => score));
}

/** Returns up to three strong matches for mixed result lists, such as the command palette. */
export function findStrongGuideMatches(query: string): readonly GuideHit[] {
  return searchGuide(query)
    .filter(({ match }) => match === "named" || (match === "about" && query.length > 3))
    .slice(0, 3);
}
