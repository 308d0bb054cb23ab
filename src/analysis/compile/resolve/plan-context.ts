import type { Program } from "#src/core/engine/model/analysis-model.ts";
import type { KeyRange } from "./partitions.ts";
import type { CacheShare } from "./proxied-caches.ts";
import type { ResolvedEdge, ResolvedNode } from "./resolved-design.ts";
import type { ShardConnections } from "./shard-routes.ts";

/** Registers the current journey's calls in the queueing model. */
export interface CallLinker {
  /**
   * Returns the index of the model's call over an edge. `outcome` forces a cache hit or miss. `calls` is the number of
   * calls in the round trip.
   */
  link(edge: ResolvedEdge, outcome: "hit" | "miss" | null, calls?: number, keys?: KeyRange): number;
  /**
   * Builds separate steps for keys that the target's failed instances affect and keys that they don't. Calls `step`
   * once per key range, or just once if nothing has failed.
   */
  forEachKeyRange(edge: ResolvedEdge, step: (keys?: KeyRange) => Program): Program;
  /** Returns the steps that make the call asynchronously. */
  send(edge: ResolvedEdge, call: number): Program;
}

/** Builds the calls that follow for the keys that hit, or for those that missed. */
export type CallsForKeys = (outcome: "hit" | "miss", keys: number) => Program;

export interface PlanContext {
  readonly journeyId: string;
  readonly operation: "read" | "write";
  readonly linker: CallLinker;
  /** Whether a node has outgoing calls, such as a cache that serves its own misses. */
  hasOutgoingCalls(node: ResolvedNode): boolean;
  /** Whether the edge leads to a cache-aside cache, which the caller can skip. */
  isBypassable(edge: ResolvedEdge): boolean;
  cacheShares(edge: ResolvedEdge): readonly CacheShare[];
  /** Returns the calls that are drawn behind an in-line cache, for a round trip of `keys`. Null if there are none. */
  originCalls?(edge: ResolvedEdge, keys: number): CallsForKeys | null;
  /** Whether the fallback's store lacks the data that this request reads. */
  isEmptyFallback?(edge: ResolvedEdge): boolean;
  /** The current node's edges, including those that it avoids in this scenario. */
  readonly declaredEdges: readonly ResolvedEdge[];
  /** The shards behind the current router. Null if it doesn't route by key. */
  readonly shards: readonly ShardConnections[] | null;
}
