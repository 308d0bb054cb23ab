import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import type { Quorum } from "#src/core/engine/replication/quorum-overlap.ts";
import type { Percentiles } from "./analysis-report.ts";
import type { GrowthReport, RecoveryReport, ShardingReport, StoreReport } from "./data-store-report.ts";
import type { EntityReport, Staleness, StoreFreshness } from "./entity-report.ts";

/** Results for replication, staleness, data loss, sharding, data volume, and autoscaling. */
export interface DataReport {
  /** Absent if the design has no entities. */
  readonly entities?: readonly EntityReport[];
  readonly freshness: readonly StoreFreshness[];
  readonly stores: readonly StoreReport[];
  readonly sharding: readonly ShardingReport[];
  readonly recovery: readonly RecoveryReport[];
  readonly growth: GrowthReport;
  readonly replicas: readonly ReplicaReport[];
  readonly quorums: readonly QuorumReport[];
  readonly journeys: readonly ReadReport[];
  readonly autoscaling: readonly AutoscalingReport[];
  /** Null if the requirements don't set a record count and size. */
  readonly volume: VolumeReport | null;
}

/** Probability that a read is stale `afterMs` after a write. */
interface StaleAfter {
  readonly afterMs: number;
  readonly probability: number;
}

/** A replica that's the target of a replication edge. */
export interface ReplicaReport {
  readonly node: string;
  readonly primary: string;
  readonly edge: string;
  readonly mode: "asynchronous" | "synchronous";
  readonly appliesPerSecond: number;
  /** Lag behind the root primary. 0 for synchronous replicas, and null if it grows without bound. */
  readonly lagMs: Percentiles;
  readonly staleAfter: readonly StaleAfter[];
  readonly fallsBehind: boolean;
  readonly exactness: Accuracy;
}

export interface QuorumReport extends Quorum {
  readonly node: string;
  /** True if the write and read quorums sum to more than the replica count, which rules out stale reads. */
  readonly overlaps: boolean;
  /** Probability that a read quorum includes no replica that acknowledged the last write. */
  readonly missProbability: number;
  /** Probability of a stale read at several times after a write. Null if the data store's queues never stabilize. */
  readonly staleAfter: readonly StaleAfter[] | null;
  readonly exactness: Accuracy;
}

/**
 * With `strong`, reads see every acknowledged write. With `read-your-writes`, they see the same user's writes. With
 * `eventual`, they see writes after a delay.
 */
export type Consistency = "strong" | "read-your-writes" | "eventual";

/** The sources of stale data for a read journey. */
export interface ReadReport {
  readonly id: string;
  readonly consistency: Consistency;
  /** The strongest consistency that the nodes it reads, and the write paths to them, guarantee. */
  readonly offered: Consistency;
  /** The stalest data that it can get, from `stalestNode`. That's null if it reads no store or cache. */
  readonly staleness: Staleness;
  readonly stalestNode: string | null;
  /** Its replicas, weak quorums, and caches. Consumer delay and index refresh appear only in `staleness`. */
  readonly sources: readonly {
    readonly node: string;
    readonly through: "replica" | "quorum" | "cache";
    /** Fraction of completed requests that read from this node. */
    readonly share: number;
    /** Probability that a read from this source is stale 10 ms after a write. Null if not computed. */
    readonly staleAfterTenMs: number | null;
    /** Time after a write until 99.9% of reads see it. Null if unbounded or not computed. */
    readonly settledAfterMs: number | null;
    /** Maximum staleness, or null if unbounded. */
    readonly oldestMs: number | null;
    /**
     * Stale read rate, or null if not computed. For a replica or quorum, it assumes that each write is read once, 10 ms
     * later. For a cache, it counts all stale reads.
     */
    readonly staleReadsPerSecond: number | null;
    /** Whether this source guarantees read-your-writes consistency. */
    readonly ownWritesVisible: boolean;
  }[];
  /** Whether the consistency that the design provides is at least as strong as the journey requires. */
  readonly keepsConsistency: boolean;
}

/** A consumer's backlog, now and after it has an outage. Treats messages as a steady flow (fluid approximation). */
export interface BacklogReport {
  readonly brokers: readonly string[];
  readonly growthPerSecond: number;
  /** The rate that reaches the consumer. Set if it's below demand, because of an overload upstream. */
  readonly receivedPerSecond?: number;
  /** The node whose spare capacity or rate limit sets the drain rate, unless the consumer's own servers do. */
  readonly limitedBy?: string;
  /** The backlog after a one-minute consumer outage, and its drain time. */
  readonly outageMinute: {
    readonly backlog: number;
    readonly drainMs: number | null;
  };
  /** The effect of a partition rebalance. Null if the broker doesn't rebalance. */
  readonly rebalance: { readonly pauseMs: number; readonly backlog: number; readonly drainMs: number | null } | null;
  /** Messages dead-lettered after their last attempt. */
  readonly deadLettersPerSecond: number;
  /** Messages that don't fit in the broker. Set if it drops them. */
  readonly droppedPerSecond?: number;
  /**
   * Time until the broker fills or drops messages, at the current growth rate and during a consumer outage. Null if it
   * never does.
   */
  readonly losesAfterMs: number | null;
  readonly losesAfterOutageMs: number | null;
  /** Number of consumer instances that are idle because they have no partition. */
  readonly idleInstances: number;
}

export interface AutoscalingReport {
  readonly node: string;
  readonly minInstances: number;
  readonly maxInstances: number;
  readonly instances: number;
  /** Time from a load increase until new instances serve traffic. */
  readonly reactionMs: number;
  /** The effect of a sudden doubling of load. */
  readonly doubling: {
    readonly instances: number;
    readonly backlog: number;
    readonly drainMs: number | null;
  };
}

export interface VolumeReport {
  readonly bytesPerDay: number;
  readonly ingestBitsPerSecond: number;
  readonly copies: number;
  readonly retentionDays: number | null;
  /** Total stored bytes. Null if there's no retention period, so data grows without bound. */
  readonly bytesKept: number | null;
  readonly bytesAfterYear: number;
}
