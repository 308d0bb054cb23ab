import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import type { LimiterPolicy } from "#src/core/engine/model/analysis-model.ts";
import type { ImportanceMeasures } from "#src/core/engine/reliability/importance-measures.ts";
import type { CircuitBreakerReport } from "./circuit-breaker-report.ts";
import type { ClosedJourneyReport } from "./closed-journey-report.ts";
import type { CostReport } from "./cost-report.ts";
import type { BacklogReport, DataReport } from "./data-report.ts";
import type { Evidence, Fix, Severity } from "./finding.ts";
import type { Omission } from "./omission.ts";
import type { PriorityReport, QuotaReport } from "./priority-quota-reports.ts";
import type { LoadLimit, Verdict } from "./verdict-report.ts";

/** Latencies in milliseconds. Null if there's no steady state. */
export interface Percentiles {
  readonly mean: number | null;
  readonly p50: number | null;
  readonly p90: number | null;
  readonly p95: number | null;
  readonly p99: number | null;
  readonly p999: number | null;
}

/** Analysis results, keyed by design IDs. `analyze --json` prints this object. */
export interface AnalysisReport {
  readonly format: "plimsoll-analysis";
  readonly version: 1;
  readonly load: number;
  /** The analysis found no steady state at this load. Journeys have no metrics, and node metrics show offered load. */
  readonly isUnsolved?: true;
  readonly verdict: Verdict;
  /** The overall load limit. Null if nothing limits the load, or while `isMaxLoadWithinTargetsPending` is set. */
  readonly loadLimit: LoadLimit | null;
  /** Highest multiple of peak load at which every utilization is below 1. Null if unlimited. */
  readonly maxLoad: number | null;
  /** Like `maxLoad`, but latency SLOs must also be met. Null if unlimited, and 0 if an SLO is always missed. */
  readonly maxLoadWithinTargets: number | null;
  /** `maxLoadWithinTargets` is null because it's still being computed. Set only in the editor, right after an edit. */
  readonly isMaxLoadWithinTargetsPending?: true;
  /** Node IDs in the order in which they saturate as load grows. */
  readonly breaksFirst: readonly string[];
  /** The nodes of `breaksFirst`, with the load at which each saturates. */
  readonly breakingLoads: readonly SaturationPointReport[];
  /** Highest load at which all nodes stay below capacity if every retry fires. Null without retries on timeout. */
  readonly retrySafeUpToLoad: number | null;
  /** Highest load at which most first attempts can succeed. Null without retries on timeout, or while pending. */
  readonly retryStableUpToLoad: number | null;
  readonly outages: DesignOutageReport;
  readonly journeys: readonly JourneyReport[];
  readonly nodes: readonly NodeReport[];
  readonly edges: readonly EdgeReport[];
  readonly data: DataReport;
  readonly cost: CostReport;
  readonly risks: readonly Risk[];
  readonly warnings: readonly string[];
  /** Results that were too expensive to compute, if any. The first warning describes them. */
  readonly omitted?: readonly Omission[];
}

/** The resource that saturates: a node's servers, an outgoing edge's connection pool or bandwidth, or a rate limit. */
export type LimitingResource = "servers" | "connections" | "link" | "rate-limit";

export interface SaturationPointReport {
  readonly node: string;
  readonly load: number;
  readonly resource: LimitingResource;
  /** The edge whose connection pool or bandwidth saturates. */
  readonly edge: string | null;
}

/** Outage statistics for one journey or the whole design, based on a 365.25-day year. */
export interface OutageReport {
  /** An upper bound if the design is too large to compute exactly. */
  readonly downtimeMinutesPerYear: number;
  /** Null if the design is too large to compute exactly. */
  readonly outagesPerYear: number | null;
  /** Null if the journey never fails or always fails, or if the design is too large. */
  readonly meanOutageMinutes: number | null;
  /** Lower and upper bounds on downtime. Null if the downtime is exact. */
  readonly downtimeRangeMinutesPerYear: readonly [min: number, max: number] | null;
  /** Number of minimal cut sets, or null if there are too many to count. */
  readonly cutSetCount: number | null;
  /** The most probable cut sets. */
  readonly cutSets: readonly CutSetReport[];
  /** IDs of the nodes that are single points of failure. */
  readonly singlePoints: readonly string[];
}

