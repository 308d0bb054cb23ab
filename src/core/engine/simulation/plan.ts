import type { CacheConfig } from "../caching/cache-config.ts";
import type { AnalysisModel, OverflowPolicy } from "../model/analysis-model.ts";

/**
 * The input to a simulation: the analytic model, time-dependent behavior, and a timeline of faults and load changes. It
 * is plain data, so it can be posted to a worker. Times are in ms from the start of the run, including the warm-up.
 */
export interface SimulationPlan {
  readonly model: AnalysisModel;
  readonly behavior: SimulationBehavior;
  /** For each delivery call, the consumer's batched calls, with the max messages per call and the calls per message. */
  readonly flushes?: readonly (readonly Readonly<{ call: number; size: number; perMessage: number }>[])[];
  /** By station, the time after which a queued request times out. It never applies to messages. */
  readonly deadlinesMs?: readonly number[];
  /** A positive multiplier for the peak request rates and user counts. */
  readonly load: number;
  /** An integer between −2⁵³ and 2⁵³. */
  readonly seed: number;
  /** The length of the measurement period, which follows the warm-up. */
  readonly durationMs: number;
  /** The length of the unmeasured warm-up, or "found" to detect it automatically (at most `durationMs`). */
  readonly warmUpMs: number | "found";
  /** The faults and load changes to inject, sorted by start time. */
  readonly timeline: readonly TimedEffect[];
  /** The time series resolution. */
  readonly intervalMs: number;
  /** The maximum number of traced requests per journey, sampled evenly over the run. 0 disables tracing. */
  readonly tracedRequests: number;
}

/**
 * A fault or other change that lasts until `endMs`, or indefinitely if that is null. Indices refer to the model's
 * tables.
 */
export type TimedEffect = { readonly startMs: number; readonly endMs: number | null } & (
  | {
      readonly type: "down";
      readonly node: number;
      /** Null for all instances. */
      readonly instances: number | null;
      /** Set if the instances are those in one of the node's zones. `replicasLost` is the mean per key. */
      readonly zoneOutage?: { readonly zones: number; readonly replicasLost: number; readonly canFailOver: boolean };
    }
  /** Multiplies the node's service times and delays by `factor`, including those in progress. */
  | { readonly type: "slow"; readonly node: number; readonly factor: number }
  /** Immediately fails the fraction `ratio` of the node's requests. */
  | { readonly type: "errors"; readonly node: number; readonly ratio: number }
  /** Flushes the cache at `startMs`, after which traffic refills it. `endMs` is ignored. */
  | { readonly type: "cold"; readonly node: number }
  /** Multiplies the arrival rate or user count by `factor`, for one journey or, if `journey` is null, for all. */
  | { readonly type: "traffic"; readonly journey: number | null; readonly factor: number }
  /** Drains instances for a deployment: they finish their current work and receive no new requests. */
  | { readonly type: "release"; readonly node: number; readonly instances: number }
  /** Keeps at least this many instances of an autoscaled node running, regardless of load. */
  | { readonly type: "scale"; readonly node: number; readonly instances: number }
  /** A network partition that blocks all traffic on the edges. Blocked requests fail after `TCP_CONNECT_TIMEOUT_MS`. */
  | { readonly type: "partition"; readonly edges: readonly number[] }
);

/** Time-dependent behavior that the analytic model omits. The arrays use the model's indices. */
export interface SimulationBehavior {
  readonly nodes: readonly NodeBehavior[];
  readonly edges: readonly EdgeBehavior[];
  readonly journeys: readonly JourneyBehavior[];
}

