import { ascending } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { type MatchRank, matchesAllTerms, normalizeForSearch, rankMatch } from "#src/core/util/search-match.ts";
import { singularsOf } from "#src/core/util/words.ts";
import { findPresets } from "./find-presets.ts";
import type { ComponentKind } from "./kind.ts";
import { findEntries, splitWords } from "./names/name-table.ts";
import { productName } from "./product-name.ts";

/** A component type with an optional preset, as offered in lists and added to the canvas. */
export interface ComponentChoice {
  readonly kind: string;
  /** The title of one of the type's presets. */
  readonly preset?: string;
  /** A known product that has no preset of its own. */
  readonly product?: string;
}

/** One row in a component list or search result. */
export interface ComponentEntry {
  readonly choice: ComponentChoice;
  readonly title: string;
  /** The keyword that matched, if the title didn't: "Redis". */
  readonly hint: string;
  readonly summary: string;
  /** Whether the query is the full name of a product or a type. Null for a partial match. */
  readonly named: "product" | "kind" | null;
}

/** Search results within one component type. `ranks` sorts the types, by title match and then by product match. */
interface KindMatches {
  readonly ranks: readonly [title: number, product: number];
  readonly entries: readonly ComponentEntry[];
}

/**
 * Returns the types and presets that contain every query word, best match first. Titles rank above keywords and
 * presets, and earlier keywords rank higher. A query for a product name lists that product first.
 */
export function searchComponents(kinds: Iterable<ComponentKind>, query: string): readonly ComponentEntry[] {
  const normalizedQuery = normalizeForSearch(query);
  if (normalizedQuery === "") return [];
  const all = [...kinds];
  const exact = findPresets(all, query).filter(({ by }) => by === "id");
  if (exact.length > 0) return exact.map(({ kind, preset }) => presetEntry(kind, preset.title, "product"));
  // Try the query without its vendor or plural ending only if the exact query finds nothing.
  for (const form of [normalizedQuery, stripVendor(normalizedQuery), ...singularsOf(normalizedQuery)]) {
    const found = entriesFor(all, form);
    if (found.length > 0) return found;
  }
  return [];
}

/** Removes a vendor prefix, so that "AWS SQS" and "Apache Kafka" can match "SQS" and "Kafka". */
function stripVendor(query: string): string {
  return query.replace(/^(amazon|apache|aws|azure|google cloud|google|cloud|hashicorp|microsoft|netflix|oracle) /, "");
}

function entriesFor(kinds: readonly ComponentKind[], query: string): readonly ComponentEntry[] {
  return kinds
    .flatMap((kind) => searchKind(kind, query) ?? [])
    .sort(({ ranks: [title, product] }, { ranks }) => title - ranks[0] || product - ranks[1])
    .flatMap(({ entries }) => entries);
}

export function kindEntry(kind: ComponentKind, hint: string, isNamed = false): ComponentEntry {
  return { choice: { kind: kind.id }, title: kind.title, hint, summary: kind.summary, named: isNamed ? "kind" : null };
}

function presetEntry(kind: ComponentKind, title: string, named: ComponentEntry["named"]): ComponentEntry {
  return { choice: { kind: kind.id, preset: title }, title, hint: kind.title, summary: kind.summary, named };
}

/** Returns one normalized string per type, so that a search can skip most types without comparing each name. */
const searchTextOf = memoize((kind: ComponentKind): string =>
  normalizeForSearch([kind.title, kind.id, ...kind.keywords, ...kind.presets.map(({ title }) => title)].join(" ")),
);

/**
 * Returns a type's matching presets, best first. `defaultPreset` wins ties, and is the only result if no title matches.
 */
function matchPresets(
  kind: ComponentKind,
  query: string,
  defaultPreset: string | null,
): { title: string; match: MatchRank }[] {
  const rank = ({ title, match }: { title: string; match: MatchRank }): number =>
    rankOf(match, title === defaultPreset ? 0 : 1);
  const matching = kind.presets
    .map(({ title }) => ({
      title,
      match: rankMatch(title, query) ?? matchProductAndKind(title, kind.title, query.split(" ")),
    }))
    .filter(({ match }) => match !== null)
    .sort(ascending(rank));
  return matching.length === 0 && defaultPreset !== null ? [{ title: defaultPreset, match: 0 }] : matching;
}