/** A minimal set of nodes whose joint failure causes an outage. */
export interface CutSetReport {
  readonly nodes: readonly string[];
  /** Nodes that are down only until failover to a separate replica node completes. */
  readonly awaitingCopy: readonly string[];
  /** For replicas drawn as separate nodes: groups that fail from a common cause, and nodes that fail independently. */
  readonly copies?: readonly { readonly nodes: readonly string[]; readonly probability: number }[];
  /** Probability that all nodes in the set are down. */
  readonly probability: number;
  /**
   * `probability` divided by the outage probability. Cut sets can be down together, so these can sum to more than 1.
   */
  readonly shareOfDowntime: number;
}

export interface DesignOutageReport extends OutageReport {
  /** Probability that every journey is available. */
  readonly availability: number;
  /** Mean journey availability, weighted by request rate. */
  readonly requestAvailability: number;
  /** The effect of adding one instance or standby to each node, largest gain first. */
  readonly improvements: readonly ImprovementReport[];
}

export interface ImprovementReport {
  readonly node: string;
  readonly setting: "instances" | "standbys";
  /** The setting's value after the change. */
  readonly count: number;
  readonly downtimeSavedMinutesPerYear: number;
  /** Added monthly cost, or null if no price is known. */
  readonly monthlyCost: number | null;
}

export interface JourneyReport extends OutageReport {
  readonly id: string;
  readonly offeredPerSecond: number;
  /** This field and `errorRate` are null if `isUnsolved` is set. */
  readonly completedPerSecond: number | null;
  readonly errorRate: number | null;
  /** Latency of completed requests. Null without traffic or a steady state. */
  readonly latencyMs: Percentiles;
  readonly availability: number;
  /** Results for a fixed user population. Null for a journey with an arrival rate. */
  readonly closed: ClosedJourneyReport | null;
  /**
   * The journey's throughput at max load, or null if unlimited. With fixed users, it's the limit as their number grows.
   */
  readonly maxPerSecond: number | null;
  readonly bottleneck: string | null;
  /** Maximum number of attempts that one downstream call can get if every attempt fails. 1 without retries. */
  readonly retryAmplification: number;
  /**
   * Fraction of requests that succeed, which is compared with the availability SLO. Outages, rejections, timeouts, and
   * unbounded waits count as failures. Intentional rejections are excluded. 0 without a steady state.
   */
  readonly answeredRatio: number;
  /** Null if no availability SLO is set. */
  readonly meetsAvailabilityTarget: boolean | null;
  /** Whether the journey meets its SLOs. True if it has none. */
  readonly meetsTargets: boolean;
  /** The journey's portion of the total cost. Each node's cost is split by visit rate. Null if nothing has a price. */
  readonly monthlyCost: number | null;
  readonly costPerMillionRequests: number | null;
  readonly targets: readonly {
    readonly percentile: number;
    readonly ms: number;
    /** Computed over all requests, with failures counted as infinitely slow. Null if unbounded or without traffic. */
    readonly actualMs: number | null;
    readonly met: boolean;
    readonly isNotEvaluated?: true;
  }[];
  readonly saturated: boolean;
  readonly paths: readonly {
    readonly nodes: readonly string[];
    readonly share: number;
    /** Marks the last entry, which aggregates all unlisted paths. Its `nodes` are their common prefix. */
    readonly isRest?: true;
    readonly latencyMs: Percentiles;
  }[];
  /** Set in the editor if `paths` wasn't computed because nothing on screen shows it. */
  readonly arePathsPending?: true;
  readonly breakdown: readonly {
    readonly node: string;
    readonly visits: number;
    readonly serviceMs: number;
    readonly waitMs: number | null;
    readonly networkMs: number;
  }[];
  readonly exactness: Accuracy;
}

/** Load per instance relative to the mean. */
export interface InstanceImbalance {
  readonly busiestOverMean: number;
  /** Expected `busiestOverMean` for a hash ring of this size. Null if there's no hash ring. */
  readonly expectedOverMean: number | null;
  /** The range that contains 99% of instance loads on random hash rings of this size. */
  readonly range99OverMean: readonly [low: number, high: number] | null;
}

