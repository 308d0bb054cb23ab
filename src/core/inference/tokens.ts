import { getOrCreate } from "#src/core/util/collections.ts";
import { normalizeForSearch } from "#src/core/util/search-match.ts";

export type Tokens = ReadonlySet<string>;

const cache = new Map<string, Tokens>();
const maxCacheSize = 20_000;

/**
 * Splits a name or label into ordered, lowercase, singular tokens. For example, "getOrders" includes "get" and "order".
 */
export function tokenize(text: string): Tokens {
  const cached = cache.get(text);
  if (cached !== undefined) return cached;
  const spaced = text.replace(/(\p{Ll}{2})(?=\p{Lu}\p{Ll})/gu, "$1 ");
  // Include both the split and unsplit forms, because "PagerDuty" is one word but "OrderService" is two.
  const rawTokens = (spaced === text ? text : `${text} ${spaced}`).split(/[^\p{L}\p{N}]+/u);
  const tokens = new Set(rawTokens.filter((token) => token !== "").map((token) => singular(normalizeForSearch(token))));
  if (cache.size >= maxCacheSize) cache.clear();
  cache.set(text, tokens);
  return tokens;
}

function singular(token: string): string {
  if (token.length <= 3 || /(?:ss|us|is)$/.test(token)) return token;
  if (token.endsWith("ies")) return `${token.slice(0, -3)}y`;
  return token.replace(/(?<=ss|x|rch|tch|sh)es$|s$/, "");
}

export function hasAny(tokens: Tokens, vocabulary: Tokens): boolean {
  for (const token of tokens) if (vocabulary.has(token)) return true;
  return false;
}

/** Strips common endings, so that "upload", "uploading", and "uploader" match. */
export function stem(token: string): string {
  return token.replace(/(?<=\p{L}{4})(?:ing|ers?|ed|e)$/u, "");
}

const stems = new WeakMap<Tokens, Tokens>();

/** Returns the stems of a text's tokens, except for the `ignored` tokens. */
export function stemsOf(text: string, ignored?: Tokens): Tokens {
  const tokens = tokenize(text);
  if (ignored !== undefined) return new Set([...tokens].filter((token) => !ignored.has(token)).map(stem));
  return getOrCreate(stems, tokens, () => new Set([...tokens].map(stem)));
}

const baseNames = new WeakMap<Tokens, string>();
const ordinal = /^(?:[a-z]|\d+|[a-z]\d+|one|two|three|four|high|medium|low|priority)$/;

/** Strips numbering from a name, so that "Shard 1" and "Shard B" both become "shard". */
export function baseName(tokens: Tokens): string {
  return getOrCreate(baseNames, tokens, () =>
    [...tokens].flatMap((token) => (ordinal.test(token) ? [] : token.replace(/(?<=\p{L}{2})\d+$/u, ""))).join(" "),
  );
}
