import { userSettings } from "#src/core/design/guesses.ts";
import { clientsOf, guess, isService, type SketchEdge, type SketchNode, takesQueries } from "../sketch.ts";
import { hasAny, tokenize } from "../tokens.ts";
import { labeledOperation } from "./guess-from-labels.ts";
import { isPossibleCall } from "./imported-calls.ts";
import { guessJourneys, isOverhead, isUndecided, type Visit } from "./node-traffic.ts";
import { isSideEffect } from "./side-calls.ts";

/** Guesses what a component's caches hold, and which calls they save. */
export function guessCacheCalls(visit: Visit): void {
  if (visit.node.kind === "cdn") guessPurges(visit);
  const caches = visit.calls.filter(({ target }) => target.role === "cache");
  const [first] = caches;
  if (visit.node.role !== "server" || first === undefined) return;
  const isLookup = hasUserHitRate(first.target) || visit.calls.some(isOnMiss);
  // Every request calls a cache by default, so "always" with no hit rate means that requests require it.
  const isSeparate = (edge: SketchEdge): boolean =>
    holdsSeparateData(edge) || (!isLookup && userSettings(edge.record)["condition"] === "always");
  if ((visit.hasReads || !isLookup) && caches.every(isSeparate)) {
    for (const edge of visit.calls)
      if (takesQueries(edge.target) && !hasAny(edge.target.name, separateData) && isUndecided(edge))
        guess(edge, "condition", "always", "separate-cache");
  } else if (caches.length === 1 && first.target.kind === "cache") {
    guessLookup(visit, first);
    guessRecomputed(visit, first);
  }
  guessUncachedCalls(visit, first.target);
}

function isOnMiss({ values }: SketchEdge): boolean {
  return values.get("condition") === "miss";
}

/** A hit rate implies that the caller survives a miss, even if no call depends on it. It then survives an outage too. */
function guessRecomputed({ node, calls, hasReads }: Visit, lookup: SketchEdge): void {
  const cache = lookup.target;
  if (!hasUserHitRate(cache) || cache.outgoing.length > 0 || node.listed.size > 0 || calls.some(isOnMiss)) return;
  const reads = ({ values }: SketchEdge): boolean => (values.get("operation") ?? (hasReads && "read")) === "read";
  const queries = calls.filter(({ target }) => takesQueries(target));
  if (reads(lookup) && queries.length > 0 && queries.every((edge) => edge.values.has("condition") || !reads(edge)))
    guess(lookup, "optional", true, "recomputed");
}

/** If another call takes the cache's misses, or a percentage equals the miss ratio, it counts all requests. */
function guessUncachedCalls({ calls }: Visit, cache: SketchNode): void {
  const missRatio = 1 - Number(userSettings(cache.record)["hitRatio"]);
  for (const edge of calls) {
    const fraction = Number(edge.values.get("calls"));
    if (!(takesQueries(edge.target) && isUndecided(edge) && fraction < 1)) continue;
    if (calls.some(isOnMiss) || Math.abs(fraction - missRatio) < 1e-9) guess(edge, "condition", "always", "uncached");
  }
}

const separateData = tokenize(
  "session presence lock limit limiter ratelimit dedup dedupe idempotency leaderboard counter token quota hold",
);

function holdsSeparateData({ target, label }: SketchEdge): boolean {
  return hasAny(target.name, separateData) || hasAny(label, separateData);
}

export function hasUserHitRate({ record }: SketchNode): boolean {
  return userSettings(record)["hitRatio"] !== undefined;
}

const sinkKinds: ReadonlySet<string> = new Set(["search-index", "data-warehouse", "time-series-database"]);

/** A hit rate or a call on miss must have an effect: something reads the cache, and a hit saves a call. */
function guessLookup({ calls, hasReads }: Visit, lookup: SketchEdge): void {
  const cache = lookup.target;
  const misses = calls.filter(isOnMiss);
  if (misses.length === 0 && !hasUserHitRate(cache)) return;
  if (labeledOperation(lookup) === "write" || !isUndecided(lookup)) return;
  const others = calls.filter((edge) => edge !== lookup && !isOverhead(edge));
  const sources = others.filter(
    (edge) =>
      isUndecided(edge) &&
      !["calls", "mode", "batch"].some((key) => edge.values.has(key)) &&
      labeledOperation(edge) !== "write",
  );
  const needsOrigin = misses.length === 0 && cache.outgoing.length === 0;
  if (!hasReads) {
    // If another component can read the cache, this one may only update it.
    const isUpdated = cache.incoming.length > 1 || userSettings(cache.record)["strategy"] !== undefined;
    if (isUpdated && misses.length === 0) return;
    // The write must still go somewhere, so a database is the cache's origin only if another call takes the write.
    const store = sources.find(({ target }) => takesQueries(target) && !sinkKinds.has(target.kind));
    const isWrittenElsewhere = others.some(
      (edge) => edge !== store && (edge.target.role === "broker" || takesQueries(edge.target)),
    );
    const origins = needsOrigin && isWrittenElsewhere && store !== undefined ? [store] : misses;
    for (const edge of [lookup, ...origins]) guess(edge, "operation", "read", "lookup");
  }
  // The engine puts a database behind the cache by default, but not a service.
  if (!needsOrigin || others.some(({ target }) => takesQueries(target))) return;
  const [origin, other] = sources.filter(
    (edge) => (isService(edge.target) || edge.target.role === "external") && !isSideEffect(edge),
  );
  if (origin === undefined || other !== undefined || calls.indexOf(origin) < calls.indexOf(lookup)) return;
  guess(origin, "condition", "miss", "lookup");
  if (!hasReads) guess(origin, "operation", "read", "lookup");
}

/** A CDN passes on its clients' writes. A write from a service is a purge, which ends there. */
function guessPurges({ node, flows, calls }: Visit): void {
  // An imported diagram often has a box for the website between the client and the CDN.
  if (node.incoming.every((edge) => isPossibleCall(edge) && edge.source.kind === "web-server")) return;
  const clients = clientsOf(node).map(({ record }) => record.id);
  const passed = flows.filter(({ journey, operation }) => operation === "read" || clients.includes(journey.source));
  if (passed.length > 0 && passed.length < flows.length) for (const edge of calls) guessJourneys(edge, passed, "purge");
}
