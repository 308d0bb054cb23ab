import type { LayeredStation, QueueGroup } from "./layered-station.ts";

/**
 * Metrics of a group of resources with a fixed number of requests inside (population). Element 0 is the throughput per
 * ms. Three values per resource follow, all for its queued requests: their departure rate per ms, their mean number,
 * and the mean square of their delay times that rate. All are means, so they can be averaged by state probability.
 */
export type PopulationMetrics = number[];

/**
 * A group of resources treated as one server whose speed depends on its request count (Chandy, Herzog, and Woo 1975).
 * Element n has its metrics with n requests inside.
 */
export type FlowEquivalentServer = readonly PopulationMetrics[];

/**
 * Maximum concurrent requests modeled in a pool. Keeps intermediate values (unnormalized probabilities) below e^650.
 */
export const MAX_POPULATION = 384;
const NEGLIGIBLE = 1e-14;

function createEmptyMetrics(stationCount: number): PopulationMetrics {
  return zeroMetrics(1 + 3 * stationCount);
}

export function zeroMetrics(length: number): PopulationMetrics {
  return new Array<number>(length).fill(0);
}

export function throughputOf(metrics: PopulationMetrics | undefined): number {
  return metrics?.[0] ?? 0;
}

export function queueLengthAt(metrics: PopulationMetrics, stationIndex: number): number {
  return metrics[2 + 3 * stationIndex] ?? 0;
}

export function queueMetricsAt(metrics: PopulationMetrics, stationIndex: number): readonly number[] {
  return metrics.slice(1 + 3 * stationIndex, 4 + 3 * stationIndex);
}

/**
 * Adds `waiting` queued requests to the metrics of a station that completes `perMs` requests per ms. If `waiting` is
 * below 1, it's the probability that one request is queued.
 */
export function addWaiting(
  metrics: PopulationMetrics,
  stationIndex: number,
  waiting: number,
  perMs: number,
  weight = 1,
): void {
  if (waiting <= 0) return;
  const first = 1 + 3 * stationIndex;
  metrics[first] = (metrics[first] ?? 0) + weight * Math.min(1, waiting) * perMs;
  metrics[first + 1] = (metrics[first + 1] ?? 0) + weight * waiting;
  metrics[first + 2] = (metrics[first + 2] ?? 0) + (weight * waiting * (Math.max(1, waiting) + 1)) / perMs;
}

export function addMetrics(sum: PopulationMetrics, metrics: PopulationMetrics | undefined, weight: number): void {
  if (metrics === undefined) return;
  for (let index = 0; index < sum.length; index++) sum[index] = (sum[index] ?? 0) + weight * (metrics[index] ?? 0);
}

/**
 * Interpolates the metrics at a fractional request count. Beyond the largest computed count, extra requests only
 * lengthen the queues.
 */
export function interpolateMetrics(server: FlowEquivalentServer, population: number): PopulationMetrics {
  const below = Math.max(0, Math.min(Math.floor(population), server.length - 2));
  const fraction = population - below;
  const metrics = zeroMetrics(server[0]?.length ?? 0);
  addMetrics(metrics, server[below], 1 - fraction);
  addMetrics(metrics, server[below + 1], fraction);
  if (fraction <= 1) return metrics;
  const last = server[below + 1];
  return metrics.map((value, index) => (index === 0 || index % 3 === 1 ? (last?.[index] ?? 0) : Math.max(0, value)));
}

export function buildFlowEquivalent(
  maxPopulation: number,
  metricsFor: (population: number) => PopulationMetrics,
): FlowEquivalentServer {
  const server: PopulationMetrics[] = [];
  for (let population = 0; population <= maxPopulation; population++) server.push(metricsFor(population));
  return server;
}

export function buildDelayServer(stationCount: number, maxPopulation: number, delayMs: number): FlowEquivalentServer {
  return buildFlowEquivalent(maxPopulation, (population) => {
    const metrics = createEmptyMetrics(stationCount);
    metrics[0] = population / delayMs;
    return metrics;
  });
}

/** Builds the metrics table of one queue with exponential service times. */
export function buildQueueServer(
  stationCount: number,
  maxPopulation: number,
  queue: Pick<LayeredStation, "stationIndex" | "serviceMs" | "visits"> & Pick<QueueGroup, "servers" | "busy">,
): FlowEquivalentServer {
  const { stationIndex, servers, serviceMs, visits, busy } = queue;
  return buildFlowEquivalent(maxPopulation, (population) => {
    const metrics = createEmptyMetrics(stationCount);
    const working = busy?.[Math.min(population, busy.length - 1)] ?? Math.min(population, servers);
    metrics[0] = working / (visits * serviceMs);
    addWaiting(metrics, stationIndex, population - working, servers / serviceMs);
    return metrics;
  });
}

/**
 * Merges the metrics tables of two groups of resources that every request uses (convolution; Buzen 1973). Both arrays
 * must have the same length.
 */
