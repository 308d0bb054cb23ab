import { type CacheConfig, type ComputedCache, computeCache } from "#src/core/engine/caching/cache-config.ts";
import { missDemand } from "#src/core/engine/caching/steady-cache.ts";
import { ascending, isObject } from "#src/core/util/collections.ts";
import { readersAt } from "./read-write-operations.ts";
import type { ResolvedCache, ResolvedDesign, ResolvedEdge, ResolvedNode } from "./resolved-design.ts";

/**
 * Max iterations to converge the read rates of chained caches with a TTL. Realistic chains have fewer caches than this.
 */
const maxRounds = 8;
const tolerance = 1e-9;

/** Describes a cache without computing its hit ratio. */
export function withCacheContent(node: ResolvedNode): ResolvedNode {
  const content = node.kind.content(node.rawSettings);
  return content === null ? node : { ...node, cache: uncomputedCache(content) };
}

function uncomputedCache(content: CacheConfig): ResolvedCache {
  return { content, computed: null, behind: [] };
}

/**
 * Computes the hit ratio of each cache that doesn't set one. The nodes must come from `withCacheContent`.
 *
 * If two caches have computed hit ratios and the same keys and skew, the downstream cache sees only the upstream
 * cache's misses (H. Che, Y. Tung, and Z. Wang, IEEE JSAC 2002). Other caches are treated as independent, because their
 * key overlap is unknown.
 *
 * The effect of a TTL depends on the read rate, which defaults to the cache's traffic at the design's `sizingLoad`. The
 * resulting hit ratio applies at every load.
 *
 * @param readsPerSecond Returns the read rates at that load by node index, given a design's hit ratios. Called only if
 * needed.
 */
export function resolveCaches(
  resolved: ResolvedDesign,
  withNodes: (nodes: readonly ResolvedNode[]) => ResolvedDesign,
  readsPerSecond: (resolved: ResolvedDesign) => readonly number[],
): ResolvedDesign {
  const contents = resolved.nodes.map(({ kind, rawSettings }) => kind.content(rawSettings));
  if (contents.every((content) => content === null || !isComputed(content))) return resolved;
  const upstreamMisses = findUpstreamCacheMisses(resolved);
  const needsRates = contents.some((content) => content !== null && needsRate(content));
  let current = withNodes(applyCacheModels(resolved, contents, upstreamMisses, null));
  let previousRates: readonly number[] | null = null;
  for (let round = 0; needsRates && round < maxRounds; round++) {
    const rates = readsPerSecond(current);
    if (previousRates !== null && rates.every((rate, node) => isClose(rate, previousRates?.[node] ?? 0))) break;
    previousRates = rates;
    current = withNodes(applyCacheModels(resolved, contents, upstreamMisses, rates));
  }
  return current;
}

function isClose(rate: number, previous: number): boolean {
  return Math.abs(rate - previous) <= tolerance * Math.max(rate, previous);
}

type Computable = CacheConfig & { readonly keys: number };

function isComputed(content: CacheConfig): content is Computable {
  return content.hitRatio === null && content.keys !== null;
}

/** Whether the hit ratio depends on the cache's traffic. */
export function needsRate(content: CacheConfig): boolean {
  return isComputed(content) && content.ttlMs !== null && content.readsPerSecond === null;
}

function applyCacheModels(
  { nodes }: ResolvedDesign,
  contents: readonly (CacheConfig | null)[],
  upstreamMisses: readonly (ReadonlySet<string> | null)[],
  rates: readonly number[] | null,
): readonly ResolvedNode[] {
  const caches = new Map<string, ResolvedCache>();
  // Process upstream caches first. They have fewer caches in front of them.
  const order = nodes
    .filter((node) => contents[node.index] !== null)
    .sort(ascending((item) => upstreamMisses[item.index]?.size ?? 0));
  for (const node of order) {
    const content = contents[node.index];
    if (content === null || content === undefined) continue;
    const upstreamIds = [...(upstreamMisses[node.index] ?? [])].filter((id) => id !== node.node.id);
    caches.set(node.node.id, resolveCache(node, content, upstreamIds, caches, rates?.[node.index] ?? null));
  }
  return nodes.map((node) => {
    const cache = caches.get(node.node.id) ?? null;
    if (cache === null) return node;
    return { ...node, cache, hitRatio: cache.computed?.cache.hitRatio ?? node.hitRatio };
  });
}

