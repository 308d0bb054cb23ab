import type { Accuracy, StationFormula } from "./accuracy.ts";
import type { Program } from "./analysis-model.ts";
import type { JourneyOutcome } from "./journey-outcome.ts";
import type { LatencyDistribution } from "./latency-distribution.ts";

/** The analytic solver's result for a model at one load. Indices match `AnalysisModel`. */
export interface Solution {
  readonly load: number;
  /**
   * False if the solver found no steady state. Stations then report the load that they would get if nothing upstream
   * limited traffic, and journeys have no results.
   */
  readonly isConverged: boolean;
  readonly stations: readonly StationResult[];
  readonly limiters: readonly LimiterResult[];
  readonly breakers: readonly BreakerResult[];
  readonly ejections?: readonly EjectionResult[];
  readonly routines: readonly RoutineResult[];
  readonly calls: readonly CallResult[];
  readonly journeys: readonly JourneyResult[];
  /** Messages for fixed-point iterations that didn't converge. Empty if all converged. */
  readonly warnings: readonly string[];
}

export interface RankResult {
  readonly arrivalsPerSecond: number;
  readonly completedPerSecond: number;
  /** Queueing delay of served requests. Null if the backlog is growing. */
  readonly waitDistribution: LatencyDistribution | null;
}

export interface StationResult {
  /** Results per priority, highest first. Omitted if the station has no priorities. */
  readonly ranks?: readonly RankResult[];
  /** Arrival rate, including requests that are rejected. */
  readonly arrivalsPerSecond: number;
  /** Utilization if nothing limited the arriving traffic. Exceeds 1 if the station is overloaded. */
  readonly offeredUtilization: number;
  /** Fraction of servers that are busy or blocked. At most 1. */
  readonly utilization: number;
  /** Active servers. With autoscaling, this counts only the instances that the load requires. */
  readonly servers: number;
  /** Maximum throughput of the active servers at the current mean service time. */
  readonly capacityPerSecond: number;
  readonly completedPerSecond: number;
  /** Rate of requests that are rejected or abandon the queue. */
  readonly rejectedPerSecond: number;
  /** The subset of `rejectedPerSecond` that abandoned the queue. */
  readonly abandonedPerSecond: number;
  readonly backlogGrowthPerSecond: number;
  readonly saturated: boolean;
  readonly meanServiceMs: number;
  readonly meanWaitMs: number | null;
  readonly meanQueueLength: number | null;
  readonly waitDistribution: LatencyDistribution | null;
  /** Queueing delay of served requests, excluding those that abandon the queue. */
  readonly servedWaitDistribution: LatencyDistribution | null;
  /** Queueing delay plus service time. Later delays and calls count only if they block the server. */
  readonly sojournDistribution: LatencyDistribution | null;
  readonly accuracy: Accuracy;
  readonly formula: StationFormula;
}

export interface LimiterResult {
  readonly offeredPerSecond: number;
  readonly passedPerSecond: number;
  readonly rejectedPerSecond: number;
  /** Arrival rate before any throttling, divided by the rate limit. Exceeds 1 under sustained overload. */
  readonly offeredUtilization: number;
  readonly accuracy: Accuracy;
}

/** Results for an edge's circuit breakers, averaged over the open-close cycle. */
export interface BreakerResult {
  readonly edge: number;
  /** Fraction of attempts that the breakers admit. 1 if they never open. */
  readonly admittedFraction: number;
  /** Attempts that fail fast because the breaker is open. */
  readonly rejectedPerSecond: number;
  /** Error rate of admitted attempts. */
  readonly failureRatio: number;
  /** Mean time that a breaker stays closed. Infinite if it never opens. */
  readonly meanClosedMs: number;
  readonly accuracy: Accuracy;
}

/** The effect of one proxy's passive ejection. `node` is its busiest target. */
export interface EjectionResult {
  readonly node: number;
  readonly calls: readonly number[];
  readonly durationMs: number;
  /** Fraction of requests that fail because no instance is left, or because the remaining ones are overloaded. */
  readonly failedFraction: number;
  /** Fraction of the time that at least one instance is ejected. */
  readonly activeFraction: number;
}

