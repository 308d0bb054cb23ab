import { interpolateTable, type PolicyTable } from "./load-balancing-table.ts";

/**
 * Delay penalty r of least-connections balancing over N single exponential servers, relative to one shared queue.
 * Stored as ln(r)/((1 − ρ) ln N) at utilization ρ. This form is 1 at zero load and varies slowly enough for linear
 * interpolation.
 *
 * N = 2 comes from the truncated Markov chain. The other rows are simulated with 1.5·10⁸ events per cell, and their 95%
 * confidence intervals range from 0.2% (ρ ≤ 0.7) to 1% (ρ = 0.95) of the mean delay. Values at ρ = 0.98 and 1 are
 * extrapolated.
 */
const WAIT_EXPONENT: PolicyTable = {
  utilizations: [0, 0.3, 0.5, 0.7, 0.8, 0.9, 0.95, 0.98, 1],
  rows: [
    { queues: 2, values: [1, 0.7739, 0.7099, 0.6864, 0.6882, 0.6994, 0.7089, 0.7162, 0.721] },
    { queues: 3, values: [1, 0.855, 0.7986, 0.7893, 0.7979, 0.8164, 0.8334, 0.8377, 0.841] },
    { queues: 4, values: [1, 0.906, 0.8643, 0.8638, 0.8832, 0.9226, 0.9351, 0.9472, 0.952] },
    { queues: 5, values: [1, 0.9426, 0.9109, 0.9251, 0.9602, 1.0073, 1.0871, 1.0858, 1.094] },
    { queues: 8, values: [1, 1.0063, 1.0081, 1.0589, 1.1192, 1.2174, 1.3258, 1.3776, 1.431] },
    { queues: 10, values: [1, 1.0348, 1.0483, 1.1195, 1.1986, 1.3562, 1.4472, 1.5658, 1.629] },
    { queues: 16, values: [1, 1.0751, 1.127, 1.2367, 1.3626, 1.603, 1.7988, 2.0231, 2.193] },
    { queues: 32, values: [1, 1.14, 1.2443, 1.3894, 1.5665, 1.9822, 2.4747, 2.8594, 3.324] },
    { queues: 64, values: [1, 1.2, 1.31, 1.549, 1.7279, 2.2909, 3.0731, 4.024, 5.078] },
    { queues: 100, values: [1, 1.24, 1.35, 1.6653, 1.8623, 2.4279, 3.4213, 4.8456, 6.732] },
  ],
};

/**
 * The extra delay over one shared queue scales as c^(−0.42ρ²) for c servers per queue at utilization ρ. Fitted at c = 4
 * and 16.
 */
const SERVERS_EXPONENT = -0.42;

/**
 * Ratio of the mean delay under join-the-shortest-queue to that of one shared queue. It's at most N in light traffic
 * and tends to 1 in heavy traffic. Against simulation, single-server response times are within 1%, and delays with 4 or
 * 16 servers per queue are within 5%.
 * @param queues N, an integer of 1 or more
 * @param servers servers per queue, an integer of 1 or more
 * @param utilization ρ. The ratio is 1 for ρ ≥ 1.
 */
export function waitRatioJoinShortestQueue(queues: number, servers: number, utilization: number): number {
  if (queues === 1 || utilization >= 1) return 1;
  const shrinking = servers ** (SERVERS_EXPONENT * utilization * utilization);
  const exponent = interpolateTable(WAIT_EXPONENT, queues, utilization) * (1 - utilization) * shrinking;
  return queues ** Math.min(1, exponent);
}

/**
 * Mean delay of requests that wait, in service times: 1/(c(1 − ρ^N)) for c servers per queue at utilization ρ. The
 * length of the shortest of N queues is roughly geometric with ratio ρ^N, so the delay is exponential. Within 3% of
 * simulation.
 */
export function conditionalWaitJoinShortestQueue(queues: number, servers: number, utilization: number): number {
  return 1 / (servers * (1 - utilization ** queues));
}
