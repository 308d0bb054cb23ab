import { userSettings } from "#src/core/design/guesses.ts";
import type { SketchEdge, SketchNode } from "../sketch.ts";
import { hasAny, type Tokens, tokenize } from "../tokens.ts";

export const separateData: Tokens = tokenize(
  "session presence lock limit limiter ratelimit dedup dedupe idempotency leaderboard counter token quota hold",
);

/** Whether a cache has its own data, and not copies of a database's. An explicit hit rate outranks its name. */
export function holdsSeparateData({ target, label, record }: SketchEdge, hasExplicitMiss = false): boolean {
  if (hasUserHitRate(target)) return false;
  // Every request calls a cache by default, so "always" means that requests require it.
  const isRequired = !hasExplicitMiss && userSettings(record)["condition"] === "always";
  return isRequired || hasAny(target.name, separateData) || hasAny(label, separateData);
}

export function hasUserHitRate({ record }: SketchNode): boolean {
  return userSettings(record)["hitRatio"] !== undefined;
}

const isPlain = ({ values, label, skippedBy }: SketchEdge): boolean => values.size + label.size + skippedBy.size === 0;

/** If every caller of a cache also calls its database, the cache's own arrow to it shows the same misses again. */
export function repeatsMiss(edge: SketchEdge): boolean {
  const { kind, record, incoming } = edge.source;
  return (
    kind === "cache" &&
    edge.target.role === "store" &&
    isPlain(edge) &&
    !userSettings(record)["strategy"] &&
    incoming.length > 0 &&
    incoming.every(
      (lookup) =>
        !holdsSeparateData(lookup) &&
        lookup.source.outgoing.some((call) => call.target === edge.target && isPlain(call)),
    )
  );
}
