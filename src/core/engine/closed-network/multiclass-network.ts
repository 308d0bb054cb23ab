/**
 * Resources shared by several classes of users, each with a fixed user count (a multiclass closed queueing network).
 */
export interface MulticlassNetwork {
  readonly classes: readonly ClosedClass[];
  /** The resources, in the same order as `ClosedClass.visits`. */
  readonly stations: readonly SharedStation[];
}

export interface ClosedClass {
  /** Number of users, at least 0. A fractional count interpolates between the two nearest integers. */
  readonly users: number;
  /** Mean time per user request, excluding queueing (think time, service, and delays). At least 0. */
  readonly delayMs: number;
  readonly visits: readonly number[];
}

export interface SharedStation {
  /**
   * Mean service time per call for all user classes, excluding queueing at the downstream resources in `nestedVisits`.
   */
  readonly serviceMs: number;
  /** Calls to each other resource while a server here stays blocked, by resource index. Omitted if there are none. */
  readonly nestedVisits?: readonly number[];
  readonly servers: number;
  /** Variability of the service time (variance / mean²). An exact solution requires 1. */
  readonly serviceScv: number;
  /** Request rate of fixed-rate (open) traffic: messages and journeys without a user count. */
  readonly openPerMs: number;
  /** Maximum concurrent users at this resource if an upstream pool limits them, or null. */
  readonly maxUsers: number | null;
  /** Number of identical resources that get equal traffic. Defaults to 1. */
  readonly count?: number;
}

export interface MulticlassSolution {
  /** Throughput per user class. */
  readonly cyclesPerMs: readonly number[];
  /** Mean queueing delay per call, indexed by user class and resource. */
  readonly waitMs: readonly (readonly number[])[];
  /** Mean queueing delay of fixed-rate traffic at each resource. */
  readonly openWaitMs: readonly number[];
  readonly converged: boolean;
}
