import { matchesAllTerms, normalizeForSearch, rankMatch } from "#src/core/util/search-match.ts";
import { stemWord, tokenize } from "#src/core/util/search-stems.ts";

interface SearchableCommand {
  readonly label: string;
  readonly keywords?: readonly string[];
  /** If set, the command is disabled. */
  readonly disabledReason?: string | undefined;
}

const noMatchRank = 100;

/**
 * Returns the commands that match a query, ranked by label, then by keywords, then by word stems. Disabled commands
 * come last. An empty query matches every command.
 */
export function rankCommands<Command extends SearchableCommand>(
  commands: readonly Command[],
  query: string,
): readonly Command[] {
  const normalizedQuery = normalizeForSearch(query);
  const stems = tokenize(query).map(stemWord);
  return commands
    .map((command) => ({ command, rank: normalizedQuery === "" ? 0 : rankOf(command, normalizedQuery, stems) }))
    .filter(({ rank }) => rank < noMatchRank)
    .sort((one, other) => isDisabled(one.command) - isDisabled(other.command) || one.rank - other.rank)
    .map(({ command }) => command);
}

function isDisabled({ disabledReason }: SearchableCommand): number {
  return disabledReason === undefined ? 0 : 1;
}

function rankOf(
  { label, keywords = [] }: SearchableCommand,
  normalizedQuery: string,
  stems: readonly string[],
): number {
  const byLabel = rankMatch(label, normalizedQuery);
  const byKeyword = keywords.map((text) => rankMatch(text, normalizedQuery) ?? noMatchRank);
  const best = Math.min(2 * (byLabel ?? noMatchRank), ...byKeyword.map((match) => 2 * match + 1), 2 * noMatchRank);
  if (best < noMatchRank) return best;
  const text = [label, ...keywords].join(" ");
  if (matchesAllTerms(text, normalizedQuery.split(" "))) return 8;
  const words = tokenize(text);
  return stems.length > 0 && stems.every((stem) => words.some((word) => stemWord(word) === stem)) ? 9 : noMatchRank;
}