export interface NodeReport {
  readonly id: string;
  readonly arrivalsPerSecond: number;
  /** Set only for a replica set, whose arrivals also count each write once per replica. */
  readonly readsPerSecond?: number;
  readonly utilization: number;
  /** Arrivals / capacity, above 1 if overloaded. With uneven load, both utilizations use the busiest instance. */
  readonly offeredUtilization: number;
  /** Offered utilization if no upstream bottleneck limited the traffic. Used for sizing. */
  readonly unclippedUtilization: number;
  readonly capacityPerSecond: number | null;
  /** Capacity divided by arrivals. */
  readonly headroom: number | null;
  readonly queueLength: number | null;
  readonly waitMs: { readonly mean: number | null; readonly p99: number | null };
  readonly residenceMs: { readonly mean: number | null; readonly p99: number | null };
  readonly completedPerSecond: number;
  /** Requests that were rejected or that timed out in the queue. */
  readonly rejectedPerSecond: number;
  /** The portion of `rejectedPerSecond` that timed out in the queue. */
  readonly abandonedPerSecond: number;
  readonly backlogGrowthPerSecond: number;
  /** How unevenly load is spread across instances. Null if it's even. */
  readonly imbalance: InstanceImbalance | null;
  /** Instances in use, or null if the node serves no requests. With `autoSized`, it's computed for peak load. */
  readonly instances: number | null;
  readonly autoSized?: true;
  /** Instances needed to meet the 70% utilization target at this load. */
  readonly instancesNeeded: number | null;
  /** The downstream node that blocks this node's threads, if any. Adding instances here wouldn't help. */
  readonly waitsFor: string | null;
  readonly availability: number;
  /** Number of instances, including standbys. `unitsNeeded` of them must be up. */
  readonly units: number;
  readonly unitsNeeded: number;
  /** Number of key ranges. Each has its own `units`, and all must be up. 1 if the node isn't partitioned. */
  readonly partitions: number;
  /** Whether losing the active instance causes downtime until failover completes. */
  readonly failsOver: boolean;
  /** The basis of `availability`: an SLA, MTBF and MTTR, or a type that never fails. */
  readonly availabilityFrom: "service-level" | "failures-and-repairs" | "definition";
  /** How much this node affects the design's availability. Null if the design is too large to compute exactly. */
  readonly importance: ImportanceMeasures | null;
  /** Known monthly cost in US dollars, excluding data transfer. 0 if free, and null if no price is known. */
  readonly monthlyCost: number | null;
  /** Whether the node's servers, or an outgoing edge's connection pool or bandwidth, are saturated. */
  readonly saturated: boolean;
  /** The saturated resource, or null if there's none. */
  readonly saturatedBy: { readonly resource: LimitingResource; readonly edge: string | null } | null;
  /**
   * Retry storm risk. `safe`: load stays below capacity even if all retries fire. `vulnerable`: a short stall can start
   * a self-sustaining storm. `unstable`: there's no state in which most first attempts succeed. Null if no incoming
   * call retries on timeout.
   */
  readonly retryZone: "safe" | "vulnerable" | "unstable" | null;
  /** Load above which a short stall can start a retry storm. */
  readonly retrySafeUpToLoad: number | null;
  /** Load above which a retry storm starts by itself. Null if retries overload another node first, or none at all. */
  readonly retryStableUpToLoad: number | null;
  readonly rateLimit: RateLimitReport | null;
  readonly priorities?: readonly PriorityReport[];
  readonly quotas?: readonly QuotaReport[];
  readonly cache?: CacheReport;
  /** Backlog metrics for a broker's consumer. Null for other nodes. */
  readonly backlog: BacklogReport | null;
  readonly exactness: Accuracy;
}

/** A cache's effect on origin load and staleness. A field is null if the settings needed to compute it are missing. */
export interface CacheReport {
  /** Fraction of reads that hit. It doesn't vary with load. */
  readonly hitRatio: number;
  readonly hitRatioFrom: "settings" | "content";
  readonly readsPerSecond: number;
  readonly missPerSecond: number;
  /** The read rate used to compute the TTL's effect on the hit ratio. */
  readonly weighedReadsPerSecond: number | null;
  /** Upstream caches whose misses reach this cache. `independentOf` lists those not known to share its keys. */
  readonly behind: readonly string[];
  readonly independentOf: readonly string[];
  /** Time until an object is evicted. Also null if memory never forces an eviction. */
  readonly characteristicTimeMs: number | null;
  /** Factor by which origin reads increase while the cache is cold. Null if nothing ever misses. */
  readonly coldMissFactor: number | null;
  /** Time for a cold cache to reach 90% of its steady-state hit ratio. */
  readonly warmUpMs: number | null;
  /** Fraction of reads that go to the hottest key. */
  readonly hottestKeyShare: number | null;
  /** Fraction of all reads that return stale data. */
  readonly staleReadShare: number | null;
  /** Mean age of the object on a hit, if objects expire. */
  readonly meanAgeMs: number | null;
  /** Maximum staleness. 0 if writes update the cache, and null if unbounded. */
  readonly maxAgeMs: number | null;
  /** Origin reads caused by refresh-ahead. */
  readonly refreshesPerSecond: number | null;
  /** Origin calls caused by the expiry or eviction of the hottest key. */
  readonly stampedeCalls: number | null;
  /** Maximum delay until an acknowledged write reaches the origin. A crash loses `unstoredWrites` writes. */
  readonly storeLagMs: number | null;
  readonly unstoredWrites: number | null;
  readonly exactness: Accuracy;
}

