import { isObject } from "#src/core/util/collections.ts";
import type { ImportedGraph } from "./imported-graph.ts";

/** Each pattern's first group is the text to keep before the login. */
const loginPatterns: readonly RegExp[] = [
  /(:\/\/)[^\s/@:]{0,200}:[^\s/]{1,200}@/g,
  // A password can contain a slash. A port or its placeholder looks the same, as in "http://api:80/@me".
  /(:\/\/)[\w.-]{0,200}:(?!\d+\/|[{$<])[^\s@]{1,200}@/g,
  // A token can be the whole login. Other schemes put a resource there, as in "abfss://container@account".
  /(\bhttps?:\/\/)[\w.%-]{1,200}@/gi,
  // The connection string of Go's MySQL driver has no scheme.
  /(^|[^\w.-])[\w.-]{1,200}:\S{1,200}@(?=tcp\()/g,
];

/** Each pattern's first group is a prefix that identifies the secret after it. */
const prefixedSecrets: readonly RegExp[] = [
  /\b([rs]k_(?:live|test)_|gh[opsru]_|github_pat_|glpat-|xox[abprs]-|sk-(?:ant|proj)-)[\w-]{10,}/g,
  /\b(hooks\.slack\.com\/services\/|discord\.com\/api\/webhooks\/)[\w/-]+/g,
  // Unlike a word, Base64 has a digit or a capital after its first character.
  /\b([Aa]uthorization: Basic )[\w+/][a-z]*[A-Z\d][\w+/=]{5,}/g,
];

/** "key" alone also names a shard key or a cache key, so it needs a prefix or a query string. */
const namedValue =
  /((?:passw(?:or)?d|pwd|secret|token|(?:api|access|account|secret|private)[ _-]?key|[?&](?:key|sig|[\w-]{0,20}(?:signature|credential)))["']?( ?= ?|: |:(?=["']))["']?|\bBearer )([^\s&;,"'(){}<>]+)/gi;

/** Removes the credentials that authors paste into diagrams, such as a connection string's password. */
export function removeCredentials(text: string): string {
  const withoutLogins = loginPatterns.reduce((rest, pattern) => rest.replace(pattern, "$1"), text);
  const withoutTokens = prefixedSecrets.reduce((rest, pattern) => rest.replace(pattern, "$1…"), withoutLogins);
  return withoutTokens.replace(namedValue, (pair, name: string, operator, value: string) => {
    // Prose has the same form as a credential, as in "Reset password: sends an email" and "Bearer token".
    const isSecret = operator === "=" || (value.length >= 6 && /\d/.test(value) && /[a-z]/i.test(value));
    return isSecret ? `${name}…` : pair;
  });
}

/** Cleans every text in a graph. That includes the keys, because a diagram can identify a shape by its label. */
export function withoutCredentials(graph: ImportedGraph): ImportedGraph {
  const clean = (value: unknown): unknown => {
    if (typeof value === "string") return removeCredentials(value);
    if (!isObject(value)) return value;
    if (Array.isArray(value)) return value.map(clean);
    // Per-journey settings are keyed by journey, so their keys must change along with the journeys' keys.
    return Object.fromEntries(Object.entries(value).map(([key, field]) => [removeCredentials(key), clean(field)]));
  };
  return clean(graph) as ImportedGraph;
}