function resolveCache(
  node: ResolvedNode,
  content: CacheConfig,
  upstreamIds: readonly string[],
  caches: ReadonlyMap<string, ResolvedCache>,
  solvedRate: number | null,
): ResolvedCache {
  if (!isComputed(content)) return uncomputedCache(content);
  const sameKeyCaches = upstreamIds.filter((id) => {
    const other = caches.get(id);
    return (
      other !== undefined &&
      other.computed !== null &&
      other.content.keys === content.keys &&
      other.content.skew === content.skew
    );
  });
  // Use the nearest upstream cache, because its traffic already reflects the caches before it.
  const nearest = sameKeyCaches.reduce<string | null>(
    (best, id) =>
      best === null || (caches.get(id)?.behind.length ?? 0) >= (caches.get(best)?.behind.length ?? 0) ? id : best,
    null,
  );
  const upstream = nearest === null ? null : (caches.get(nearest) ?? null);
  const behind = nearest === null || upstream === null ? [] : [...upstream.behind, nearest];
  const rate = content.ttlMs === null ? null : (content.readsPerSecond ?? solvedRate);
  return {
    content,
    computed: computeCacheMemoized(node, content, upstream?.computed ?? null, rate),
    behind,
  };
}

interface MemoEntry {
  readonly upstream: ComputedCache | null;
  readonly rate: number | null;
  readonly computed: ComputedCache;
}

/** Keyed by settings object. Settings are immutable, and most edits don't change a cache's settings. */
const memo = new WeakMap<object, readonly MemoEntry[]>();
const maxMemoEntries = 4;

function computeCacheMemoized(
  { rawSettings }: ResolvedNode,
  content: CacheConfig,
  upstream: ComputedCache | null,
  rate: number | null,
): ComputedCache {
  const key = isObject(rawSettings) ? rawSettings : content;
  const entries = memo.get(key) ?? [];
  const match = entries.find((other) => other.upstream === upstream && other.rate === rate);
  if (match !== undefined) return match.computed;
  const demand = upstream === null ? null : missDemand(upstream.demand, upstream.cache);
  // A TTL has no effect on the hit ratio if there are no reads.
  const computed = computeCache(content, demand, rate === 0 ? null : rate);
  memo.set(key, [{ upstream, rate, computed }, ...entries].slice(0, maxMemoEntries));
  return computed;
}

/**
 * Returns, by node index, the caches that every read has missed before it reaches the node. Null if no read reaches it.
 * Uses the iterative dominator algorithm (F. Allen and J. Cocke, CACM 19, 1976), starting at the clients of read
 * journeys.
 */
function findUpstreamCacheMisses(resolved: ResolvedDesign): readonly (ReadonlySet<string> | null)[] {
  const missed: (ReadonlySet<string> | null)[] = resolved.nodes.map(() => null);
  const readers = [...resolved.design.journeys.values()].filter(({ operation }) => operation !== "write");
  const pending: number[] = [];
  for (const { source } of readers) {
    const node = resolved.nodeById.get(source);
    if (node === undefined) continue;
    missed[node.index] = new Set();
    pending.push(node.index);
  }
  // Also start from any node that makes a read call, because a write journey can read too.
  for (const { source, operation, journeyCalls } of resolved.edges) {
    const calls = journeyCalls === undefined ? [{ operation }] : [...journeyCalls.values()].flat();
    if (calls.every((call) => call.operation !== "read") || readers.length === resolved.design.journeys.size) continue;
    missed[source.index] = new Set();
    pending.push(source.index);
  }
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const atSource = missed[next];
    if (atSource === undefined || atSource === null) continue;
    for (const edge of resolved.outgoing[next] ?? []) {
      if (!carriesReads(resolved, edge)) continue;
      const isMissForAllJourneys = edge.condition === "miss" && edge.exceptions.size === 0;
      const viaEdge = isMissForAllJourneys && edge.of !== null ? new Set([...atSource, edge.of]) : atSource;
      const previous = missed[edge.target.index] ?? null;
      const intersection = previous === null ? viaEdge : new Set([...previous].filter((id) => viaEdge.has(id)));
      if (previous !== null && intersection.size === previous.size) continue;
      missed[edge.target.index] = intersection;
      pending.push(edge.target.index);
    }
  }
  return missed;
}

function carriesReads({ design }: ResolvedDesign, edge: ResolvedEdge): boolean {
  if ((edge.operation ?? edge.condition) === "write" || edge.mode === "replication") return false;
  const { calls } = edge;
  if (typeof calls === "number") return calls > 0;
  return readersAt(design, edge.source.node.id).some((id) => Object.hasOwn(calls, id) && (calls[id] ?? 0) > 0);
}
