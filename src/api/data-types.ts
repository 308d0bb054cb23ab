// The public API's results about data.

export interface DataResults {
  /** Absent if the design has no entities. */
  readonly entities?: readonly AnalyzedEntity[];
  /** Each store and cache that a journey calls, for all of its writes together. `readers` are journey IDs. */
  readonly freshness: readonly Readonly<{
    node: string;
    filledBy: FilledBy;
    staleness: Staleness;
    readers: readonly string[];
  }>[];
  /** Each journey that reads. It requires `consistency`, and gets `offered`. */
  readonly journeys: readonly {
    readonly id: string;
    readonly consistency: "strong" | "read-your-writes" | "eventual";
    readonly offered: "strong" | "read-your-writes" | "eventual";
    readonly keepsConsistency: boolean;
    readonly staleness: Staleness;
    readonly stalestNode: string | null;
  }[];
  /** `copies` counts the replicas of each record, including the primary and its standbys. */
  readonly stores: readonly Readonly<{ node: string; copies: number }>[];
  /** `node` is the router or the sharded store. If callers connect to drawn shards directly, it's the first of them. */
  readonly sharding: readonly Readonly<{ node: string; perShard: readonly Shard[] }>[];
}

/** One shard, or `count` consecutive shards that each have these metrics. */
export interface Shard {
  /** The component that contains the shard's primary. `index` is the shard's position in it, from 0. */
  readonly node: string;
  readonly index: number;
  readonly count: number;
  /** Utilization of the primary, or null while it's down. */
  readonly utilization: number | null;
  readonly replicas: number;
  /** Utilization of the busiest replica, or null if none is up. */
  readonly replicaUtilization: number | null;
  /** p99 lag of the slowest replica. Null without replicas or writes, or if a replica is overloaded. */
  readonly replicationLagMs: number | null;
  /** Time until a standby or replica is promoted, or null if there's none. */
  readonly failoverMs: number | null;
  readonly monthlyCost: number | null;
}

export interface AnalyzedEntity {
  readonly id: string;
  /** The components that hold it. Sources come first. */
  readonly holders: readonly {
    readonly node: string;
    readonly role: "source" | "copy";
    /** ID of the listed holder, if this component is its replica or shard. */
    readonly inheritedFrom?: string;
    readonly shardKey?: string;
    readonly filledBy: FilledBy;
    /** IDs of the connections that bring the data here. */
    readonly edges: readonly string[];
    readonly staleness: Staleness;
    /** Null for a cache, or if no journey adds records. Totals include the store's replicas. */
    readonly growth: {
      readonly recordBytes: number;
      readonly bytesPerYear: number;
      /** Null if the records never expire. */
      readonly retainedBytes: number | null;
      /** Days until the store's disk fills with all of its data. Null if it never does. */
      readonly fullAfterDays: number | null;
    } | null;
  }[];
  /** Each journey's reads or writes in each holder. */
  readonly accesses: readonly {
    readonly journey: string;
    readonly node: string;
    /** ID of the database, if `node` is its replica. */
    readonly primary?: string;
    readonly operation: "read" | "write";
    readonly by: string | null;
    /** Before a request is multiplied by `shardsAsked`. */
    readonly requestsPerSecond: number;
    readonly shardsAsked: number;
    /** Its fraction of the work of the database and all of its replicas. */
    readonly loadShare: number;
  }[];
  /** The stalest data that each reading journey can get, and its source. */
  readonly reads: readonly Readonly<{ journey: string; node: string | null; staleness: Staleness }>[];
  readonly problems: readonly (
    | Readonly<{ type: "never-filled"; node: string }>
    | Readonly<{ type: "no-holder"; journey: string; reached: readonly string[] }>
    | Readonly<{ type: "empty-fallback"; journey: string; edge: string; node: string }>
    | Readonly<{ type: "dual-write"; journey: string; nodes: readonly string[] }>
  )[];
}

/** How a store gets its data. `node` is the writing service, the primary, or the consumer. */
export type FilledBy =
  | Readonly<{ type: "writes" | "replication" | "consumer"; node: string }>
  | Readonly<{ type: "misses" | "nothing" | "not-checked" }>;

/** How long after a confirmed write a read can return the old data. */
export type Staleness =
  | Readonly<{ type: "current" }>
  /** Writes invalidate the cache `node`, but a slow read can restore an old value until its TTL ends. */
  | Readonly<{ type: "rare"; node: string; ms: number | null }>
  /** `ms` is the sum of `delays`. It's `up-to` if they include a TTL or a peak's backlog. */
  | Readonly<{
      type: "about" | "up-to";
      ms: number;
      delays: readonly Readonly<{
        node: string;
        cause: "replication" | "consumer" | "batch" | "refresh" | "ttl";
        ms: number;
        /** Set for a consumer that gets less than its demand, because of an overload upstream. */
        isHeldBack?: true;
      }>[];
    }>
  | Readonly<{ type: "unbounded"; cause: "backlog" | "no-expiry" | "never-filled"; node: string }>
  | Readonly<{ type: "not-checked"; cause?: "no-writer" | "mixed-writers" | "some-writers" }>;
