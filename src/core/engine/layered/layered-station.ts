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
 * Either a pool, whose servers block while they call other resources, or a resource that a pool calls (layered queueing
 * network).
 */
export interface LayeredStation {
  /** Index among the outermost pool (index 0) and all resources that it depends on. */
  readonly stationIndex: number;
  /** Calls to this resource per request to the outermost pool, above 0. */
  readonly visits: number;
  /**
   * Mean time (above 0) that a call occupies a server, excluding downstream queueing. `scv` is its variance / mean².
   */
  readonly serviceMs: number;
  readonly scv: number;
  /**
   * Squared coefficient of variation of the interarrival time at one queue, assuming Poisson arrivals at the station.
   */
  readonly arrivalScv: number;
  readonly queueGroups: readonly QueueGroup[];
  /**
   * If other callers share the resource: their load that doesn't back off under contention, divided by the remaining
   * capacity.
   */
  readonly inelasticLoadRatio?: number;
  /** Resources that this one calls while blocking a server. Null if it isn't a pool. */
  readonly children: readonly LayeredStation[] | null;
  /**
   * If a sibling pool also calls this resource: that pool's index, its fraction of the calls, and whether every other
   * call comes after the request has been through that pool.
   */
  readonly viaPool: { readonly pool: number; readonly fraction: number; readonly isFirst: boolean } | null;
}

export type Pool = LayeredStation & { readonly children: readonly LayeredStation[] };

export function totalServers({ queueGroups }: LayeredStation): number {
  return queueGroups.reduce((sum, { count, servers }) => sum + count * servers, 0);
}

/** Returns the resource's total service time per request to the outermost pool. */
export function demandMsOf({ visits, serviceMs }: LayeredStation): number {
  return visits * serviceMs;
}
