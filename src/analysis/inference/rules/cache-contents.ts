import { catalog } from "#library/catalog.ts";
import { canCacheAside } from "#src/core/component-api/cache-aside.ts";
import { hasAny, type Tokens, tokenize } from "#src/core/component-api/names/tokens.ts";
import type { Settings } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { isSync, type SketchEdge, type SketchNode } from "../sketch.ts";
import { onlyUpdates } from "./guess-from-labels.ts";
import { getsOnlyLogins } from "./product-guesses.ts";
import { isAuthService } from "./serving-nodes.ts";

const credentials = tokenize("session token");
const otherState = tokenize(
  "presence lock limit limiter ratelimit dedup dedupe idempotency leaderboard counter quota hold",
);

export const separateData: Tokens = new Set([...credentials, ...otherState]);

/**
 * Returns the words for data that a caller's database doesn't have. Credentials are what an authentication service
 * looks up, unless it gets only logins, which no cached session can answer.
 */
function separateDataOf(caller: SketchNode): Tokens {
  return isAuthService(caller) && !getsOnlyLogins(caller) ? otherState : separateData;
}

/** Whether a cache has its own data, and not copies of a database's. An explicit hit rate outranks its name. */
export function holdsSeparateData(edge: SketchEdge, hasExplicitMiss = false): boolean {
  const { source, target, label, record } = edge;
  if (hasUserHitRate(target)) return false;
  // Every request calls a cache by default, so "always" means that requests require it.
  const isRequired = !hasExplicitMiss && userSettings(record)["condition"] === "always";
  const separate = separateDataOf(source);
  return isRequired || hasAny(target.name, separate) || hasAny(label, separate) || onlyUpdates(edge);
}

export function hasUserHitRate({ record }: SketchNode): boolean {
  return userSettings(record)["hitRatio"] !== undefined;
}

/** Whether the node is a cache whose strategy is cache-aside, or isn't set. */
function allowsCacheAside({ kind, record }: SketchNode): boolean {
  if (kind !== "cache") return false;
  const settings = definedFields({ strategy: userSettings(record)["strategy"] });
  return catalog.get(kind)?.edges(settings).cacheAside === true;
}

/** An in-line cache must fetch its own misses if a caller runs no application code. */
export function guessStrategy(cache: SketchNode): Settings {
  if (!cache.outgoing.some(isSync)) return {};
  const callersOf = (node: SketchNode): readonly SketchNode[] =>
    allowsCacheAside(node) ? node.incoming.filter(isSync).map(({ source }) => source) : [];
  const callers = [...reachableFrom(callersOf(cache), callersOf)];
  return callers.every((caller) => canCacheAside(caller) || allowsCacheAside(caller))
    ? {}
    : { strategy: "read-through" };
}

const isPlain = ({ values, label, skippedBy }: SketchEdge): boolean => values.size + label.size + skippedBy.size === 0;

/** If every caller of a cache also calls its database, the cache's own arrow to it shows the same misses again. */
export function repeatsMiss(edge: SketchEdge): boolean {
  const { incoming } = edge.source;
  return (
    allowsCacheAside(edge.source) &&
    edge.target.role === "store" &&
    isPlain(edge) &&
    incoming.length > 0 &&
    incoming.every(
      (lookup) =>
        !holdsSeparateData(lookup) &&
        lookup.source.outgoing.some((call) => call.target === edge.target && isPlain(call)),
    )
  );
}
