import { bisect } from "#src/core/util/numbers.ts";

/**
 * Maximum servers plus queue slots. Callers handle larger queues, which almost never overflow below saturation under
 * power-of-two-choices balancing.
 */
export const MAX_TWO_CHOICES_CAPACITY = 2000;

/**
 * Probability that both queues that a power-of-two-choices balancer samples are full, with exponential servers
 * (Vvedenskaya, Dobrushin, and Karpelevich 1996, with a finite buffer). Exact for infinitely many queues, including in
 * overload.
 *
 * If u(i) is the fraction of queues with at least i requests, cρ(u(i−1)² − u(i)²) = min(i, c)(u(i) − u(i+1)). Bisection
 * finds the fraction of full queues that gives u(0) = 1.
 * @param servers c, an integer of 1 or more
 * @param utilization ρ, above 0
 * @param queueLimit an integer of 0 or more, with servers + queueLimit at most `MAX_TWO_CHOICES_CAPACITY`
 */
export function meanFieldBlockingTwoChoices(servers: number, utilization: number, queueLimit: number): number {
  const capacity = servers + queueLimit;
  const rate = servers * utilization;
  const totalMass = (fullFraction: number): number => {
    let above = 0;
    let current = fullFraction;
    for (let i = capacity; i >= 1 && current <= 1; i -= 1) {
      const below = Math.sqrt(current * current + (Math.min(i, servers) * (current - above)) / rate);
      above = current;
      current = below;
    }
    return current;
  };
  const { low } = bisect(0, 1, 60, (middle) => !(totalMass(middle) > 1));
  return low * low;
}
