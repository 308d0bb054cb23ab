import { catalog } from "#library/catalog.ts";
import { queryStoreKinds } from "#library/families.ts";
import { cacheTierOf } from "#src/analysis/sets/peer-key.ts";
import { type Callee, cacheBehind, isBehindCache, isCacheAside } from "#src/core/component-api/cache-aside.ts";
import { hasAny } from "#src/core/component-api/names/tokens.ts";
import type { JsonValue } from "#src/core/design/document.ts";
import { cacheMissRule, userSettings } from "#src/core/design/guesses.ts";
import { ascending, definedFields, unique } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import {
  guess,
  hasExplicitShare,
  isCall,
  isService,
  isSync,
  type SketchEdge,
  type SketchNode,
  takesQueries,
} from "../sketch.ts";
import { guessStrategy, hasUserHitRate, holdsSeparateData, separateData } from "./cache-contents.ts";
import { labeledOperation } from "./guess-from-labels.ts";
import { isOverhead, isUndecided, limitToJourneys, operationsOn, type Visit } from "./node-traffic.ts";
import { isPassThrough } from "./pass-through.ts";
import { isSideEffect } from "./side-calls.ts";

interface CalledNode extends Callee {
  readonly node: SketchNode;
}

const callees = new WeakMap<SketchNode, CalledNode>();

function calleeOf(node: SketchNode): CalledNode {
  return callees.getOrInsertComputed(node, () => {
    const kind = catalog.get(node.kind);
    const strategy = node.kind === "cache" ? strategyOf(node) : undefined;
    const expectations = kind?.edges(definedFields({ strategy })) ?? { incomingMode: "synchronous" };
    const hitRatio = isPassThrough(node) ? 0 : null;
    return { node, kind: kind ?? { role: node.role, category: "compute" }, expectations, hitRatio };
  });
}

/** A strategy that was guessed from the callers can be outdated. */
function strategyOf(cache: SketchNode): JsonValue | undefined {
  const { settings, guessed } = cache.record;
  const stored = guessed?.["strategy"] === "worker" ? undefined : settings?.["strategy"];
  return stored ?? (guessed === undefined ? undefined : guessStrategy(cache)["strategy"]);
}

const targetsOf = ({ node }: CalledNode): readonly CalledNode[] => node.outgoing.map(({ target }) => calleeOf(target));

/** Whether the caller's other calls can depend on a hit or a miss of this one. */
export function isCacheAsideCall(edge: SketchEdge): boolean {
  const cache = cacheBehind(calleeOf(edge.target), targetsOf);
  return cache !== null && isSync(edge) && isCacheAside(cache, targetsOf);
}

/** Decides which calls a cache hit saves. It runs last, because that depends on which calls the reads make. */
export function guessMisses({ node, flows, calls }: Visit): void {
  if (node.role === "router" || node.role === "broker") return;
  if (node.role === "cache") {
    // An explicit hit rate says that the percentages divide the misses.
    if (!hasUserHitRate(node) && node.kind !== "reverse-proxy")
      for (const edge of calls.filter(hasExplicitShare)) guess(edge, "condition", "always", "percentage");
    return;
  }
  const reads = calls.filter((edge) => isSync(edge) && flows.some((flow) => operationsOn(edge, flow).includes("read")));
  const lookups = calls.filter(isCacheAsideCall);
  const readLookups = lookups.filter((edge) => reads.includes(edge));
  const hasExplicitMiss = calls.some(isOnMiss);
  const holdsCopies = (edge: SketchEdge): boolean => !holdsSeparateData(edge, hasExplicitMiss);
  if (lookups.length === 0 || (readLookups.length === 0 && lookups.some(holdsCopies))) return;
  const saving = readLookups.filter(holdsCopies);
  const nextTiers = chainTiers(saving);
  const findReadTargets = (): readonly CalledNode[] => reads.map(({ target }) => calleeOf(target));
  for (const edge of reads.length > 0 ? reads : calls.filter(isSync)) {
    if (!isBehindCache(calleeOf(edge.target), targetsOf, findReadTargets)) continue;
    const nearest = saving.findLast((other) => calls.indexOf(other) < calls.indexOf(edge)) ?? saving[0];
    const cache = nearest && [...reachableFrom([nearest], (tier) => nextTiers.get(tier) ?? [])].at(-1);
    if (hasExplicitShare(edge)) guess(edge, "condition", "always", "percentage");
    else if (cache === undefined && !hasAny(edge.target.name, separateData))
      guess(edge, "condition", "always", "separate-cache");
    else if (readLookups.length > 0 && guess(edge, "condition", "miss", cacheMissRule)) {
      const isAmbiguous = cache?.target.role === "cache" && (saving.length < readLookups.length || cache !== nearest);
      if (isAmbiguous) guess(edge, "of", cache.target.record.id, cacheMissRule);
    }
  }
  // A hit rate implies that the caller survives a miss, even if no call depends on it. It then survives an outage too.
  if (node.listed.size === 0 && !calls.some(isOnMiss) && calls.some(({ target }) => takesQueries(target)))
    for (const edge of readLookups)
      if (hasUserHitRate(edge.target) && edge.target.outgoing.length === 0) guess(edge, "optional", true, "recomputed");
}

