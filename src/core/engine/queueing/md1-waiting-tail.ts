import { departureWeights } from "./mg1k.ts";

/**
 * Exact probability that the wait W exceeds t at one server with constant service times (M/D/1), with t in service
 * times.
 *
 * For k − 1 ≤ t < k, P(W ≤ t) = Σ Q(k − 1 − j) e^(−λ(k−t)) (λ(k−t))^j/j! over j = 0 … k − 1, where Q is the CDF of the
 * queue length (Franx 2001, "A simple solution for the M/D/c waiting time distribution"). This function computes the
 * complement. Unlike in the classical alternating sum, all terms are positive. Long queues are geometric, so the far
 * tail decays by a constant factor per service time.
 * @param utilization ρ, above 0 and below 1
 */
export function waitTailMD1(utilization: number): (serviceTimes: number) => number {
  const departures = departureWeights(utilization, 0);
  if (departures === null) throw new RangeError(`waitTailMD1: ${utilization} is not a utilization below 1`);
  const { head, logRatio } = departures;
  const ratio = Math.exp(logRatio);
  // Element m is the probability that more than m requests are queued.
  const queueTail: number[] = [];
  let above = ((1 - utilization) * (head[head.length - 1] ?? 0) * ratio) / -Math.expm1(logRatio);
  for (let n = head.length - 1; n >= 1; n -= 1) {
    queueTail[n - 1] = above;
    above += (1 - utilization) * (head[n] ?? 0);
  }
  const last = queueTail.length;
  const moreThan = (count: number): number => {
    if (count < 0) return 1;
    return count < last ? (queueTail[count] ?? 0) : (queueTail[last - 1] ?? 0) * ratio ** (count - last + 1);
  };

  const exact = (serviceTimes: number): number => {
    const k = Math.floor(serviceTimes) + 1;
    const mean = utilization * (k - serviceTimes);
    let term = Math.exp(-mean);
    let sum = term * moreThan(k - 1);
    for (let j = 1; j < k || term > sum * 1e-17; j += 1) {
      term *= mean / j;
      sum += term * moreThan(k - 1 - j);
    }
    return Math.min(utilization, sum);
  };
  return (serviceTimes) => {
    if (serviceTimes <= 0) return utilization;
    const extraPeriods = Math.floor(serviceTimes) - last;
    if (extraPeriods <= 0) return exact(serviceTimes);
    return exact(serviceTimes - extraPeriods) * Math.exp(logRatio * extraPeriods);
  };
}
