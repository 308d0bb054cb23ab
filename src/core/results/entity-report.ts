/** How far a copy or a read can be behind the last confirmed write. */
export type Staleness =
  | { readonly type: "current" }
  /** Writes invalidate the cache `node`, but a slow read can restore an old value for its TTL, which can be null. */
  | { readonly type: "rare"; readonly node: string; readonly ms: number | null }
  /** Replication lag and consumer delay give a typical age ("about"). A TTL on the way gives a limit ("up to"). */
  | { readonly type: "about" | "up-to"; readonly ms: number; readonly delays: readonly StalenessDelay[] }
  | { readonly type: "unbounded"; readonly cause: "backlog" | "no-expiry" | "never-filled"; readonly node: string }
  /** With `mixed-writers`, some journeys write the store directly and others through a consumer. */
  | { readonly type: "not-checked"; readonly cause?: "no-writer" | "mixed-writers" | "some-writers" };

/** One term of a staleness, in the order of the write path. */
export interface StalenessDelay {
  readonly node: string;
  readonly cause: "replication" | "consumer" | "batch" | "refresh" | "ttl";
  readonly ms: number;
  /** Set for a consumer that gets less than its demand, because of an overload upstream. */
  readonly isHeldBack?: true;
}

/** How a store gets an entity. `node` is the primary, the consumer, or the writing service. */
export type FilledBy =
  | { readonly type: "writes" | "replication" | "consumer"; readonly node: string }
  | { readonly type: "misses" | "nothing" | "not-checked" };

/** A store or cache, for all of its writes together. It needs no entities. */
export interface StoreFreshness {
  readonly node: string;
  readonly filledBy: FilledBy;
  readonly staleness: Staleness;
  /** IDs of the journeys that wait for a read from it. */
  readonly readers: readonly string[];
}

/** Sizes are totals across the node's instances, as in `StoreGrowthReport`. */
export interface HolderGrowth {
  readonly recordBytes: number;
  readonly bytesPerYear: number;
  /** The copies of each record that the sizes include. Absent if there's one. */
  readonly copies?: number;
  /** Null if the records never expire. */
  readonly retainedBytes: number | null;
  /** Days until the store's disk fills with all of its entities. Null if it never does or has no limit. */
  readonly fullAfterDays: number | null;
}

export interface HolderReport {
  readonly node: string;
  /** A source is a durable store that a request writes before it succeeds. */
  readonly role: "source" | "copy";
  /** ID of the listed holder, if this node is its drawn replica or shard. */
  readonly inheritedFrom?: string;
  /** True for a cache that lists no entities, if a reader's misses in it go to a holder. */
  readonly isAssumed?: true;
  /** The field that it partitions the entity by, if it has one. */
  readonly shardKey?: string;
  readonly filledBy: FilledBy;
  /** IDs of the connections from a writer's client, or from the cache's reader, to this store. */
  readonly edges: readonly string[];
  readonly staleness: Staleness;
  /** Null for a cache, or if no journey adds records. */
  readonly growth: HolderGrowth | null;
}

/** One journey's reads or writes of an entity in one store. */
export interface EntityAccess {
  readonly journey: string;
  readonly node: string;
  /** ID of the database, if `node` is its replica. */
  readonly primary?: string;
  readonly operation: "read" | "write";
  /** The field that it uses, or null if neither the journey nor the store has one. */
  readonly by: string | null;
  /** Demand, before a request is multiplied by `shardsAsked`. */
  readonly requestsPerSecond: number;
  readonly shardsAsked: number;
  /** Its fraction of the work of the database and all of its replicas. */
  readonly loadShare: number;
}

/** The stalest data that a reading journey can get, and the store that it comes from. */
export interface EntityRead {
  readonly journey: string;
  readonly node: string | null;
  readonly staleness: Staleness;
  /** Every store and cache that the journey reads the entity from. */
  readonly stores: readonly { readonly node: string; readonly staleness: Staleness }[];
}

export type EntityProblem =
  /** No writer's path reaches the holder. */
  | { readonly type: "never-filled"; readonly node: string }
  /** The journey reaches no holder. `reached` lists the stores that it calls instead. */
  | { readonly type: "no-holder"; readonly journey: string; readonly reached: readonly string[] }
  /** The fallback connection `edge` leads to a store that doesn't hold the entity. */
  | { readonly type: "empty-fallback"; readonly journey: string; readonly edge: string; readonly node: string }
  /** One request writes the entity to these durable stores. */
  | { readonly type: "dual-write"; readonly journey: string; readonly nodes: readonly string[] };

/** Where an entity lives, how it gets there, and who uses it. */
export interface EntityReport {
  readonly id: string;
  /** Sources come first. */
  readonly holders: readonly HolderReport[];
  readonly accesses: readonly EntityAccess[];
  readonly reads: readonly EntityRead[];
  readonly problems: readonly EntityProblem[];
}
