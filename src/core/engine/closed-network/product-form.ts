import { mixedWaits } from "./mixed-waits.ts";

/** A server pool that a fixed number of identical users share (a station in a closed queueing network). */
export interface ClosedStation {
  /** Mean number of times that one user request uses this resource. At least 0. */
  readonly visits: number;
  /** Mean of the exponential service time. Greater than 0. */
  readonly serviceMs: number;
  /** Number of servers that share one queue. A positive integer. */
  readonly servers: number;
  /** Number of identical resources that get equal traffic. Defaults to 1. */
  readonly count?: number;
  /** Mean number of servers that open traffic occupies, less than `servers`. Defaults to 0. */
  readonly openLoad?: number;
}

export interface ClosedNetwork {
  /** A nonnegative integer. */
  readonly users: number;
  /**
   * Mean time per user request that's spent outside all resources (think time, delays, and network latency). At least
   * 0.
   */
  readonly delayMs: number;
  readonly stations: readonly ClosedStation[];
}

interface ClosedNetworkSolution {
  readonly cyclesPerMs: number;
  /**
   * The queue length that an arriving request finds at each resource: element k is P(at least servers + k users are
   * present). It equals the steady state with one user removed (the arrival theorem: Sevcik and Mitrani 1981; Lavenberg
   * and Reiser 1980).
   */
  readonly arrivalTails: readonly Float64Array[];
  /** Mean queueing delay per visit at each resource, including the delay behind open traffic. */
  readonly waitsMs: readonly number[];
}

/** Maximum multiplications to solve one network. This many take about 50 ms. */
const MAX_MULTIPLICATIONS = 4e7;

/** Returns true if the network is small enough for `solveClosedNetwork`. */
export function isSolvable({ users, stations }: ClosedNetwork): boolean {
  let work = 0;
  for (const { servers, count = 1 } of stations) work += count * users * (servers === 1 ? 1 : 3 * users);
  return work <= MAX_MULTIPLICATIONS;
}

/**
 * Computes exact throughput and queue lengths for a fixed number of identical users (a closed product-form network,
 * Gordon and Newell 1967). The result equals exact mean value analysis (Reiser and Lavenberg 1980), but it uses the
 * convolution algorithm (Buzen 1973; multiserver: Reiser and Kobayashi 1975), which adds only positive terms.
 *
 * Each resource is a FIFO queue with c servers and exponential service times. If a request needs time D there, n users
 * there have the relative probability (weight) Dⁿ/∏min(i, c). To avoid overflow and underflow, all weights are scaled
 * by powers of the throughput's upper bound.
 *
 * Blocking networks (Akyildiz 1988) aren't supported because full queues in Plimsoll reject requests instead of
 * blocking. The outer fixed-point iteration handles rejected users.
 */
export function solveClosedNetwork({ users, delayMs, stations }: ClosedNetwork): ClosedNetworkSolution {
  const demands = stations.map(({ visits, serviceMs }) => visits * serviceMs);
  const waits = stations.map(({ servers, openLoad = 0 }) => mixedWaits(servers, openLoad));
  const waitsMs = stations.map(({ serviceMs }, index) => serviceMs * (waits[index]?.(0) ?? 0));
  if (users === 0) return { cyclesPerMs: 0, arrivalTails: stations.map(() => new Float64Array(0)), waitsMs };
  const scale = maxCyclesPerMs(users, delayMs, stations);
  if (!Number.isFinite(scale)) throw new RangeError("solveClosedNetwork: cycle time must be positive");
  let baseWeights = delayWeights(scale * delayMs, users);
  const multiserverStations: { readonly index: number; readonly weights: Float64Array }[] = [];
  stations.forEach(({ servers, count = 1, openLoad = 0 }, index) => {
    const demand = scale * (demands[index] ?? 0);
    if (demand === 0) return;
    for (let instance = 0; instance < count; instance++) {
      if (servers === 1) convolveSingleServer(baseWeights, demand / (1 - openLoad));
      else multiserverStations.push({ index, weights: serverWeights(demand, users, waits[index]) });
    }
  });
  baseWeights = rescale(baseWeights);
  // For each multiserver resource, combine (convolve) the probabilities of all the others, using prefix and suffix
  // products.
  const complements: Float64Array[] = [];
  let left = baseWeights;
  multiserverStations.forEach(({ weights }, position) => {
    complements[position] = left;
    left = rescale(convolve(left, weights));
  });
  const normalizingConstants = left;
  let right: Float64Array | null = null;
  for (let position = multiserverStations.length - 1; position > 0; position--) {
    const weights = multiserverStations[position]?.weights ?? baseWeights;
    right = right === null ? weights : rescale(convolve(right, weights));
    complements[position - 1] = rescale(convolve(complements[position - 1] ?? baseWeights, right));
  }
  const last = users - 1;
  const arrivalTails = stations.map(({ servers, serviceMs, openLoad = 0 }, index) => {
    const [demand, wait] = [scale * (demands[index] ?? 0), waits[index]];
    if (demand === 0 || wait === undefined) return new Float64Array(0);
    const position = multiserverStations.findIndex((station) => station.index === index);
    const tail =
      servers === 1
        ? singleServerTail(normalizingConstants, demand / (1 - openLoad), last)
        : multiserverTail(multiserverStations[position]?.weights ?? baseWeights, complements[position] ?? baseWeights);
    waitsMs[index] = serviceMs * tail.reduce((sum, more, n) => sum + more * (wait(n + 1) - wait(n)), wait(0));
    return tail.slice(servers - 1);
  });
  return {
    cyclesPerMs: (scale * (normalizingConstants[last] ?? 0)) / (normalizingConstants[users] ?? 1),
    arrivalTails,
    waitsMs,
  };
}