export interface RoutineResult {
  readonly visitsPerSecond: number;
  /** Fraction of visits that eventually succeed. */
  readonly successRatio: number;
  /** The subset of `successRatio` that is behind a growing backlog and has unbounded latency. */
  readonly backloggedRatio: number;
  /** Fraction of visits that fail. Visits that neither succeed nor fail stay in a backlog forever. */
  readonly failureRatio: number;
  /**
   * Latency of completed visits, including the network time of their calls. Null if this station or a downstream one is
   * saturated.
   */
  readonly distribution: LatencyDistribution | null;
}

export interface CallResult {
  /** Rate of attempts, including retries. */
  readonly attemptsPerSecond: number;
  /** Rate of synchronous calls for which every attempt fails. */
  readonly failedPerSecond: number;
  /** Accuracy of this call's rates. Null if computing them adds no error beyond that of the upstream stations. */
  readonly accuracy: Accuracy | null;
}

export interface JourneyResult {
  /** Null if the solver found no steady state. */
  readonly outcome: JourneyOutcome | null;
  readonly offeredPerSecond: number;
  readonly completedPerSecond: number;
  /** Fraction of offered requests that are rejected or time out. Excludes requests that stay in a backlog forever. */
  readonly errorRate: number;
  /**
   * Fraction of requests that succeed with bounded latency, excluding intentional rejections. 1 if there is no traffic.
   */
  readonly successFraction: number;
  readonly distribution: LatencyDistribution | null;
  readonly accuracy: Accuracy;
  /** Mean visits and times per completed request for each node on the journey's synchronous path. */
  readonly breakdown: readonly {
    readonly node: number;
    readonly visits: number;
    readonly serviceMs: number;
    readonly delayMs: number;
    readonly waitMs: number | null;
    readonly networkMs: number;
  }[];
  /** Up to 16 synchronous paths, most frequent first. If there are more, the last entry aggregates the rest. */
  readonly paths: readonly JourneyPath[];
  readonly flow: JourneyFlow;
}

/** The nodes and edges that a journey's requests use, by model index. */
export interface JourneyTrace {
  /**
   * The call order of each node that a request waits for. The source is at 0. Nodes on parallel or alternative branches
   * can share a position.
   */
  readonly positions: ReadonlyMap<number, number>;
  /** Includes the nodes and edges that do asynchronous work. */
  readonly nodes: ReadonlySet<number>;
  readonly edges: ReadonlySet<number>;
}

export interface JourneyFlow extends JourneyTrace {
  /** Null if the journey's latency is unbounded or unknown. */
  readonly latencyByNode: ReadonlyMap<number, NodeLatency> | null;
  /** Samples each node's part of the mean latency of the slowest 1% of requests. Set along with `latencyByNode`. */
  readonly tailMsByNode?: () => ReadonlyMap<number, number> | null;
  readonly times: HandlerTimes | null;
  readonly fallbackProbability: FallbackProbability;
}

/** Returns the probability that a fallback's attempt fails, or 0 if that's too rare to be part of the journey. */
type FallbackProbability = (attempt: Program) => number;

export interface CallOverhead {
  /** Mean time outside the callee: network, retries, and failed attempts. */
  readonly overheadMs: number;
  /** Fraction of the callee's mean latency that the caller waits for. Timeouts and hedging lower it. */
  readonly calleeFraction: number;
}

/** Time that a request handler spends on one sync call. */
export interface CallTime extends CallOverhead {
  readonly call: number;
  readonly routine: number;
  /** Calls per run of the handler, and how many times the call's mean latency counts toward the handler's. */
  readonly runs: number;
  readonly counted: number;
  /** False for a failed attempt, whose visit isn't part of a successful request. */
  readonly isVisit: boolean;
}

/** The mean latency of a handler's successful runs, split into its calls and its own time. */
export interface HandlerTime {
  readonly meanMs: number;
  readonly ownMs: number;
  readonly calls: readonly CallTime[];
}

export interface HandlerTimes {
  ofHandler(routine: number): HandlerTime;
  ofCall(call: number): CallOverhead;
  isBounded(routine: number): boolean;
}

/** Means per completed request. */
export interface NodeLatency {
  readonly visits: number;
  /** The node's part of the journey's mean latency. 0 if a slower parallel branch hides it. */
  readonly addedMs: number;
  /** Like `addedMs`, but as if no calls ran in parallel. */
  readonly ownMs: number;
}

export interface JourneyPath {
  /** True if this entry aggregates all unlisted paths. `nodes` is then their common prefix. */
  readonly isRest: boolean;
  readonly nodes: readonly number[];
  readonly fraction: number;
  readonly distribution: LatencyDistribution | null;
}
