/** A closed queueing network with multiple user classes. */
export interface MulticlassNetwork {
  readonly classes: readonly ClosedClass[];
  /** `ClosedClass.visits` lists the visits per cycle in this order. */
  readonly stations: readonly SharedStation[];
}

export interface ClosedClass {
  /** Number of users, at least 0. A fractional count interpolates between the two nearest integers. */
  readonly users: number;
  /** Mean non-queueing time per cycle (think time, service, and delays). At least 0. */
  readonly delayMs: number;
  readonly visits: readonly number[];
}

export interface SharedStation {
  /** Mean service time per visit for all classes, excluding queueing at the stations in `nestedVisits`. */
  readonly serviceMs: number;
  /** Visits to other stations while a server here is blocked, by station index. Omitted if there are none. */
  readonly nestedVisits?: readonly number[];
  readonly servers: number;
  /** Squared coefficient of variation of the service time. A product-form (exact) solution requires 1. */
  readonly serviceScv: number;
  /** Arrival rate of open traffic: messages and journeys with a fixed request rate. */
  readonly openPerMs: number;
  /** Maximum number of users at this station if an upstream pool limits concurrency, or null. */
  readonly maxUsers: number | null;
  /** Number of identical, equally visited stations. Defaults to 1. */
  readonly count?: number;
}

export interface MulticlassSolution {
  /** Throughput per class. */
  readonly cyclesPerMs: readonly number[];
  /** Mean queueing delay per visit, indexed by class and station. */
  readonly waitMs: readonly (readonly number[])[];
  /** Mean queueing delay of open traffic per station. */
  readonly openWaitMs: readonly number[];
  readonly converged: boolean;
}