export interface RateLimitReport {
  readonly policy: LimiterPolicy | "leaky-bucket";
  /** Long-run allowed rate. It can be below the configured rate, because a window allows only whole requests. */
  readonly ratePerSecond: number;
  readonly askedPerSecond: number;
  readonly rejectedPerSecond: number;
  /** Offered rate divided by the allowed rate. */
  readonly utilization: number;
  /** Queueing delay in a leaky bucket. Other algorithms add no delay. */
  readonly waitMs: { readonly mean: number | null; readonly p99: number | null };
  /** Largest burst in any `windowMs` interval. A fixed window allows twice its limit across a boundary. */
  readonly mostAtOnce: { readonly windowMs: number; readonly requests: number };
  readonly exactness: Accuracy;
}

/** Metrics for an edge's connection pool or network link, across all caller instances. */
export interface EdgeResourceReport {
  readonly utilization: number;
  /** Maximum call rate, given how long each call currently occupies the resource. */
  readonly capacityPerSecond: number | null;
  readonly waitMs: { readonly mean: number | null; readonly p99: number | null };
  readonly queueLength: number | null;
  readonly backlogGrowthPerSecond: number;
  readonly saturated: boolean;
  readonly exactness: Accuracy;
}

export interface EdgeReport {
  readonly id: string;
  readonly callsPerSecond: number;
  /** Set only if the call rate is approximate. */
  readonly exactness?: Accuracy;
  readonly bytesPerSecond: number;
  /** Rate at which the caller continues without a response. Set only for optional calls. */
  readonly unansweredPerSecond?: number;
  /** Data transfer cost. 0 if free, and null if the payload size isn't set. */
  readonly monthlyCost: number | null;
  /** `mode`, `condition`, and `networkMs` are the effective values for display, inferred if the file omits them. */
  readonly mode: "synchronous" | "asynchronous" | "replication";
  readonly condition: string;
  /** Conditions by journey ID, for journeys whose condition differs from `condition`. */
  readonly conditionByJourney?: Readonly<Record<string, string>>;
  /** Hit ratio of the cache that `condition` refers to, if any. */
  readonly hitRatio?: number;
  readonly networkMs: number;
  /** Null without a pool. `size` counts the connections of all instances of the caller. */
  readonly connections: (EdgeResourceReport & { readonly size: number }) | null;
  readonly circuitBreaker: CircuitBreakerReport | null;
  /** Null if bandwidth is unlimited. `transmissionMs` is the link time per call. */
  readonly link: (EdgeResourceReport & { readonly transmissionMs: number }) | null;
}

/** An actual or potential problem in the design. */
export interface Risk {
  readonly rule: string;
  /** IDs of the affected elements. With `rule`, they form a unique key that's stable when metrics change. */
  readonly at: readonly string[];
  readonly severity: Severity;
  /** No metric proves the risk at this load, so it's listed for review but not marked on the canvas. */
  readonly waitsForReview: boolean;
  /** The reason that the risk was accepted. Absent if it wasn't. */
  readonly acknowledged?: string;
  /**
   * Fraction of the worst-affected journey's error budget that the risk uses. It determines `severity`, which is
   * lowered if the risk depends on an assumption.
   */
  readonly budgetShare: number;
  /** Whether `budgetShare` refers to the error budget or the cost budget. */
  readonly budget: "errors" | "money";
  readonly nodes: readonly string[];
  readonly edges: readonly string[];
  readonly title: string;
  /** Computed metrics. Each name ends with its unit. */
  readonly evidence: Evidence;
  readonly impact: string;
  readonly detection: string;
  readonly response: string;
  readonly prevention: string;
  /** A citation for the failure mode. */
  readonly source: string;
  /** Unset settings that this risk assumes or requires. */
  readonly missing: readonly MissingSetting[];
  /** Null if no single change prevents the risk. */
  readonly fix: Fix | null;
}

export interface MissingSetting {
  /** ID of the node or edge that has the setting. */
  readonly of: string;
  readonly setting: string;
}

export interface LoadCurvePoint {
  readonly load: number;
  readonly journeys: readonly {
    readonly id: string;
    readonly completedPerSecond: number;
    readonly p50: number | null;
    readonly p99: number | null;
  }[];
}

/** Above this utilization, queueing delay grows faster than load. */
export const utilizationTarget = 0.7;
