import type { Priority } from "#src/core/design/document.ts";
import type { Accuracy } from "#src/core/engine/model/accuracy.ts";

/** Circuit breaker metrics for an edge, averaged over the closed, open, and half-open cycle. */
export interface CircuitBreakerReport {
  /** Fraction of calls that fail fast. 0 if the breaker never opens. */
  readonly refusedShare: number;
  readonly rejectedPerSecond: number;
  /** Fraction of allowed attempts that fail. */
  readonly failureRatio: number;
  /** Mean time in the closed state, or null if the breaker never opens. */
  readonly meanClosedMs: number | null;
  readonly exactness: Accuracy;
}

/** Metrics for one priority level at a node with priority scheduling. */
export interface PriorityReport {
  readonly priority: Priority;
  readonly arrivalsPerSecond: number;
  readonly completedPerSecond: number;
  /** Queueing delay of served requests. Null if their backlog grows without bound. */
  readonly waitMs: { readonly mean: number | null; readonly p99: number | null };
}

/** Requests that a node rejects under a journey's per-user quota. They're intentional, so SLOs exclude them. */
export interface QuotaReport {
  readonly journey: string;
  readonly refusedShare: number;
  readonly refusedPerSecond: number;
  /** Number of users whose average rate exceeds their quota. */
  readonly usersOver: number;
  readonly exactness: Accuracy;
}

/**
 * The backlog that a daily peak or a burst of average length builds at a component. It includes requests that wait for
 * the component in upstream queues.
 */
export interface PeakBacklogReport {
  readonly pattern: "daily" | "bursty";
  /** How long arrivals exceed capacity. */
  readonly overloadMs: number;
  /** Requests or messages that are queued when the overload ends. */
  readonly maxBacklog: number;
  /** Queueing delay of a request that arrives when the overload ends. */
  readonly maxDelayMs: number;
  /** Time from the end of the overload until the backlog is gone. Null if the next peak starts first. */
  readonly drainMs: number | null;
  /** Mean time from the start of one peak to the start of the next. */
  readonly cycleMs: number;
  /** The backlog from the start of the overload until it's gone or the next peak starts. */
  readonly timeline: readonly { readonly atMs: number; readonly backlog: number }[];
}
