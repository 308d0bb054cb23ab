import { upperIncompleteGammaRatio } from "../latency/incomplete-gamma.ts";
import { poissonProbability } from "../queueing/erlang-b.ts";

/** Above this many mean arrivals per window, direct summation costs more than its extra precision is worth. */
const MAX_DIRECT_SUM_MEAN = 1e4;

/**
 * Rejection rate of a fixed-window rate limiter, which admits the first N arrivals in each window. It equals E[(A −
 * N)⁺]/a for Poisson A with mean a (the inventory-theory loss function; Hadley and Whitin 1963, appendix 3). Up to 2N
 * requests can pass within one window length across a boundary.
 * @param meanArrivals a = λW, the mean arrivals per window, 0 or more
 * @param limit N, an integer of 1 or more
 * @returns a probability, exact for Poisson arrivals (absolute error of about 1e-12 for a mean above 10,000)
 */
export function fixedWindowRejectionRate(meanArrivals: number, limit: number): number {
  if (meanArrivals === 0) return 0;
  if (limit > meanArrivals && meanArrivals < MAX_DIRECT_SUM_MEAN) {
    // Sum the requests over the limit, weighted by probability. All terms are positive.
    let weight = poissonProbability(limit, meanArrivals);
    let sum = 0;
    for (let excess = 1; ; excess++) {
      weight *= meanArrivals / (limit + excess);
      const next = sum + excess * weight;
      if (next === sum) break;
      sum = next;
    }
    return Math.min(1, sum / meanArrivals);
  }
  // Mean rejections for A arrivals with mean a and limit N: a·P(A = N) + (a − N)·P(A > N).
  const tailProbability = 1 - upperIncompleteGammaRatio(limit + 1, meanArrivals);
  const rejected = meanArrivals * poissonProbability(limit, meanArrivals) + (meanArrivals - limit) * tailProbability;
  return Math.min(1, Math.max(0, rejected / meanArrivals));
}
