import { interpolateTable, type PolicyTable } from "./load-balancing-table.ts";
import shortestQueueTable from "./shortest-queue-table.json" with { type: "json" };

/**
 * Delay penalty r of least-connections balancing over N single exponential servers, relative to one shared queue.
 * Stored as ln(r)/((1 − ρ) ln N) at utilization ρ. This form is 1 at zero load and varies slowly enough for linear
 * interpolation.
 *
 * N = 2 comes from the truncated Markov chain. The other rows are simulated with 1.5·10⁸ events per cell, and their 95%
 * confidence intervals range from 0.2% (ρ ≤ 0.7) to 1% (ρ = 0.95) of the mean delay. Values at ρ = 0.98 and 1 are
 * extrapolated.
 */
const WAIT_EXPONENT: PolicyTable = shortestQueueTable;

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