/**
 * Upper bound on throughput for N users: min(N/(Z + ΣD), min c/D). Z is `delayMs`, D is a resource's total service time
 * per request, and c is its server count (Muntz and Wong 1974; Denning and Buzen 1978).
 */
export function maxCyclesPerMs(users: number, delayMs: number, stations: readonly ClosedStation[]): number {
  const busyMs = stations.reduce((sum, { visits, serviceMs, count = 1 }) => sum + visits * serviceMs * count, 0);
  const limits = stations.map(
    ({ visits, serviceMs, servers, openLoad = 0 }) => (servers - openLoad) / (visits * serviceMs),
  );
  return Math.min(users / (delayMs + busyMs), ...limits);
}

/**
 * Returns the relative probability that n users are outside all resources (such as in think time), meanⁿ/n!, scaled so
 * that the largest is 1.
 */
function delayWeights(mean: number, users: number): Float64Array {
  const logs = new Float64Array(users + 1).fill(Number.NEGATIVE_INFINITY);
  logs[0] = 0;
  if (mean > 0) for (let n = 1; n <= users; n++) logs[n] = (logs[n - 1] ?? 0) + Math.log(mean / n);
  return fromLogs(logs);
}

/** Returns the relative probability of n users at a resource with these `mixedWaits`, scaled so that the largest is 1. */
function serverWeights(demand: number, users: number, wait?: (users: number) => number): Float64Array {
  const logs = new Float64Array(users + 1);
  for (let n = 1; n <= users; n++) logs[n] = (logs[n - 1] ?? 0) + Math.log((demand * (1 + (wait?.(n - 1) ?? 0))) / n);
  return fromLogs(logs);
}

function fromLogs(logs: Float64Array): Float64Array {
  let max = Number.NEGATIVE_INFINITY;
  for (const log of logs) max = Math.max(max, log);
  return logs.map((log) => Math.exp(log - max));
}

/**
 * Adds a single-server resource to the relative probabilities of each user count, in place (convolution with demandⁿ).
 */
function convolveSingleServer(weights: Float64Array, demand: number): void {
  for (let n = 1; n < weights.length; n++) weights[n] = (weights[n] ?? 0) + demand * (weights[n - 1] ?? 0);
}

function convolve(first: Float64Array, second: Float64Array): Float64Array {
  const sum = new Float64Array(first.length);
  for (let i = 0; i < first.length; i++) {
    const factor = first[i] ?? 0;
    if (factor === 0) continue;
    for (let j = 0; i + j < sum.length; j++) sum[i + j] = (sum[i + j] ?? 0) + factor * (second[j] ?? 0);
  }
  return sum;
}

/** Scales the weights so that the last one is 1. Only their ratios matter. */
function rescale(weights: Float64Array): Float64Array {
  const last = weights.at(-1) ?? 1;
  return last > 0 && Number.isFinite(last) ? weights.map((weight) => weight / last) : weights;
}

/**
 * Returns, for each k, the probability of more than k users at a single server: Dᵏ⁺¹·G(users − k − 1)/G(users). D is
 * `demand`, and G(n) is the sum of all states' relative probabilities with n users.
 */
function singleServerTail(normalizingConstants: Float64Array, demand: number, users: number): Float64Array {
  const tail = new Float64Array(users);
  let power = 1;
  for (let k = 0; k < users; k++) {
    power *= demand;
    tail[k] = Math.min(1, (power * (normalizingConstants[users - 1 - k] ?? 0)) / (normalizingConstants[users] ?? 1));
  }
  return tail;
}

/** Returns, for each k, the probability that an arriving user finds more than k others. */
function multiserverTail(weights: Float64Array, complements: Float64Array): Float64Array {
  let total = 0;
  const users = weights.length - 2;
  const tail = new Float64Array(users);
  for (let n = users; n >= 0; n--) {
    total += (weights[n] ?? 0) * (complements[users - n] ?? 0);
    if (n > 0) tail[n - 1] = total;
  }
  return tail.map((probability) => probability / total);
}
