import type { CallResult, JourneyResult, RoutineResult } from "./solution.ts";

/** The request rates that both a `Demand` and a `Solution` have. Indices match `AnalysisModel`. */
export interface RequestRates {
  readonly load: number;
  readonly routines: readonly Pick<RoutineResult, "visitsPerSecond">[];
  readonly calls: readonly Pick<CallResult, "attemptsPerSecond">[];
  readonly journeys: readonly Pick<JourneyResult, "offeredPerSecond">[];
}

/** The traffic that each resource would get if nothing ran short. Utilization, counts, and cost read only this. */
export interface Demand extends RequestRates {
  readonly calls: readonly CallDemand[];
  readonly stations: readonly StationDemand[];
  readonly limiters: readonly ResourceDemand[];
}

interface CallDemand {
  readonly attemptsPerSecond: number;
  /** Excludes retries, hedges, and redeliveries. */
  readonly firstAttemptsPerSecond: number;
}

export interface ResourceDemand {
  readonly demandPerSecond: number;
  /** The rate at which the busiest instance saturates. Infinite if there's no limit. */
  readonly capacityPerSecond: number;
  /** Demand divided by capacity. */
  readonly utilization: number;
}

export interface StationDemand extends ResourceDemand {
  /** With autoscaling, this counts only the instances that the demand requires. */
  readonly servers: number;
  /** Set if it autoscales. */
  readonly scaledInstances: number | undefined;
  /** The servers that the demand would keep busy, which can be more than there are. */
  readonly busyServers: number;
  /** For a blocking server, this includes the normal response time of its dependencies. */
  readonly meanServiceMs: number;
  /** A fixed number of users keeps its demand within its capacity. */
  readonly isSelfLimiting: boolean;
}