function searchKind(kind: ComponentKind, query: string): KindMatches | null {
  const words = query.split(" ");
  if (!words.every((word) => searchTextOf(kind).includes(word))) return null;
  const byTitle = rankMatch(kind.title, query);
  const keywords = kind.keywords
    .map((text, index) => {
      const match = rankMatch(text, query);
      // Prefer the shortest completion: "red" ranks Redis above Redshift.
      const tieBreaker = match === 1 ? 1 - query.length / text.length : index / kind.keywords.length;
      return { text, rank: rankOf(match, tieBreaker) };
    })
    .sort(ascending(({ rank }) => rank));
  const entry = findEntries(splitWords(query)).find((found) => found.kind === kind.id && found.scope !== "preset-only");
  const presets = matchPresets(kind, query, entry?.nameClass === "product" ? entry.preset : null);
  // If two types share a keyword, prefer the type that the table of known names assigns to it.
  const rankOfSynonym = entry === undefined ? 0.5 : 0.25;
  const [keyword] = keywords;
  const hint = byTitle !== null || keyword === undefined || keyword.rank === noMatchRank ? "" : keyword.text;
  const matchesKind = kind.keywords.some((text) => {
    const names = `${kind.title} ${kind.id} ${text}`;
    return rankMatch(names, query) !== null || matchesAllTerms(names, words);
  });
  if (!matchesKind && presets.length === 0) return null;
  // An exact synonym outranks titles that only contain the word: "api" means a service.
  const isExactSynonym = kind.keywords.some((text) => rankMatch(text, query) === 0);
  const isNamed = byTitle === 0 || isExactSynonym;
  const products = presets.map(({ title }): ComponentEntry => {
    const name = stripVendor(normalizeForSearch(productName(title)));
    const named =
      name === stripVendor(query) || (isExactSynonym && name.startsWith(query)) ? "product" : isNamed ? "kind" : null;
    return presetEntry(kind, title, named);
  });
  const hinted = findEntries(splitWords(hint)).find((found) => found.kind === kind.id && found.nameClass === "product");
  if (hinted && presets.every(({ title }) => !matchesAllTerms(`${title} ${kind.title}`, words))) {
    const row = products[0] ?? kindEntry(kind, hint, isNamed);
    products[0] = {
      ...row,
      choice: { ...row.choice, product: hinted.spelling },
      title: hinted.spelling,
      hint: kind.title,
    };
  }
  // A type that matches only part of a product's name would repeat that product's row.
  const kindEntries = matchesKind && (!hinted || isNamed) ? [kindEntry(kind, hint, isNamed)] : [];
  const isProduct = byTitle === null && (hinted || rankOf(presets[0]?.match ?? null, 0) < rankOf(3, 0));
  return {
    ranks: [
      isExactSynonym && byTitle !== 0 ? rankOfSynonym : (byTitle ?? 3),
      Math.min(keyword?.rank ?? noMatchRank, rankOf(presets[0]?.match ?? null, 1)),
    ],
    entries: isProduct ? [...products, ...kindEntries] : [...kindEntries, ...products],
  };
}

const noMatchRank = 100;

/** Converts a match to a sort key, where lower is better. `tieBreaker`, from 0 to 1, orders equal matches. */
function rankOf(match: MatchRank, tieBreaker: number): number {
  return match === null ? noMatchRank : 2 * match + tieBreaker;
}

/** Matches queries such as "redis cache", in which one word names the product and another names the type. */
function matchProductAndKind(preset: string, kind: string, words: readonly string[]): MatchRank {
  return words.some((word) => matchesAllTerms(preset, [word])) && matchesAllTerms(`${preset} ${kind}`, words)
    ? 3
    : null;
}
