import { interpolateTable, type PolicyTable } from "./load-balancing-table.ts";

/**
 * How far the latency T with N servers exceeds the latency T∞ with infinitely many, stored as N(1 − ρ)(T − T∞)/ρ² at
 * utilization ρ (Gast and Van Houdt 2017). It models N single exponential servers, with each arrival joining the
 * shorter of two distinct random queues.
 *
 * N = 2 comes from the truncated Markov chain. The other rows are simulated with 1.5·10⁸ events per cell, and their 95%
 * confidence intervals range from 0.05% (ρ ≤ 0.7) to 0.7% (ρ = 0.95) of the response time. The outer columns are
 * limits: N/(N − 1) in light traffic and 1 in heavy traffic.
 */
const EXCESS: PolicyTable = {
  utilizations: [0, 0.3, 0.5, 0.7, 0.8, 0.9, 0.95, 0.98, 1],
  rows: [
    { queues: 2, values: [2, 0.829, 0.6425, 0.6046, 0.6302, 0.7064, 0.7871, 0.8738, 1] },
    { queues: 3, values: [1.5, 0.6634, 0.5182, 0.4967, 0.5261, 0.6143, 0.7126, 0.8117, 1] },
    { queues: 4, values: [1.3333, 0.603, 0.4701, 0.4485, 0.4806, 0.5642, 0.6638, 0.7928, 1] },
    { queues: 5, values: [1.25, 0.5717, 0.4438, 0.426, 0.4554, 0.5301, 0.628, 0.7567, 1] },
    { queues: 8, values: [1.1429, 0.5274, 0.4134, 0.3946, 0.4105, 0.4707, 0.5593, 0.6973, 1] },
    { queues: 10, values: [1.1111, 0.5178, 0.3984, 0.3792, 0.4003, 0.4569, 0.538, 0.6623, 1] },
    { queues: 16, values: [1.0667, 0.5014, 0.3945, 0.3661, 0.3758, 0.4219, 0.4924, 0.6076, 1] },
    { queues: 32, values: [1.0323, 0.4685, 0.3734, 0.3508, 0.3702, 0.4102, 0.4495, 0.5552, 1] },
    { queues: 64, values: [1.0159, 0.466, 0.362, 0.343, 0.352, 0.378, 0.424, 0.49, 1] },
    { queues: 100, values: [1.0101, 0.46, 0.357, 0.34, 0.346, 0.37, 0.414, 0.475, 1] },
  ],
};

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
