/** Bounds on the throughput (per second) and response time (ms) for a fixed number of users. */
export interface ClosedBounds {
  /**
   * Number of users that would saturate the bottleneck if none queued: time per request cycle / bottleneck time per
   * request. Null if there is no bottleneck.
   */
  readonly saturationUsers: number | null;
  readonly asymptotic: MetricBounds;
  /**
   * Tighter bounds that assume exponential service times. Null if there are parallel calls or a resource has several
   * servers.
   */
  readonly balancedJob: MetricBounds | null;
}

interface MetricBounds {
  readonly throughputPerSecond: { readonly least: number; readonly most: number };
  readonly responseMs: { readonly least: number; readonly most: number };
}

/** Total service time that one user request needs at a resource: visits × service time. */
export interface ServiceDemand {
  readonly demandMs: number;
  readonly servers: number;
  /**
   * True if `demandMs` includes time blocked on other resources. It then limits throughput but isn't added to the total
   * service time.
   */
  readonly isHeld: boolean;
}

/**
 * Computes throughput and response time bounds for a fixed number of users:
 * - Asymptotic bounds, valid for any service time distribution (Muntz and Wong 1974; Denning and Buzen 1978).
 * - Tighter balanced-job bounds, valid for single servers in an exactly solvable (product-form) network (Zahorjan,
 * Sevcik, Eager, and Galler 1982; Lazowska et al. 1984, table 5.2).
 *
 * If other traffic shares the resources, only the upper throughput bounds are guaranteed.
 *
 * @param users greater than 0
 * @param thinkTimeMs time between a response and the next request, at least 0
 * @param cycleMs response time without queueing, plus think time; greater than 0
 */
export function computeClosedBounds(
  users: number,
  thinkTimeMs: number,
  cycleMs: number,
  demands: readonly ServiceDemand[],
): ClosedBounds {
  const used = demands.filter(({ demandMs }) => demandMs > 0);
  const directDemands = used.filter(({ isHeld }) => !isHeld);
  const total = directDemands.reduce((sum, { demandMs }) => sum + demandMs, 0);
  const maxDemandMs = used.reduce((max, { demandMs, servers }) => Math.max(max, demandMs / servers), 0);
  const delayMs = Math.max(0, cycleMs - total);
  const range = (minCyclesPerMs: number, maxCyclesPerMs: number): MetricBounds => ({
    throughputPerSecond: { least: minCyclesPerMs * 1000, most: maxCyclesPerMs * 1000 },
    responseMs: {
      least: Math.max(0, users / maxCyclesPerMs - thinkTimeMs),
      most: Math.max(0, users / minCyclesPerMs - thinkTimeMs),
    },
  });
  const capacityPerMs = maxDemandMs > 0 ? 1 / maxDemandMs : Number.POSITIVE_INFINITY;
  const asymptotic = range(users / (Math.max(1, users) * total + delayMs), Math.min(capacityPerMs, users / cycleMs));
  const hasOnlySingleServers =
    directDemands.length > 0 && used.every(({ servers, isHeld }) => servers === 1 && !isHeld);
  const mean = total / Math.max(1, directDemands.length);
  return {
    saturationUsers: maxDemandMs > 0 ? cycleMs / maxDemandMs : null,
    asymptotic,
    balancedJob:
      hasOnlySingleServers && users >= 1 && cycleMs >= total * (1 - 1e-12)
        ? range(
            users / (cycleMs + ((users - 1) * maxDemandMs) / (1 + delayMs / (users * total))),
            Math.min(capacityPerMs, users / (cycleMs + ((users - 1) * mean) / (1 + delayMs / total))),
          )
        : null,
  };
}
