import { erlangB } from "../queueing/erlang-b.ts";

/**
 * Variance-to-mean ratio of the limiter's estimate of the requests in the sliding window. Without rejections, it's (1 −
 * u)² + u at fraction u of the window, or 5/6 on average. Rejections reduce it to about this value.
 */
const PEAKEDNESS = 0.75;
/**
 * The estimated request count is rounded up to an integer, which lowers the effective limit by this much on average.
 */
const ROUNDING_OFFSET = 0.5;

/**
 * Rejection rate of a sliding-window counter under Poisson arrivals. A request is admitted if it fits within `limit`
 * after counting the current window plus the previous window weighted by its overlap.
 *
 * Uses Hayward's approximation: Erlang B with N/z servers and a/z erlangs (Fredericks 1980, "Congestion in blocking
 * systems"), with z fitted to simulation. Against simulation, the relative error near and above the limit is within
 * 5% for limits of 10 or more. It's within 12% for smaller limits.
 * @param meanArrivals a = λW, 0 or more
 * @param limit N, an integer of 1 or more
 * @returns a probability
 */
export function slidingCounterRejectionRate(meanArrivals: number, limit: number): number {
  if (meanArrivals === 0) return 0;
  const servers = (limit - ROUNDING_OFFSET) / PEAKEDNESS;
  const load = meanArrivals / PEAKEDNESS;
  const wholeServers = Math.floor(servers);
  const fraction = servers - wholeServers;
  const low = erlangB(wholeServers, load);
  const high = erlangB(wholeServers + 1, load);
  // Interpolate geometrically between integer server counts.
  return low === 0 || high === 0 ? high : low ** (1 - fraction) * high ** fraction;
}
