interface PostOutageState {
  /** Time to process the backlog if nothing else arrives. */
  readonly workMs: number;
  /** Delay of the last request in the component's own queue. Less than `workMs` if some of the backlog is upstream. */
  readonly waitMs: number;
  /** Utilization under normal load. `utilizationWithRetries` applies while every attempt times out. */
  readonly utilization: number;
  readonly utilizationWithRetries: number;
  /**
   * Queueing delay beyond which callers time out and retry, while their earlier attempts stay queued. Infinity if no
   * caller does.
   */
  readonly timeoutMs: number;
}

/**
 * Time to drain the backlog after an outage, in the fluid limit (Newell 1982, ch. 2). While the queueing delay exceeds
 * the timeout, callers use all their retries. Returns null if the load never drops below capacity (Bronson et al. 2021,
 * "Metastable failures in distributed systems").
 */
export function backlogRecoveryMs({
  workMs,
  waitMs,
  utilization,
  utilizationWithRetries,
  timeoutMs,
}: PostOutageState): number | null {
  const lateMs = Math.max(0, waitMs - timeoutMs);
  if (utilization >= 1 || (lateMs > 0 && utilizationWithRetries >= 1)) return null;
  return (lateMs > 0 ? lateMs / (1 - utilizationWithRetries) : 0) + (workMs - lateMs) / (1 - utilization);
}