/** Looks up each cache tier only on a miss of the one before it. Returns the lookup that follows each lookup. */
function chainTiers(lookups: readonly SketchEdge[]): ReadonlyMap<SketchEdge, readonly SketchEdge[]> {
  const tierOf = ({ target }: SketchEdge): number => cacheTierOf(target, target.name) ?? 0;
  const tiers = lookups.filter((edge) => tierOf(edge) > 0).sort(ascending(tierOf));
  const nextTiers = new Map<SketchEdge, readonly SketchEdge[]>();
  // Two caches of one tier hold different data, or divide the keys.
  if (unique(tiers.map(tierOf)).length < tiers.length) return nextTiers;
  for (const [index, edge] of tiers.entries()) {
    const previous = tiers[index - 1];
    if (previous === undefined || hasExplicitShare(edge)) continue;
    if (guess(edge, "condition", "miss", cacheMissRule)) guess(edge, "of", previous.target.record.id, cacheMissRule);
    if (isOnMiss(edge)) nextTiers.set(previous, [edge]);
  }
  return nextTiers;
}

export function isOnMiss({ values }: SketchEdge): boolean {
  return values.get("condition") === "miss";
}

/** Whether a write over this connection can end in a data store or a broker, and so must not depend on a miss. */
function storesWrites({ target }: SketchEdge): boolean {
  const findTargets = ({ outgoing }: SketchNode): readonly SketchNode[] =>
    outgoing.filter((edge) => isCall(edge) && !isOverhead(edge)).map((edge) => edge.target);
  return [...reachableFrom([target], findTargets)].some((node) => takesQueries(node) || node.role === "broker");
}

/**
 * By default, a write updates a cache and always calls its origin. If an origin that's marked "on miss" stores nothing,
 * such as a supplier's API, a write looks up its data as a read does.
 */
export function guessLookupsOfWrites({ node, calls, flows, hasReads, hasWrites }: Visit): void {
  if (node.role !== "server" || !hasWrites) return;
  const caches = calls.filter(({ target }) => target.kind === "cache");
  const lookups = caches.length === 1 ? caches : caches.filter((edge) => !holdsSeparateData(edge, true));
  if (lookups.length === 0) return;
  const behindCaches = lookups.flatMap(({ target }) => target.outgoing.filter(isCall));
  const origins = [...calls, ...behindCaches].filter((edge) => isOnMiss(edge) && !lookups.includes(edge));
  const fetches = origins.filter((edge) => !storesWrites(edge));
  if (fetches.length === 0) return;
  const isUpdated = fetches.length < origins.length || behindCaches.some(storesWrites);
  const canRead = (edge: SketchEdge): boolean =>
    (isUndecided(edge) || isOnMiss(edge)) && (edge.values.get("operation") ?? labeledOperation(edge)) !== "write";
  if (!isUpdated && lookups.every(canRead)) {
    for (const edge of lookups) guess(edge, "operation", "read", "lookup");
    for (const edge of fetches.filter(canRead)) guess(edge, "operation", "read", "lookup");
  } else if (hasReads) {
    // A write that doesn't read the cache can't miss.
    const reads = flows.filter(({ operation }) => operation === "read");
    const isReadByWrites = lookups.some(({ values }) => values.get("operation") === "read");
    for (const edge of fetches) if (edge.source === node && !isReadByWrites) limitToJourneys(edge, reads, "lookup");
  }
}

/** A hit rate or a call on miss must have an effect: something reads the cache, and a hit saves a call. */
export function guessLookup({ node, calls, hasReads }: Visit): void {
  const [lookup, second] = calls.filter(({ target }) => target.role === "cache");
  if (node.role !== "server" || lookup?.target.kind !== "cache" || second !== undefined) return;
  const cache = lookup.target;
  const misses = calls.filter(isOnMiss);
  // In "Router worker -> Prefs cache, Prefs DB, Email queue", the worker consults that data and doesn't own it.
  const data = calls.find(({ target }) => takesQueries(target))?.target.name;
  const isConsulted =
    !hasReads &&
    node.kind === "worker" &&
    calls.some(({ target }) => target.role === "broker") &&
    [...cache.name].some((word) => data?.has(word) && !node.name.has(word));
  if (misses.length === 0 && !hasUserHitRate(cache) && !isConsulted) return;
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
    const store = sources.find(({ target }) => takesQueries(target) && !queryStoreKinds.has(target.kind));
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
