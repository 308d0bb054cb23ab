import type { LatencyDistribution } from "../model/latency-distribution.ts";
import type { StationSolution } from "../queueing/solve-station.ts";

/** A resource's queueing results at given request rates. */
export interface StationState {
  readonly arrivalsPerSecond: number;
  /** Active servers. With autoscaling, this counts only the instances that the load requires. */
  readonly servers: number;
  /** Mean time that a visit occupies a server. Infinite if the server blocks on a growing backlog. */
  readonly meanServiceMs: number;
  readonly serviceScv: number;
  /** Null if the servers are blocked forever. */
  readonly solution: StationSolution | null;
  readonly completedFraction: number;
  /** Fraction of arrivals that are rejected or abandon the queue. */
  readonly rejectedFraction: number;
  /** Time until a request is rejected or abandons the queue. */
  readonly failureDistribution: LatencyDistribution;
  /** Distribution of the time that a visit occupies a server. Null if it's infinite. */
  readonly serviceDistribution: LatencyDistribution | null;
  /**
   * Set for a worker pool and its callees. Their saturation comes from solving them together, not from the mean service
   * time.
   */
  readonly isBounded?: boolean;
  /** For a worker pool: its throughput at saturation. */
  readonly maxPerSecond?: number | undefined;
  /**
   * The queueing delay, with a longer tail but the same mean, because requests that queue also block a server longer.
   * See `withCorrelatedWait`.
   */
  readonly correlatedWaitDistribution?: LatencyDistribution | undefined;
  /**
   * Separate solutions for journeys with a priority or a fixed number of users, and for the rest. Omitted if all are
   * the same.
   */
  readonly byJourney?: ReadonlyMap<number, StationState>;
  readonly otherTraffic?: StationState;
  /** With priority scheduling: each priority's queueing results and relative load. */
  readonly ranks?: readonly { readonly work: number; readonly state: StationState }[];
}

/** One class of work at a station, with its arrival rate and service time. */
export interface Demand {
  readonly ratePerSecond: number;
  readonly distribution: LatencyDistribution | null;
  readonly lane?: number | undefined;
  /** This demand's weight in the service time mixture at zero load. Defaults to 1. */
  readonly nominalPerSecond?: number;
}
