import { interpolateTable, type PolicyTable } from "./load-balancing-table.ts";
import twoChoicesTable from "./two-choices-table.json" with { type: "json" };

/**
 * How far the latency T with N servers exceeds the latency T∞ with infinitely many, stored as N(1 − ρ)(T − T∞)/ρ² at
 * utilization ρ (Gast and Van Houdt 2017). It models N single exponential servers, with each arrival joining the
 * shorter of two distinct random queues.
 *
 * N = 2 comes from the truncated Markov chain. The other rows are simulated with 1.5·10⁸ events per cell, and their 95%
 * confidence intervals range from 0.05% (ρ ≤ 0.7) to 0.7% (ρ = 0.95) of the response time. The outer columns are
 * limits: N/(N − 1) in light traffic and 1 in heavy traffic.
 */
const EXCESS: PolicyTable = twoChoicesTable;

/**
 * Mean queueing delay of power-of-two-choices balancing with single exponential servers, in service times: Σ ρ^(2^i −
 * 2) for i ≥ 2. Exact for infinitely many servers (Vvedenskaya, Dobrushin, and Karpelevich 1996; Mitzenmacher 2001).
 * @param utilization ρ, in [0, 1)
 */
export function meanFieldWaitTwoChoices(utilization: number): number {
  return meanFieldMoments(utilization).mean;
}

/**
 * Mean delay of power-of-two-choices balancing with N single exponential servers, in service times: the value for
 * infinite N plus the tabulated O(1/N) correction. Response times are within 1% of simulation. For N = 2, this is
 * join-the-shortest-queue.
 * @param queues N, an integer of 2 or more
 * @param utilization ρ, in [0, 1)
 */
export function meanWaitTwoChoices(queues: number, utilization: number): number {
  const excess =
    (interpolateTable(EXCESS, queues, utilization) * utilization * utilization) / (queues * (1 - utilization));
  return meanFieldWaitTwoChoices(utilization) + excess;
}

/**
 * Probability that both servers that a power-of-two-choices balancer samples are busy: utilization ρ squared, plus
 * their covariance. The correlation ρ/((1 + ρ)(N − 1)) is fitted to simulation (within 3% for two queues and 1% for
 * more).
 */
export function waitProbabilityTwoChoices(queues: number, utilization: number): number {
  const correlation = utilization / ((1 + utilization) * (queues - 1));
  return utilization * utilization + utilization * (1 - utilization) * correlation;
}

/**
 * Variance / mean² of the delay of requests that wait. For N queues, blends the infinite-queue value (weight 1 − 2/N)
 * with the two-queue value of 1. Within 0.03 of simulation.
 */
export function conditionalScvTwoChoices(queues: number, utilization: number): number {
  if (utilization === 0) return 1;
  const { mean, second, busy } = meanFieldMoments(utilization);
  const limit = (second * busy) / (mean * mean) - 1;
  return 1 - (1 - Math.min(1, limit)) * (1 - 2 / queues);
}

/**
 * At utilization ρ, the chosen queue has at least i requests with probability ρ^(2^(i+1) − 2), and each adds one
 * service time of delay.
 */
function meanFieldMoments(utilization: number): {
  readonly mean: number;
  readonly second: number;
  readonly busy: number;
} {
  let mean = 0;
  let second = 0;
  for (let i = 1; i < 60; i += 1) {
    const atLeast = utilization ** (2 ** (i + 1) - 2);
    mean += atLeast;
    second += 2 * i * atLeast;
    if (atLeast < 1e-18) break;
  }
  return { mean, second, busy: utilization * utilization };
}
