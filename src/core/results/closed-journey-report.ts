import type { ClosedBounds } from "#src/core/engine/closed-network/throughput-bounds.ts";

/** A journey with a fixed number of users, each of whom sends the next request after a think time. */
export interface ClosedJourneyReport {
  /** User count at this load. */
  readonly users: number;
  readonly thinkTimeMs: number;
  /** Requests per second, including failed ones. It equals users / (think time + response time). */
  readonly throughputPerSecond: number;
  /**
   * Throughput and latency bounds for any service time distribution, if no request fails. The lower bounds assume that
   * the journey runs alone. Null if a request might never end.
   */
  readonly bounds: ClosedBounds | null;
}
