import { GenerationalCache } from "#src/core/util/generational-cache.ts";
import { separateCamelCase, singular, toTokens } from "#src/core/util/words.ts";
import { splitJoined } from "./name-table.ts";

export type Tokens = ReadonlySet<string>;

const cache = new Map<string, Tokens>();
const maxCacheSize = 20_000;

/**
 * Splits a name or label into ordered, lowercase, singular tokens. For example, "getOrders" includes "get" and "order".
 */
export function tokenize(text: string): Tokens {
  const cached = cache.get(text);
  if (cached !== undefined) return cached;
  const spaced = separateCamelCase(text);
  // Include both the split and unsplit forms, because "PagerDuty" is one word but "OrderService" is two.
  const tokens = new Set(
    toTokens(spaced === text ? text : `${text} ${spaced}`)
      .flatMap(splitJoined)
      .map(singular),
  );
  if (cache.size >= maxCacheSize) cache.clear();
  cache.set(text, tokens);
  return tokens;
}

/** Matches "/books", "api/books", and a URL, but not "read/write" or "5 /s". */
const urlPath = /^\/$|(?<![^\s(,:"'])(?:https?:|api|v\d|[\w.-]{1,99}\.[a-z]{2,9})?\/(?!s\b)[^\s,)]+/gi;

/** A path names a route, so it says nothing about the call: "/books" isn't the verb "book". */
export const withoutPaths = (label: string): string => label.replace(urlPath, "");

export function hasAny(tokens: Tokens, vocabulary: Tokens): boolean {
  if (tokens.size === 0) return false;
  for (const token of tokens) if (vocabulary.has(token)) return true;
  return false;
}

const stemsByToken = new GenerationalCache<string>(5000);

/** Strips common endings, so that "upload", "uploading", and "uploader" match. */
export function stem(token: string): string {
  return stemsByToken.getOrCreate(token, () => token.replace(/(?<=\p{L}{4})(?:ing|ers?|ed|e)$/u, ""));
}

const stems = new WeakMap<Tokens, Tokens>();

/** Returns the stems of a text's tokens, except for the `ignored` tokens. */
export function stemsOf(text: string, ignored?: Tokens): Tokens {
  const tokens = tokenize(text);
  if (ignored !== undefined) return new Set([...tokens].filter((token) => !ignored.has(token)).map(stem));
  return stems.getOrInsertComputed(tokens, () => new Set([...tokens].map(stem)));
}

const baseNames = new WeakMap<Tokens, string>();
const ordinal = /^(?:[a-z]|\d+|[a-z]\d+|one|two|three|four|high|medium|low|priority)$/;

/** Strips numbering from a name, so that "Shard 1" and "Shard B" both become "shard". */
export function baseName(tokens: Tokens): string {
  return baseNames.getOrInsertComputed(tokens, () =>
    [...tokens].flatMap((token) => (ordinal.test(token) ? [] : token.replace(/(?<=\p{L}{2})\d+$/u, ""))).join(" "),
  );
}
