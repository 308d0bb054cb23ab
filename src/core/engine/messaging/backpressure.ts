import type { StationSolution } from "../queueing/solve-station.ts";

/**
 * Approximates backpressure from `queueCount` bounded queues by blocking some producers for a consumer's whole wait and
 * service time. Returns the fraction to block so that the producers' mean delay is correct.
 *
 * Assumes a geometric queue length, which is exact for M/M/c: a queue is full with probability P(wait) ·
 * utilization^queueLimit. A null `solution` means that the consumers are blocked indefinitely.
 */
export function backpressureFraction(
  solution: StationSolution | null,
  serviceMs: number,
  queueLimit: number,
  queueCount: number,
): number {
  if (solution === null || solution.meanQueueLength === null || solution.meanWaitMs === null) return 1;
  const { waitProbability, meanWaitMs } = solution;
  const waiting = solution.meanQueueLength / queueCount;
  if (waiting <= 0) return 0;
  return ((waiting / (waiting + waitProbability)) ** queueLimit * meanWaitMs) / (meanWaitMs + serviceMs);
}
