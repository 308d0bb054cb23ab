import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { findClosestMatch } from "#src/core/util/closest-match.ts";
import { unique } from "#src/core/util/collections.ts";
import { normalizeForSearch } from "#src/core/util/search-match.ts";
import { searchComponents } from "./component-search.ts";
import { findPresets } from "./find-presets.ts";
import type { ComponentKind } from "./kind.ts";
import { upgradeComponent } from "./upgrade-component.ts";

/** Builds the component type lookups that the code for parsing and editing designs uses. Unknown IDs never throw. */
export function createKindDirectory(catalog: ReadonlyMap<string, ComponentKind>): KindDirectory {
  return {
    has: (kind) => catalog.has(kind),
    isContainer: (kind) => catalog.get(kind)?.isContainer ?? false,
    isSource: (kind) => catalog.get(kind)?.role === "source",
    findByAlias: (word) => findKindsByName(catalog, word),
    suggest: (word) => suggestKinds(catalog, word),
    checkSettings: (kind, settings) => catalog.get(kind)?.check(settings) ?? [],
    numberOf: (kind, settings, name) => numberOf(catalog.get(kind), settings, name),
    numericSettings: (kind) => numericFields(catalog.get(kind)).map((field) => field.name),
    upgradeComponent(node) {
      const kind = catalog.get(node.kind);
      return kind === undefined ? node : upgradeComponent(kind, node);
    },
  };
}

const maxNameLength = 64;

/**
 * Returns the search forms of a name: first with underscores as spaces, then also split at camel case. This order lets
 * both "DynamoDB" and "LoadBalancer" match.
 */
function searchFormsOf(word: string): readonly string[] {
  const short = word.slice(0, maxNameLength);
  const spaced = short.replaceAll("_", " ");
  return unique([spaced, spaced.replace(/(\p{Ll})(?=\p{Lu})/gu, "$1 ")]);
}

/** Returns the types that match the whole name, by ID or title first, then by alias, product name, or preset. */
function findKindsByName(catalog: ReadonlyMap<string, ComponentKind>, word: string): readonly string[] {
  for (const form of searchFormsOf(word)) {
    const titled = [...catalog.values()].find(({ id, title }) =>
      [id, title].map(normalizeForSearch).includes(normalizeForSearch(form)),
    );
    if (titled !== undefined) return [titled.id];
    const named = searchComponents(catalog.values(), form).filter((entry) => entry.named !== null);
    if (named.length > 0) return unique(named.map(({ choice }) => choice.kind));
  }
  return findPresets(catalog.values(), word).map(({ kind }) => kind.id);
}

const maxSuggestions = 3;

/** Suggests types, best first: exact name matches, then search matches, then the closest spelling. */
function suggestKinds(catalog: ReadonlyMap<string, ComponentKind>, word: string): readonly string[] {
  const named = findKindsByName(catalog, word);
  const found = searchFormsOf(word).flatMap((form) =>
    searchComponents(catalog.values(), form).map(({ choice }) => choice.kind),
  );
  const kinds = named.length > 0 ? named : unique(found);
  if (kinds.length > 0) return kinds.slice(0, maxSuggestions);
  const byTitle = [...catalog.values()].flatMap(({ id, title }) => [[id, id] as const, [title, id] as const]);
  const byKeyword = [...catalog.values()].flatMap(({ id, keywords }) => keywords.map((name) => [name, id] as const));
  const closestName = findClosestMatch(
    word,
    [...byTitle, ...byKeyword].map(([name]) => name),
  );
  return [...byTitle, ...byKeyword]
    .filter(([name]) => name === closestName)
    .map(([, id]) => id)
    .slice(0, 1);
}

function numericFields(kind: ComponentKind | undefined) {
  return (kind?.form ?? []).filter(({ input }) => input === "number" || input === "integer");
}

function numberOf(kind: ComponentKind | undefined, settings: unknown, name: string): number | null | undefined {
  const field = numericFields(kind).find((candidate) => candidate.name === name);
  if (kind === undefined || field === undefined) return undefined;
  const value = kind.check(settings).length === 0 ? kind.resolve(settings)[name] : field.defaultValue;
  return typeof value === "number" ? value : null;
}
