/** Bounds for a fixed number of users. */
export interface ClosedBounds {
  /**
   * Number of users that would saturate the bottleneck if none queued: time per request cycle / bottleneck time per
   * request. Null if there is no bottleneck.
   */
  readonly saturationUsers: number | null;
  /** The upper bound on throughput. */
  readonly maxPerSecond: number;
}

/**
 * Computes the asymptotic bounds for a fixed number of users, which hold for any service time distribution (Muntz and
 * Wong 1974; Denning and Buzen 1978).
 * @param users greater than 0
 * @param cycleMs response time without queueing, plus think time; greater than 0
 * @param bottleneckMs the most service time that one request needs per server of any resource, or 0
 */
export function computeClosedBounds(users: number, cycleMs: number, bottleneckMs: number): ClosedBounds {
  return {
    saturationUsers: bottleneckMs > 0 ? cycleMs / bottleneckMs : null,
    maxPerSecond: Math.min(1 / bottleneckMs, users / cycleMs) * 1000,
  };
}
