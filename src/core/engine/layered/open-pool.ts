import { erlangB } from "../queueing/erlang-formulas.ts";
import {
  addMetrics,
  buildFlowEquivalent,
  convolveWeights,
  type FlowEquivalentServer,
  findPopulation,
  interpolateMetrics,
  logWeightsOf,
  normalizeLogWeights,
  type PopulationMetrics,
  throughputOf,
  zeroMetrics,
} from "./flow-equivalent-server.ts";
import type { SolvedPool } from "./pool-network.ts";

/** Fixed-rate traffic into a pool, split evenly across its queues. */
export interface PoolArrivals {
  readonly perMs: number;
  readonly queues: number;
  /** Servers per queue. */
  readonly servers: number;
  readonly queueLimit: number | null;
  readonly patienceMs: number | null;
}

export interface OpenPoolSolution {
  /**
   * Time-averaged metrics of the resources that the pool calls. `saturatedMetrics` applies while all pool servers are
   * busy.
   */
  readonly metrics: PopulationMetrics;
  readonly saturatedMetrics: PopulationMetrics;
  /** Fraction of time in which all servers of a queue are busy. */
  readonly saturatedFraction: number;
  /** Mean time that a request occupies a server while all servers are busy. */
  readonly saturatedHoldMs: number;
  /**
   * Odds that a queue has an idle server, divided by the same odds if the mean service time were always
   * `saturatedHoldMs`.
   */
  readonly idleOddsRatio: number;
}

/** Limit on refinement rounds for a pool with several queues. */
const MAX_ROUNDS = 16;
const ROUNDING = 1e-14;

/**
 * Solves a pool of blocking servers with a fixed arrival rate. Its throughput at each request count comes from the
 * resources that it calls.
 *
 * Once all servers are busy, the pool acts as a simple queue with service time `saturatedHoldMs`. The single-queue
 * models then give the delay of requests that wait, and `idleOddsRatio` corrects the probability of waiting. Several
 * queues interact through the product form of the resources that they all call. Each queue's saturated states are
 * merged into one.
 */
export function solveOpenPool(pool: SolvedPool, arrivals: PoolArrivals): OpenPoolSolution {
  const { perMs, queues, servers } = arrivals;
  const { saturatedMetrics } = pool;
  const saturationPopulation = Math.min(pool.saturationPopulation, pool.server.length - 1);
  const maxPerQueue = queues === 1 ? Math.ceil(saturationPopulation) : servers;
  const server = buildFlowEquivalent(queues * maxPerQueue, (population) =>
    population === queues * maxPerQueue
      ? saturatedMetrics
      : interpolateMetrics(
          pool.server,
          queues === 1 ? population : (findPopulation(pool.busyServers, population) ?? saturationPopulation),
        ),
  );
  const { populationWeights, queueWeights } = weightsOf(server, perMs, queues, maxPerQueue);
  let load = perMs / throughputOf(saturatedMetrics);
  let states = queueWeights;
  let others: Float64Array = Float64Array.of(1);
  for (let round = 0; round < MAX_ROUNDS; round++) {
    others = power(aggregateQueuedStates(queueWeights, load, arrivals), queues - 1);
    states = queueWeights.map(
      (weight, count) =>
        weight * others.reduce((sum, otherWeight, n) => sum + otherWeight * (populationWeights[count + n] ?? 0), 0),
    );
    const belowSaturation = states[maxPerQueue - 1] ?? 0;
    const nextLoad = (states[maxPerQueue] ?? 0) / belowSaturation;
    if (!(queues > 1 && belowSaturation > 0 && nextLoad < load * (1 - ROUNDING))) break;
    load = nextLoad;
  }
  const weights = convolveWeights(aggregateQueuedStates(queueWeights, load, arrivals), others).map(
    (weight, n) => weight * (populationWeights[n] ?? 0),
  );
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  const metrics = zeroMetrics(saturatedMetrics.length);
  for (const [population, weight] of weights.entries()) addMetrics(metrics, server[population], weight / total);
  // If the pool saturates at a fractional request count, the state just below that count is treated as partly
  // saturated.
  const fractionalWeight = queues === 1 ? (maxPerQueue - saturationPopulation) * (states[maxPerQueue - 1] ?? 0) : 0;
  const idleWeight = states.reduce(
    (sum, weight, count) => (count < maxPerQueue ? sum + weight : sum),
    -fractionalWeight,
  );
  const saturatedWeight = (states[maxPerQueue] ?? 0) + fractionalWeight * (1 - Math.min(1, load));
  const saturatedFraction = saturatedWeight / (saturatedWeight + idleWeight * emptyQueueProbability(load, arrivals));
  return {
    metrics: total > 0 ? metrics : saturatedMetrics,
    saturatedMetrics,
    saturatedFraction: Number.isNaN(saturatedFraction) ? Number(load >= 1) : saturatedFraction,
    saturatedHoldMs: (load * queues * servers) / perMs,
    idleOddsRatio: idleWeight / saturatedWeight / (1 / erlangB(servers, load * servers) - 1) || 1,
  };
}

/**
 * Returns the factors of a pool state's relative probability: one for the total request count, and one for each queue's
 * count.
 */
function weightsOf(server: FlowEquivalentServer, perMs: number, queues: number, maxPerQueue: number) {
  const logs = logWeightsOf(server, perMs);
  let log = 0;
  for (let population = 1; population < logs.length; population++) {
    log += queues === 1 ? 0 : Math.log(population / (queues * maxPerQueue));
    logs[population] = (logs[population] ?? 0) + log;
  }
  const queueWeights: Float64Array = new Float64Array(maxPerQueue + 1).fill(1);
  if (queues > 1)
    for (let count = 1; count <= maxPerQueue; count++)
      queueWeights[count] = ((queueWeights[count - 1] ?? 0) * maxPerQueue) / count;
  return { populationWeights: normalizeLogWeights(logs).probabilities, queueWeights };
}

/** Aggregates all states with queued requests into the last state. */
function aggregateQueuedStates(queueWeights: Float64Array, load: number, arrivals: PoolArrivals): Float64Array {
  const empty = emptyQueueProbability(load, arrivals);
  return queueWeights.map((weight, count) => (count < queueWeights.length - 1 ? weight * empty : weight));
}

/** Longer queues are truncated to this length. */
const MAX_QUEUE_LENGTH = 10_000;

/** Returns the probability that a queue is empty given that all its servers are busy. */
function emptyQueueProbability(load: number, { perMs, queues, queueLimit, patienceMs }: PoolArrivals): number {
  if (patienceMs === null) {
    if (queueLimit === null) return Math.max(0, 1 - load);
    return Math.abs(load - 1) < 1e-9 ? 1 / (queueLimit + 1) : (1 - load) / (1 - load ** (queueLimit + 1));
  }
  let [weight, total] = [1, 1];
  for (let waiting = 1; waiting <= Math.min(queueLimit ?? MAX_QUEUE_LENGTH, MAX_QUEUE_LENGTH); waiting++) {
    weight /= 1 / load + (waiting * queues) / (patienceMs * perMs);
    total += weight;
    if (weight < 1e-14 * total || total > 1e14) break;
  }
  return 1 / total;
}

function power(weights: Float64Array, times: number): Float64Array {
  if (times === 0) return Float64Array.of(1);
  const half = power(weights, Math.floor(times / 2));
  return times % 2 === 0 ? convolveWeights(half, half) : convolveWeights(convolveWeights(half, half), weights);
}
