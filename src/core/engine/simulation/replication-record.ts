/**
 * The measurements of one replication, as plain data that can be posted from a worker. Times are in ms, and rates are
 * counts divided by `measuredMs`. The arrays use the model's indices.
 */
export interface ReplicationRecord {
  readonly replication: number;
  /** The simulated time before the measurement period. */
  readonly warmUpMs: number;
  readonly measuredMs: number;
  /** The number of events processed, including during the warm-up. */
  readonly events: number;
  readonly journeys: readonly JourneyRecord[];
  readonly nodes: readonly NodeRecord[];
  readonly stations: readonly StationRecord[];
  readonly edges: readonly EdgeRecord[];
  readonly limiters: readonly { readonly asked: number; readonly passed: number }[];
  readonly breakers: readonly BreakerRecord[];
  readonly series: SeriesRecord;
  readonly traces: readonly RequestTrace[];
  readonly eventLog: readonly SimulationLogEvent[];
  /** Set if the run ended in a retry storm. See `findCollapse`. */
  readonly collapse?: Collapse;
  /** The steady state before `collapse`, or null if it was too short to measure. Omitted if it wasn't measured. */
  readonly beforeCollapse?: ReplicationRecord | null;
}

/** The start of a retry storm that never ended, and the node that it overloaded. */
export interface Collapse {
  /** From the start of the run, including the warm-up. */
  readonly atMs: number;
  readonly node: number;
}

/** A serialized histogram of durations. See `QuantileSketch.write`. */
export interface SketchData {
  /** The index of the first non-empty bucket. `counts` runs from there to the last non-empty bucket. */
  readonly firstBucket: number;
  readonly counts: Float64Array<ArrayBuffer>;
  readonly below: number;
  readonly total: number;
  readonly sum: number;
  readonly minimum: number;
  readonly maximum: number;
}

/** The reasons that a request can fail, overall or at one node. */
export const failureCauses = [
  "queue-full",
  "limited",
  "down",
  "error",
  "timeout",
  "breaker-open",
  "unreachable",
  "impatient",
  "shed",
  "connection-lost",
] as const;
export type FailureCause = (typeof failureCauses)[number];

export interface JourneyRecord {
  /** The number of requests that arrived, completed, and failed during the measurement period. */
  readonly offered: number;
  readonly completed: number;
  readonly failed: number;
  /** Failure counts by final cause, in the order of `failureCauses`. */
  readonly failedByCause: readonly number[];
  readonly inFlightAtStart: number;
  readonly inFlightAtEnd: number;
  /** The latency of completed requests, measured from their scheduled arrival time. */
  readonly latencyMs: SketchData;
}

export interface NodeRecord {
  /** The number of requests that reached the node, including rejected ones. */
  readonly arrivals: number;
  readonly completed: number;
  /** Requests rejected or failed at this node, by cause. Excludes failures propagated from downstream calls. */
  readonly failedByCause: readonly number[];
  /** The time that accepted requests spent on queueing, service, and delays, excluding downstream calls. */
  readonly residenceMs: SketchData;
  readonly waitMs: SketchData;
  /** Cache lookup counts, for caches that track keys. */
  readonly hits: number;
  readonly misses: number;
  readonly coalesced: number;
  /** The number of reads served by a replica that was missing a write. */
  readonly staleReads: number;
  readonly reads: number;
  /** The number of acknowledged writes that no replica had at failover. */
  readonly lostWrites: number;
  /** The replication lag at a replica, from a write's acknowledgment until it is applied. */
  readonly lagMs: SketchData;
  /** For a consumer, the time from when a message is sent until it is processed. */
  readonly messageAgeMs: SketchData;
  readonly redelivered: number;
  readonly deadLettered: number;
  readonly expiredMessages: number;
}

export interface StationRecord {
  readonly arrivals: number;
  readonly started: number;
  readonly departures: number;
  /**
   * Time-weighted sums (count × ms) of queued requests, busy servers, and active servers over the measurement period.
   */
  readonly waitingIntegralMs: number;
  readonly busyIntegralMs: number;
  readonly serversIntegralMs: number;
  /**
   * Queueing and service times summed over requests. They must equal `waitingIntegralMs` and `busyIntegralMs` (Little's
   * law).
   */
  readonly waitedMs: number;
  readonly occupiedMs: number;
}

