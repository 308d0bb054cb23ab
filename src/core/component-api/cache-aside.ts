import { reachableFrom } from "#src/core/util/graph.ts";
import type { ComponentKind, EdgeHints } from "./kind.ts";
import { isStoreRole, type Role } from "./visit-context.ts";

/** A component as its callers see it. */
export interface Callee {
  readonly kind: Pick<ComponentKind, "role" | "category">;
  readonly expectations: EdgeHints;
  readonly hitRatio?: number | null;
}

type TargetsOf<Node> = (node: Node) => readonly Node[];

/**
 * Returns the cache that a call looks up: its target, or the first cache behind a proxy that leads only to cache-aside
 * caches. That one stands for all of the proxy's shards in a hit or miss condition.
 */
export function cacheBehind<Node extends Callee>(target: Node, targetsOf: TargetsOf<Node>): Node | null {
  const own = target.kind.role === "cache" ? target : null;
  if (!isProxy(target) || !targetsOf(target).some((node) => node.kind.role === "cache" || isProxy(node))) return own;
  // A proxy's telemetry and service discovery serve no lookups.
  const isServing = ({ kind, expectations }: Node): boolean =>
    expectations.incomingMode === "synchronous" && kind.category !== "coordination";
  const next = (node: Node): readonly Node[] => (isProxy(node) ? targetsOf(node).filter(isServing) : []);
  const ends = [...reachableFrom([target], next)].filter((node) => !isProxy(node));
  return ends.every(({ expectations }) => expectations.cacheAside === true) ? (ends[0] ?? own) : own;
}

/** Whether a component passes every lookup on. A gateway or rate limiter keeps its own counters in a cache instead. */
export function isProxy({ kind, expectations, hitRatio }: Callee): boolean {
  if (kind.role === "cache") return kind.category === "traffic" && hitRatio === 0;
  return kind.role === "router" && expectations.admission !== "asks";
}

/** A cache is cache-aside if its component type requires that, or if it has no origin to serve its misses. */
export function isCacheAside<Node extends Callee>(cache: Node, targetsOf: TargetsOf<Node>): boolean {
  return cache.expectations.cacheAside === true || targetsOf(cache).length === 0;
}

/** Whether a cache's caller can query the origin itself, as cache-aside requires. That takes application code. */
export function canCacheAside({ role }: { readonly role: Role }): boolean {
  return role === "server";
}

/** Returns the data stores and replicas that a call reaches through routers, or null if it can reach anything else. */
export function storesBehind<Node extends Callee>(target: Node, targetsOf: TargetsOf<Node>): readonly Node[] | null {
  const stores: Node[] = [];
  const reached = new Set([target]);
  // Set iteration also visits the nodes that are added during the loop.
  for (const node of reached) {
    const { role, category } = node.kind;
    const targets = role === "router" ? targetsOf(node) : [];
    if (isStoreRole(role) || (role === "router" && targets.length === 0 && category === "data")) stores.push(node);
    else if (targets.length === 0) return null;
    for (const next of targets) reached.add(next);
  }
  return stores.length === 0 ? null : stores;
}

/**
 * Whether a caller's cache is in front of this target: it's a data store, but not a search index or bucket beside
 * another store that the caller reads.
 */
export function isBehindCache<Node extends Callee>(
  target: Node,
  targetsOf: TargetsOf<Node>,
  findReadTargets: () => readonly Node[],
): boolean {
  const stores = storesBehind(target, targetsOf);
  if (stores === null) return false;
  if (stores.some(({ expectations }) => expectations.hasDistinctData !== true)) return true;
  const replicas = stores.flatMap(targetsOf);
  return findReadTargets()
    .flatMap((other) => storesBehind(other, targetsOf) ?? [])
    .every((other) => stores.some(({ kind }) => kind === other.kind) || replicas.includes(other));
}
