import { isObject } from "#src/core/util/collections.ts";
import type { ImportedGraph } from "./imported-graph.ts";

const urlCredentials = /:\/\/[^\s/@:]{0,200}:[^\s/]{1,200}@/g;
/** "key" alone also names a shard key or a cache key, so it needs a prefix or a query string. */
const namedValue =
  /((?:passw(?:or)?d|pwd|secret|token|(?:api|access|account|secret|private)[ _-]?key|[?&](?:key|sig))["']?( ?= ?|: |:(?=["']))["']?|\bBearer )([^\s&;,"'(){}<>]+)/gi;

/** Removes the credentials that authors paste into diagrams, such as a connection string's password. */
export function removeCredentials(text: string): string {
  return text.replace(urlCredentials, "://").replace(namedValue, (pair, name: string, operator, value: string) => {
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