export interface EdgeRecord {
  /** The number of calls, the number of attempts, and the attempts' outcomes. */
  readonly calls: number;
  readonly attempts: number;
  readonly retries: number;
  readonly timeouts: number;
  readonly hedges: number;
  readonly rejectedByBreaker: number;
  /** The number of retries skipped because the retry budget was exhausted. */
  readonly retriesOverBudget: number;
  /** Messages that run out of attempts, and those that expire, overflow, or fail with no broker to keep them. */
  readonly exhaustedMessages: number;
  readonly droppedMessages: number;
}

export interface BreakerRecord {
  readonly edge: number;
  readonly openIntegralMs: number;
  readonly opened: number;
}

/** The results that are available while a replication is running. */
export type ReplicationTimeSeries = Pick<ReplicationRecord, "warmUpMs" | "measuredMs" | "series">;

/** Time series from the start of the run, including the warm-up. Each array has one value per `intervalMs`. */
export interface SeriesRecord {
  readonly intervalMs: number;
  readonly intervals: number;
  readonly journeys: readonly {
    readonly offered: Float64Array<ArrayBuffer>;
    readonly completed: Float64Array<ArrayBuffer>;
    readonly failedByCause: readonly Float64Array<ArrayBuffer>[];
    /** The latency of requests completed in each interval, or NaN if no request completed. */
    readonly meanMs: Float64Array<ArrayBuffer>;
    readonly p50Ms: Float64Array<ArrayBuffer>;
    readonly p99Ms: Float64Array<ArrayBuffer>;
  }[];
  readonly stations: readonly {
    /** The mean number of queued requests, busy servers, and active servers in each interval. */
    readonly waiting: Float64Array<ArrayBuffer>;
    readonly busy: Float64Array<ArrayBuffer>;
    readonly servers: Float64Array<ArrayBuffer>;
    /** Requests routed to an instance, including those that its full queue rejects. */
    readonly arrivals: Float64Array<ArrayBuffer>;
    /** The busiest instance's arrivals divided by the mean of the healthy instances. */
    readonly imbalance: Float64Array<ArrayBuffer>;
    readonly departures: Float64Array<ArrayBuffer>;
  }[];
  readonly nodes: readonly {
    readonly arrivals: Float64Array<ArrayBuffer>;
    readonly completed: Float64Array<ArrayBuffer>;
    /** Includes errors from downstream calls. */
    readonly failed: Float64Array<ArrayBuffer>;
    /** The instance counts at the end of each interval. */
    readonly instancesUp: Float64Array<ArrayBuffer>;
    readonly instancesDown: Float64Array<ArrayBuffer>;
  }[];
  readonly edgeAttempts: readonly Float64Array<ArrayBuffer>[];
  /** Null for edges that have had no retries. */
  readonly edgeRetries: readonly (Readonly<Record<"retries" | "timeouts", Float64Array<ArrayBuffer>>> | null)[];
  /** The hit ratio per interval for each node. Null for nodes that aren't caches. */
  readonly hitRatios: readonly (Float64Array<ArrayBuffer> | null)[];
}

export const logEventTypes = [
  "down",
  "up",
  "slow",
  "errors",
  "cold",
  "traffic",
  "partition",
  "ended",
  "ejected",
  "readmitted",
  "took-over",
  "breaker-opened",
  "breaker-half-open",
  "breaker-closed",
  "scaled",
  "rebalanced",
] as const;

/** A component-level entry in the simulation log, such as an outage or a scaling change. */
export interface SimulationLogEvent {
  readonly atMs: number;
  readonly type: (typeof logEventTypes)[number];
  readonly node: number | null;
  readonly edge: number | null;
  /** A type-specific value, such as the instance count, the slowdown factor, or the writes lost. 0 if unused. */
  readonly amount: number;
}

export interface RequestTrace {
  readonly journey: number;
  readonly arrivedMs: number;
  readonly endedMs: number | null;
  readonly outcome: "completed" | FailureCause | "running";
  readonly spans: readonly TraceSpan[];
}

export const spanTypes = ["visit", "wait", "service", "delay", "call", "attempt", "pause", "message"] as const;

/** One step of a traced request. `parent` is the index of the enclosing span, or −1 for the root. */
export interface TraceSpan {
  readonly parent: number;
  readonly type: (typeof spanTypes)[number];
  readonly node: number;
  /** The edge of a call or attempt span, and −1 for other spans. */
  readonly edge: number;
  readonly startMs: number;
  /** Null while the span is open. */
  readonly endMs: number | null;
  readonly failed: boolean;
}
