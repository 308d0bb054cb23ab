import { coordinatorKinds, telemetryKinds } from "#library/families.ts";
import { peersOf } from "#src/analysis/sets/equal-members.ts";
import { callsOnMiss } from "#src/core/component-api/rules/cache/cache-helpers.ts";
import { journeysOfWholeCache, wholeCacheAt } from "#src/core/component-api/rules/cache/whole-cache.ts";
import { isManaged, requestRateOf } from "#src/core/component-api/rules/node-queries.ts";
import type { CallFacts, DesignFacts, NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { exceedsTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { addTo, descending, isSubset, mapValues, sumBy, unique } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { ratioOrZero } from "#src/core/util/numbers.ts";
import { clientCallsOf, skipProxies } from "../evaluation/proxied-calls.ts";
import type { StructureContext } from "../evaluation/structural-rule.ts";
import { backgroundWeight, requestPathOf } from "../evaluation/user-impact.ts";
import { dependentTraffic, isRequiredCall } from "./dependent-traffic.ts";

/** A redundant or managed component that most traffic needs. */
export interface SharedCluster {
  readonly type: "coordinator" | "broker" | "cache" | "store";
  /** Stands for the members. */
  readonly node: NodeFacts;
  /** The component, or each box of a drawn set. */
  readonly members: readonly NodeFacts[];
  /** The calls that can't do without it. */
  readonly calls: readonly CallFacts[];
  /** For a cache, the components that get its reads while it's down. */
  readonly origins: readonly NodeFacts[];
  /** The caches whose misses all go to it. */
  readonly cachesInFront: readonly NodeFacts[];
  /** The fraction of each journey's requests that need it, by journey ID. */
  readonly journeys: ReadonlyMap<string, number>;
  /** The fraction of all requests that need it. */
  readonly share: number;
}

/** Nearly every design has some, so more would bury the other risks. */
const reportedClusters = 2;

/** Most origins can take this many more requests per second, whatever their default capacity says (an estimate). */
export const harmlessMissesPerSecond = 2000;

/** Returns the clusters that the most requests need, widest first. */
export const widestClusters = memoize((context: StructureContext): readonly SharedCluster[] => {
  const { design } = context;
  const shared = design.nodes.flatMap((node) => clusterAt(context, node) ?? []).filter(({ share }) => share > 0.5);
  return shared
    .sort(descending((cluster) => dependentsOf(cluster).filter(({ role }) => role === "server").length))
    .sort(descending((cluster) => widthOf(design, cluster)))
    .slice(0, reportedClusters);
});

export function isInWidestCluster(context: StructureContext, node: NodeFacts): boolean {
  return widestClusters(context).some(({ members }) => members.includes(node));
}

/** A cache that never hits only forwards requests. */
const isProxy = ({ role, metrics }: NodeFacts): boolean => role === "router" || metrics.cache?.hitRatio === 0;

/** Returns the components that make these calls, or that send them through a proxy. */
export function dependentsOf({ type, calls }: Pick<SharedCluster, "type" | "calls">): readonly NodeFacts[] {
  const callers = unique(calls.map(({ from }) => from));
  // A proxy asks a coordinator on its own behalf.
  if (type === "coordinator") return callers;
  const upstream = reachableFrom(callers, (node) =>
    isProxy(node) ? node.callers.filter(isNeeded).map(({ from }) => from) : [],
  );
  return [...upstream].filter((node) => !isProxy(node));
}

/** Rounds to tenths, so that the number of dependents decides between similar shares. */
function widthOf(design: DesignFacts, { type, node, share }: SharedCluster): number {
  // Producers have nowhere else to put their messages, even if they don't wait for the broker.
  const isBackground = type !== "broker" && !requestPathOf(design).has(node);
  return Math.round(10 * share * (isBackground ? backgroundWeight : 1));
}

function typeOf(node: NodeFacts): SharedCluster["type"] | null {
  const { kind, role, isLabel, settings } = node;
  if (isProxy(node)) return null;
  // Clients of a registry without a quorum use stale entries.
  if (isLabel || telemetryKinds.has(kind) || settings["agreement"] === "any") return null;
  if (coordinatorKinds.has(kind) || kind === "orchestrator") return "coordinator";
  return role === "broker" || role === "cache" || role === "store" ? role : null;
}

function clusterAt({ design, resolved, catalog }: StructureContext, node: NodeFacts): SharedCluster | null {
  const type = typeOf(node);
  // One machine that the user runs is a single point of failure, which has its own risk.
  if (type === null || (node.outageErrorRates.size > 0 && !isManaged(node))) return null;
  const peers = peersOf(resolved.design, catalog, node.id).flatMap((id) => itemById(design.nodes, id) ?? []);
  const members = peers.filter(({ metrics }) => metrics.demandPerSecond > 0);
  if (members[0] !== node) return null;
  const calls = members.flatMap(type === "store" ? clientCallsOf : ({ callers }) => callers).filter(isNeeded);
  const origins = type === "cache" ? originsOf(members).flatMap((origin) => readersOf(design, origin)) : [];
  if (calls.length === 0 || (origins.length > 0 && !isManaged(node) && isHarmlessToLose(node, origins))) return null;
  const cachesInFront = cachesOf(design, members);
  const journeys =
    type === "coordinator"
      ? dependentTraffic(design, new Set(calls.filter(isRequiredCall).map(({ from }) => from))).journeys
      : trafficTo(design, members, cachesInFront);
  const share = ratioOrZero(requestRateOf(design, journeys), requestRateOf(design));
  return { type, node, members, calls, origins, cachesInFront, journeys, share };
}

function isNeeded({ from, to, mode, optional, condition, callsPerSecond }: CallFacts): boolean {
  if (optional || condition === "fallback" || mode === "replication" || callsPerSecond === 0) return false;
  if (from.kind === "monitoring" || (from.role === "source" && coordinatorKinds.has(to.kind))) return false;
  return !from.callees.some((other) => other.condition === "fallback" && typeOf(other.to) === typeOf(to));
}

function originsOf(caches: readonly NodeFacts[]): readonly NodeFacts[] {
  const calls = caches.flatMap(callsOnMiss).flatMap(skipProxies);
  return unique(calls.map(({ to }) => to.primary));
}

const nodesByPrimary = memoize((design: DesignFacts) => Map.groupBy(design.nodes, ({ primary }) => primary));

/** Returns a store and its replicas. */
function copiesOf(design: DesignFacts, store: NodeFacts): readonly NodeFacts[] {
  return nodesByPrimary(design).get(store) ?? [];
}

/** Returns whichever of a store and its replicas serve its reads. */
function readersOf(design: DesignFacts, store: NodeFacts): readonly NodeFacts[] {
  const readers = copiesOf(design, store).filter(({ readsPerSecond }) => readsPerSecond > 0);
  return readers.length > 0 ? readers : [store];
}

export function hitsPerSecondOf(node: NodeFacts): number {
  const cache = wholeCacheAt(node);
  return cache === null ? 0 : cache.readsPerSecond * cache.hitRatio;
}

function isHarmlessToLose(cache: NodeFacts, origins: readonly NodeFacts[]): boolean {
  const hits = hitsPerSecondOf(cache);
  const growth = 1 + hits / sumBy(origins, ({ metrics }) => metrics.demandPerSecond);
  const getsBusy = origins.some(({ metrics }) => exceedsTarget(metrics.demandUtilization * growth));
  return hits < harmlessMissesPerSecond && !getsBusy;
}

const originsByCache = memoize((design: DesignFacts) => {
  const caches = design.nodes.filter((node) => hitsPerSecondOf(node) > 0);
  return caches.map((cache) => ({ cache, origins: originsOf([cache]) }));
});

function cachesOf(design: DesignFacts, members: readonly NodeFacts[]): readonly NodeFacts[] {
  return originsByCache(design)
    .filter(({ origins }) => origins.length > 0 && isSubset(origins, members))
    .map(({ cache }) => cache);
}

/** Includes the reads of replicas, and the hits of the caches, whose entries expire during a long outage. */
function trafficTo(
  design: DesignFacts,
  members: readonly NodeFacts[],
  caches: readonly NodeFacts[],
): ReadonlyMap<string, number> {
  const shares = new Map<string, number>();
  const copies = members.flatMap((member) => copiesOf(design, member));
  for (const { journey, share } of copies.flatMap(({ visits }) => visits)) addTo(shares, journey.id, share);
  for (const [id, share] of caches.flatMap((cache) => [...journeysOfWholeCache(cache)])) addTo(shares, id, share);
  return mapValues(shares, (share) => Math.min(1, share));
}
