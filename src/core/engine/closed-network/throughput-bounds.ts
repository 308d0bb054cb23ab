/** Bounds on the throughput (per second) and response time (ms) for a fixed number of users. */
export interface ClosedBounds {
  /**
   * The user count that would saturate the bottleneck without queueing: cycle time / bottleneck demand. Null if there
   * is no bottleneck.
   */
  readonly saturationUsers: number | null;
  readonly asymptotic: MetricBounds;
  /** Tighter bounds for exponential single servers. Null with multiserver stations or parallel branches. */
  readonly balancedJob: MetricBounds | null;
}

export interface MetricBounds {
  readonly throughputPerSecond: { readonly least: number; readonly most: number };
  readonly responseMs: { readonly least: number; readonly most: number };
}

/** Service demand at a station per cycle: visits × service time. */
export interface ServiceDemand {
  readonly demandMs: number;
  readonly servers: number;
  /**
   * True if the demand includes time blocked on other stations. It then limits throughput but is excluded from total
   * demand.
   */
  readonly isHeld: boolean;
}

/**
 * Computes two kinds of bounds for a fixed number of users:
 * - Asymptotic bounds, valid for any service distribution (Muntz and Wong 1974; Denning and Buzen 1978).
 * - Balanced-job bounds, valid for product-form networks of single servers (Zahorjan, Sevcik, Eager, and Galler 1982;
 * Lazowska et al. 1984, table 5.2).
 *
 * If other traffic shares the stations, only the upper throughput bounds are guaranteed.
 * @param users greater than 0
 * @param thinkTimeMs time per cycle outside the response time, at least 0
 * @param cycleMs cycle time without queueing, including think time; greater than 0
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