export interface NodeBehavior {
  /** The number of instances, 1 or more. With autoscaling, the server pool has the current count. */
  readonly instances: number;
  readonly queueDiscipline: "first-come" | "last-come";
  /** A request that has queued longer than this is shed when it is dequeued. Null disables shedding. */
  readonly shedAfterMs: number | null;
  /** The time from an instance or node failure until callers stop routing to it. */
  readonly detectionMs: number;
  /** The time from recovery until the instance receives traffic again. Defaults to `detectionMs`. */
  readonly recoveryDetectionMs?: number;
  /** Each key is on `replicationFactor` consecutive instances of one shard. Omitted if any instance can serve any request. */
  readonly partitioning?: {
    readonly instancesPerShard: number;
    readonly replicationFactor: number;
    readonly readQuorum: number;
    readonly writeQuorum: number;
  };
  /** Set if the node has no standby, so a failover requires a healthy replica. */
  readonly failsOverToReplica?: true;
  /** The settings for simulating a cache key by key. Null if the node isn't a cache or uses a fixed hit ratio. */
  readonly cache: CacheBehavior | null;
  /** The autoscaler's timing, or null if the node doesn't autoscale. */
  readonly autoscaling: { readonly metricWindowMs: number; readonly startUpMs: number } | null;
  /** Null if the node has no standby to fail over to. */
  readonly failover: {
    readonly detectionMs: number;
    /** The time for election or promotion after the failure is detected. */
    readonly promotionMs: number;
  } | null;
  /** Null unless the node is a message broker. */
  readonly delivery: DeliveryBehavior | null;
}

export interface CacheBehavior {
  /** The keys, sizes, eviction policy, and TTLs. */
  readonly content: CacheConfig;
  /** True if the cache starts full of the most popular keys, and false if it starts empty. */
  readonly startsWarm: boolean;
  /**
   * If set, hits are drawn from a fixed hit ratio until the first flush. Otherwise, keys are tracked from the start.
   */
  readonly usesHitRatioUntilFlush?: true;
  /** The other shards, whose keys move to this cache if they fail. Moved keys miss until they are refetched. */
  readonly shards?: {
    /** The other caches behind the same router, each with its edge and its fraction of the requests. */
    readonly siblings: readonly { readonly edge: number; readonly share: number }[];
    /** True if the keys are sharded across this cache's instances. */
    readonly areInstances: boolean;
  };
  /** True if concurrent misses for a key share one fetch. */
  readonly coalesces: boolean;
  /** The fraction of the TTL after which a hit triggers a background refresh. Null disables refresh. */
  readonly refreshAfterFraction: number | null;
  readonly writes: "invalidate" | "through" | "behind" | "around";
}

export interface DeliveryBehavior {
  /** Messages older than this are dropped. Null for unlimited retention. */
  readonly retentionMs: number | null;
  /** The maximum number of stored messages, or null for no limit. */
  readonly maxMessages: number | null;
  /** A full broker's policy for messages that it has accepted. If omitted, it rejects excess messages on arrival. */
  readonly whenFull?: OverflowPolicy;
  /** How long consumers pause when one joins or leaves the consumer group. 0 for brokers without partitions. */
  readonly rebalancePauseMs: number;
}

export interface EdgeBehavior {
  readonly source: number;
  readonly target: number;
  /** True if the edge carries writes from a primary to a replica. Its lag determines stale reads and data loss. */
  readonly isReplication: boolean;
  /** True if downstream work is canceled when the caller stops waiting: it leaves its queue and makes no more calls. */
  readonly cancelsOnTimeout: boolean;
  /** The maximum ratio of retries to first attempts on the edge, or null for no limit. */
  readonly retryBudgetRatio: number | null;
}

export interface JourneyBehavior {
  readonly arrivals: ArrivalPattern;
  readonly operation: "read" | "write";
}

/** The arrival pattern of rate-driven traffic. The mean rate is the journey's rate, except for a recorded trace. */
export type ArrivalPattern =
  | { readonly type: "poisson" }
  | { readonly type: "deterministic" }
  /** Poisson arrivals that switch between a high and a low rate after exponentially distributed times (MMPP-2). */
  | {
      readonly type: "bursty";
      /** The ratio of the burst rate to the mean rate, above 1 and at most 1 / `burstShare`. */
      readonly burstFactor: number;
      /** The fraction of time spent in bursts, between 0 and 1. */
      readonly burstShare: number;
      readonly meanBurstMs: number;
    }
  /** Poisson arrivals with a sinusoidal rate that peaks at half the period. `peakFactor` (peak/mean) is from 1 to 2. */
  | { readonly type: "daily"; readonly peakFactor: number; readonly periodMs: number }
  /** Replays these ascending arrival times every `periodMs`. The load factor drops or duplicates arrivals. */
  | { readonly type: "trace"; readonly timesMs: readonly number[]; readonly periodMs: number };
