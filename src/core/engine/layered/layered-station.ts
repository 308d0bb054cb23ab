/** A group of `count` identical queues. Each receives `fraction` of the station's visits and has `servers` servers. */
export interface QueueGroup {
  readonly fraction: number;
  readonly count: number;
  readonly servers: number;
  /**
   * If other callers share the station: element n is the number of servers working for the pool when n of its requests
   * are present. The last value is the maximum.
   */
  readonly busy?: readonly number[];
}

/**
 * A station in a layered queueing network. It's either a pool, whose servers block while they call other stations, or a
 * station that a pool calls.
 */
export interface LayeredStation {
  /** Index among the outermost pool (index 0) and all stations below it. */
  readonly stationIndex: number;
  /** Visits to this station per request to the outermost pool. Greater than 0. */
  readonly visits: number;
  /**
   * Mean time that a visit occupies a server, excluding downstream queueing (greater than 0), and its squared
   * coefficient of variation.
   */
  readonly serviceMs: number;
  readonly scv: number;
  /**
   * Squared coefficient of variation of the interarrival time at one queue, assuming Poisson arrivals at the station.
   */
  readonly arrivalScv: number;
  readonly queueGroups: readonly QueueGroup[];
  /**
   * If other callers share the station: their load that doesn't back off under contention, divided by the remaining
   * capacity.
   */
  readonly inelasticLoadRatio?: number;
  /** Stations that this one calls while blocking a server. Null if it isn't a pool. */
  readonly children: readonly LayeredStation[] | null;
  /**
   * If a pool with the same parent makes some of the visits to this station: that pool's index and its fraction of the
   * visits.
   */
  readonly viaPool: { readonly pool: number; readonly fraction: number } | null;
}

export type Pool = LayeredStation & { readonly children: readonly LayeredStation[] };

export function totalServers({ queueGroups }: LayeredStation): number {
  return queueGroups.reduce((sum, { count, servers }) => sum + count * servers, 0);
}

/** Returns the station's total service time per request to the outermost pool. */
export function demandMsOf({ visits, serviceMs }: LayeredStation): number {
  return visits * serviceMs;
}