export function convolve(first: FlowEquivalentServer, second: FlowEquivalentServer): FlowEquivalentServer {
  const scale = Math.min(throughputOf(first.at(-1)), throughputOf(second.at(-1)));
  const [firstWeights, secondWeights] = [weightsOf(first, scale), weightsOf(second, scale)];
  const [firstQueues, secondQueues] = [queuesOf(first, firstWeights), queuesOf(second, secondWeights)];
  let previousTotal = 0;
  return buildFlowEquivalent(first.length - 1, (population) => {
    let total = 0;
    for (let inFirst = 0; inFirst <= population; inFirst++)
      total += (firstWeights[inFirst] ?? 0) * (secondWeights[population - inFirst] ?? 0);
    const metrics = zeroMetrics(first[0]?.length ?? 0);
    addQueues(metrics, firstQueues, secondWeights, population, total);
    // Two identical groups contribute equally.
    if (first === second) addMetrics(metrics, metrics, 1);
    else addQueues(metrics, secondQueues, firstWeights, population, total);
    metrics[0] = (scale * previousTotal) / total;
    previousTotal = total;
    return metrics;
  });
}

/** A metrics table with the bounds of its nonzero queue metrics, which are a small part of it. */
interface Queues {
  readonly server: FlowEquivalentServer;
  readonly weights: Float64Array;
  readonly minPopulation: number;
  readonly minIndex: number;
  readonly maxIndex: number;
}

function queuesOf(server: FlowEquivalentServer, weights: Float64Array): Queues {
  let [minPopulation, minIndex, maxIndex] = [server.length, server[0]?.length ?? 0, 0];
  server.forEach((metrics, population) => {
    for (let index = 1; index < metrics.length; index++) {
      if (metrics[index] === 0) continue;
      minPopulation = Math.min(minPopulation, population);
      minIndex = Math.min(minIndex, index);
      maxIndex = Math.max(maxIndex, index);
    }
  });
  return { server, weights, minPopulation, minIndex, maxIndex };
}

/** Adds one group's queue metrics, averaged over the ways to split `population` between it and another group. */
function addQueues(
  sum: PopulationMetrics,
  { server, weights, minPopulation, minIndex, maxIndex }: Queues,
  otherWeights: Float64Array,
  population: number,
  totalWeight: number,
): void {
  for (let inside = minPopulation; inside <= population; inside++) {
    const probability = ((weights[inside] ?? 0) * (otherWeights[population - inside] ?? 0)) / totalWeight;
    const metrics = server[inside];
    if (probability < NEGLIGIBLE || metrics === undefined) continue;
    for (let index = minIndex; index <= maxIndex; index++)
      sum[index] = (sum[index] ?? 0) + probability * (metrics[index] ?? 0);
  }
}

/** Combines `count` identical, equally loaded resources into one metrics table. */
export function convolvePower(server: FlowEquivalentServer, count: number): FlowEquivalentServer {
  if (count <= 1) return server;
  const half = convolvePower(server, Math.floor(count / 2));
  const even = convolve(half, half);
  return count % 2 === 0 ? even : convolve(even, server);
}

function weightsOf(server: FlowEquivalentServer, scale: number): Float64Array {
  const weights = new Float64Array(server.length).fill(1);
  for (let population = 1; population < server.length; population++)
    weights[population] = ((weights[population - 1] ?? 0) * scale) / throughputOf(server[population]);
  return weights;
}

/** Returns the relative probabilities of the sum of two independent counts. */
export function convolveWeights(first: Float64Array, second: Float64Array): Float64Array {
  const sum = new Float64Array(first.length + second.length - 1);
  for (let i = 0; i < first.length; i++)
    for (let j = 0; j < second.length; j++) sum[i + j] = (sum[i + j] ?? 0) + (first[i] ?? 0) * (second[j] ?? 0);
  return sum;
}

/** Returns the log of each request count's relative probability at arrival rate `perMs`. */
export function logWeightsOf(server: FlowEquivalentServer, perMs: number): Float64Array {
  const logs = new Float64Array(server.length);
  for (let population = 1; population < server.length; population++)
    logs[population] = (logs[population - 1] ?? 0) + Math.log(perMs / throughputOf(server[population]));
  return logs;
}

export function normalizeLogWeights(logs: Float64Array): {
  readonly probabilities: Float64Array;
  readonly logTotal: number;
} {
  const largest = logs.reduce((max, log) => Math.max(max, log), Number.NEGATIVE_INFINITY);
  const weights = logs.map((log) => Math.exp(log - largest));
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  return { probabilities: weights.map((weight) => weight / total), logTotal: largest + Math.log(total) };
}

/** Returns the fractional index at which the increasing array `counts` reaches `target`, or null if it never does. */
export function findPopulation(counts: readonly number[], target: number): number | null {
  // The tolerance absorbs rounding errors around integers.
  const above = counts.findIndex((count) => count >= target - 1e-9);
  if (above <= 0) return above === 0 ? 0 : null;
  const [low = 0, high = 0] = [counts[above - 1], counts[above]];
  return high - target <= 1e-9 ? above : above - 1 + (target - low) / (high - low);
}

/**
 * Reindexes the metrics table `server` by another count: element k is interpolated where `counts` equals k, up to its
 * maximum.
 */
export function reindexPopulation(server: FlowEquivalentServer, counts: readonly number[]): FlowEquivalentServer {
  const maxPopulation = Math.max(1, Math.min(server.length - 1, Math.floor(Math.max(...counts) + 1e-9)));
  return buildFlowEquivalent(maxPopulation, (count) =>
    interpolateMetrics(server, findPopulation(counts, count) ?? server.length - 1),
  );
}
