import type { Scalability } from "../model/analysis-model.ts";
import { relativeCapacity } from "../queueing/universal-scalability.ts";

/** One queue with a fixed number of users. The unit of time is the uncontended service time. */
interface ContendedQueue {
  readonly scalability: Scalability;
  /** Total servers across all instances. Only servers of the same instance contend. */
  readonly servers: number;
  readonly instances: number;
  readonly users: number;
  /** Mean time between a user's response and their next request. */
  readonly thinkTime: number;
  /** Rate of the traffic that arrives independently of the fixed users (open traffic). */
  readonly openLoad: number;
  /** Fraction of requests that come from the fixed users rather than from fixed-rate traffic. */
  readonly closedFraction: number;
}

const MIN_THINK_TIME = 1e-12;
/** Below this relative probability, a queue length is lost in floating-point rounding. */
const NEGLIGIBLE = 1e-16;

/**
 * Returns the mean factor by which contention lengthens service: mean busy servers / their mean effective capacity
 * under the Universal Scalability Law. The means come from a queue with a fixed number of users and a load-dependent
 * service rate (a birth–death model).
 */
export function contentionSlowdown(queue: ContendedQueue): number {
  const { scalability, servers, instances, users, openLoad, closedFraction } = queue;
  const thinkTime = Math.max(queue.thinkTime, MIN_THINK_TIME);
  // `weight` is the relative probability that n requests are present. It's rescaled with the sums to avoid overflow.
  let weight = 1;
  let busySum = 0;
  let rateSum = 0;
  for (let n = 1; ; n++) {
    const busy = Math.min(n, servers);
    const rate = instances * relativeCapacity(scalability, busy / instances);
    const thinking = Math.max(0, users - (n - 1) * closedFraction);
    const ratio = (openLoad + thinking / thinkTime) / rate;
    // Once every user is queued or in service, only fixed-rate traffic arrives, so the remaining probabilities form a
    // geometric series.
    const isTail = thinking === 0 && n >= servers;
    if (isTail && ratio >= 1) return busy / rate;
    weight *= isTail ? ratio / (1 - ratio) : ratio;
    busySum += weight * busy;
    rateSum += weight * rate;
    const slowdown = rateSum > 0 ? busySum / rateSum : 1;
    const isSaturated = n >= servers && Math.abs(slowdown * (rate / busy) - 1) < 1e-14;
    // A queue length's probability can grow again if the service rate falls, so don't stop on a small one until all
    // servers are busy.
    const isExhausted = weight === 0 || (n >= servers && weight < NEGLIGIBLE * rateSum);
    if (isTail || isSaturated || isExhausted) return slowdown;
    if (weight > 1) {
      busySum /= weight;
      rateSum /= weight;
      weight = 1;
    }
  }
}
