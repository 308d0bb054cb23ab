/**
 * Generates request arrival times for a journey with an open workload. The kernel calls `next` at the start, at each
 * arrival, and when the rate factor changes, which discards the pending arrival. Call times never decrease.
 *
 * Discarding adds no bias to Poisson, bursty, and daily arrivals, which are memoryless apart from the burst phase.
 * Deterministic arrivals start at a random offset and preserve the elapsed fraction of the interval. A recorded trace
 * repeats each arrival `factor` times, randomly rounded up or down to preserve the mean.
 */
export abstract class ArrivalProcess {
  /**
   * @param timeMs The current simulation time.
   * @param factor The rate multiplier, 0 or more: the load times the current traffic factor.
   * @returns The time of the next arrival, or Infinity if there are no more.
   */
  abstract next(timeMs: number, factor: number): number;
}
