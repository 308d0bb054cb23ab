import type { ClosedBounds } from "#src/core/engine/closed-network/throughput-bounds.ts";

/** A journey with a fixed number of users, each of whom waits for a response and pauses before the next request. */
export interface ClosedJourneyReport {
  readonly users: number;
  readonly thinkTimeMs: number;
  /** They apply if no request fails. Null if a request might never end. */
  readonly bounds: ClosedBounds | null;
}
