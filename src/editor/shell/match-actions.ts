import { descending, maxOf } from "#src/core/util/collections.ts";
import type { PaletteCommand } from "#src/editor/widgets/command-palette.tsx";
import {
  cachedSearchPhrase,
  containsPhrase,
  coversQuery,
  isSamePhrase,
  type SearchPhrase,
  toSearchPhrase,
} from "./search-phrase.ts";

/** Synonyms for the command palette's search, keyed by action ID. */
export interface SynonymTables {
  readonly terms: Readonly<Record<string, readonly string[]>>;
}

/** The actions that match a query, from the strongest kind of match to the weakest. The lists can overlap. */
interface ActionMatches {
  /** The query is the action's label. */
  readonly exact: readonly PaletteCommand[];
  /** The query is a standard term for the action, or an inflection of its label. */
  readonly term: readonly PaletteCommand[];
  /** The label has every word of the query, or the query is a keyword. */
  readonly word: readonly PaletteCommand[];
  /** Actions for which the query is the start of a synonym, or combines words from several synonyms. */
  readonly partial: readonly PaletteCommand[];
  /** The query contains a standard term among other words, as in "database latency". Longer terms rank first. */
  readonly mention: readonly PaletteCommand[];
}

interface IndexedAction {
  readonly action: PaletteCommand;
  readonly label: SearchPhrase;
  readonly terms: readonly SearchPhrase[];
  readonly keywords: readonly SearchPhrase[];
}

type Condition = (entry: IndexedAction) => boolean;

export function matchActions(actions: readonly PaletteCommand[], tables: SynonymTables, text: string): ActionMatches {
  const query = toSearchPhrase(text);
  const entries = actions.map((action) => indexAction(action, tables));
  const matching = (...conditions: readonly Condition[]) =>
    conditions.flatMap((condition) => entries.filter(condition)).map(({ action }) => action);
  const isLiteral = ({ literal }: SearchPhrase) => literal === query.literal;
  const isSame = (phrase: SearchPhrase) => isSamePhrase(phrase, query);
  const startsWithQuery = ({ literal }: SearchPhrase) => query.literal !== "" && literal.startsWith(query.literal);
  // A one-word query must match the start of a synonym. Otherwise, the component name "Orders" would match "call
  // order".
  const isOneWord = query.words.length === 1;
  return {
    exact: matching(({ label }) => isLiteral(label)),
    term: matching(
      ({ terms }) => terms.some(isLiteral),
      ({ label }) => isSame(label),
      ({ terms }) => terms.some(isSame),
    ),
    word: matching(
      ({ label }) => containsPhrase(label, query),
      ({ keywords }) => keywords.some(isSame),
      ({ label }) => coversQuery([label], query),
    ),
    partial: matching(
      ({ terms }) => terms.some((term) => term.words.length === query.words.length && coversQuery([term], query)),
      ({ terms }) => terms.some((term) => (isOneWord ? startsWithQuery(term) : coversQuery([term], query))),
      ({ label, terms, keywords }) => coversQuery([label, ...(isOneWord ? [] : terms), ...keywords], query),
    ),
    mention: entries
      .map((entry) => ({ action: entry.action, length: longestMention(entry, query) }))
      .filter(({ length }) => length > 0)
      .sort(descending(({ length }) => length))
      .map(({ action }) => action),
  };
}

function indexAction(action: PaletteCommand, { terms }: SynonymTables): IndexedAction {
  return {
    action,
    label: cachedSearchPhrase(action.label),
    terms: (terms[action.id] ?? []).map(cachedSearchPhrase),
    keywords: (action.keywords ?? []).map(cachedSearchPhrase),
  };
}

/**
 * Returns the length in characters of the action's longest label or synonym that appears in the query, or 0 if none
 * does.
 */
function longestMention({ label, terms }: IndexedAction, query: SearchPhrase): number {
  const mentioned = [label, ...terms].filter((phrase) => containsPhrase(query, phrase));
  return maxOf(mentioned, ({ words }) => words.join("").length, 0);
}
