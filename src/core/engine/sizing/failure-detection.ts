/** Rule-of-thumb adaptive timeout: mean response time × 3 + buffer. Jacobson 1988 uses the mean plus 4 deviations. */
export function adaptiveTimeoutMs(meanResponseMs: number, bufferMs: number): number {
  return meanResponseMs * 3 + bufferMs;
}

/** Phi accrual suspicion level: −log₁₀ of the probability that the heartbeat will still arrive (Hayashibara 2004). */
export function phi(probabilityOfLater: number): number {
  return -Math.log10(probabilityOfLater);
}

/**
 * Failure detector suspicion level (phi) for exponential heartbeat intervals, as in Cassandra: elapsed / mean × log₁₀
 * e.
 */
export function phiOfExponential(elapsedMs: number, meanIntervalMs: number): number {
  return (elapsedMs / meanIntervalMs) * Math.LOG10E;
}
