import { erlangB } from "./erlang-formulas.ts";
import { scaledGeometricSum, truncatedGeometricMean, truncatedGeometricVariance } from "./truncated-geometric.ts";

/** Steady-state metrics of a bounded queue. Times are in units of the mean service time. */
export interface FiniteQueue {
  /** Fraction of arrivals rejected because the queue is full. */
  readonly rejectedFraction: number;
  /** Probability that an accepted arrival waits. */
  readonly waitProbability: number;
  /** Mean delay of requests that wait. Defined even if none do. */
  readonly conditionalMeanWait: number;
  /** Variance / mean² of the delay of requests that wait. */
  readonly conditionalScv: number;
}

/**
 * Solves a server pool with a bounded queue and exponential timing (M/M/c/K, K = c + queueLimit; Kleinrock 1975,
 * section 3.6). Exact at any load, in O(√c) time for any limit. An accepted request that finds all servers busy and n
 * queued waits for n + 1 departures. The conditional delay is therefore an Erlang mixture with truncated geometric
 * weights.
 * @param servers c, an integer of 1 or more
 * @param offeredLoad in erlangs, above 0
 * @param queueLimit 0 or more. Fractional values are interpolated.
 */
export function solveMMcK(servers: number, offeredLoad: number, queueLimit: number): FiniteQueue {
  const logRatio = Math.log1p((offeredLoad - servers) / servers);
  const blocking = erlangB(servers, offeredLoad);
  // State probabilities are relative to "all servers busy, queue empty" and divided by max(1, utilization^queueLimit)
  // to avoid overflow.
  const scale = Math.exp(-Math.max(0, logRatio) * queueLimit);
  const full = Math.exp(Math.min(0, logRatio) * queueLimit);
  const freeServer = scale * (1 / blocking - 1);
  const waiting = scaledGeometricSum(logRatio, queueLimit);
  const accepted = freeServer + waiting;
  if (queueLimit === 0)
    return { rejectedFraction: blocking, waitProbability: 0, conditionalMeanWait: 0, conditionalScv: 1 };
  const stages = truncatedGeometricMean(logRatio, queueLimit) + 1;
  const variance = stages + truncatedGeometricVariance(logRatio, queueLimit);
  return {
    rejectedFraction: blocking === 0 ? 0 : full / (accepted + full),
    waitProbability: blocking === 0 ? 0 : waiting / accepted,
    conditionalMeanWait: stages / servers,
    conditionalScv: variance / (stages * stages),
  };
}
