import { sum } from "#src/core/util/collections.ts";

/** Higher concurrency limits are too expensive to solve, and they're rarely the bottleneck. */
export const MAX_TOKENS = 128;
const NEGLIGIBLE = 1e-13;
const TOLERANCE = 1e-9;
const MAX_ITERATIONS = 60;
/** The model stops at this many active plus queued requests, which is reached only near saturation. */
const MAX_REQUESTS = 20_000;

export interface LimitedConcurrency {
  /** Mean number of tokens (concurrency slots, such as connections) in use. */
  readonly busyTokens: number;
  /** Probability that the request finds no free concurrency slot (token). */
  readonly waitProbability: number;
  readonly tokenWaitMs: number;
  /** Mean wait for a server after acquiring a concurrency slot. */
  readonly serverWaitMs: number;
}

/**
 * Solves an open network with a concurrency limit. A request needs a token to enter a subsystem that consists of a
 * multi-server queue and a delay. Tokens are split into equal pools, such as one connection pool per caller. Each pool
 * has its own queue and receives an equal random fraction of the requests.
 *
 * The subsystem is replaced by a flow-equivalent server with rate X(n), its closed-network throughput with n requests
 * (Chandy, Herzog, and Woo 1975). One pool is then a birth–death chain with rates λ and X(min(n, tokens)). That's exact
 * for exponential service and any delay. With no delay and at least as many tokens as servers, the total wait equals
 * that of M/M/c.
 *
 * Multiple pools have no product form, so this takes the longer token wait of two approximations. The mean-field one is
 * exact if pools never contend for servers. The random-assignment one is exact if no pool is exhausted. Token waits are
 * underestimated by up to 25%, and total latency by up to 4%.
 * @param ratePerMs total Poisson arrival rate, above 0
 * @param tokens per pool, 1 or more, and at most `MAX_TOKENS` across all pools
 * @param serviceMs above 0 (`delayMs` can be 0)
 * @returns the max throughput `capacityPerMs`, and `steady`, which is null at or above that rate
 */
export function solveLimitedConcurrency(
  ratePerMs: number,
  tokens: number,
  servers: number,
  serviceMs: number,
  delayMs: number,
  pools = 1,
): { readonly capacityPerMs: number; readonly steady: LimitedConcurrency | null } {
  const maxPopulation = pools * tokens;
  const throughputs = closedThroughputs(maxPopulation, servers, delayMs / serviceMs).map((value) => value / serviceMs);
  const capacityPerMs = throughputs[maxPopulation] ?? 0;
  if (ratePerMs >= capacityPerMs) return { capacityPerMs, steady: null };
  const randomAssignment = solveRandomAssignment(ratePerMs, tokens, pools, throughputs);
  const meanField = pools === 1 ? randomAssignment : solveMeanField(ratePerMs, tokens, pools, throughputs);
  const { waiting, waitProbability } = meanField.waiting > randomAssignment.waiting ? meanField : randomAssignment;
  const busyTokens = Math.max(randomAssignment.active, ratePerMs * (serviceMs + delayMs));
  return {
    capacityPerMs,
    steady: {
      busyTokens,
      waitProbability,
      tokenWaitMs: waiting / ratePerMs,
      serverWaitMs: busyTokens / ratePerMs - serviceMs - delayMs,
    },
  };
}

interface PoolOccupancy {
  /** `waiting` and `active` are mean request counts across all pools. */
  readonly waiting: number;
  readonly active: number;
  readonly waitProbability: number;
}

/** Computes pool occupancy from the total request count alone, assuming that each request is in a random pool. */
function solveRandomAssignment(
  rate: number,
  tokens: number,
  pools: number,
  throughputs: readonly number[],
): PoolOccupancy {
  const poolProbability = 1 / pools;
  // Element k is the probability that a pool has k of the n requests, for k below its concurrency limit.
  const below = new Float64Array(tokens);
  below[0] = 1;
  let poolUsage = 0;
  let weight = 1;
  let total = 1;
  let active = 0;
  let waiting = 0;
  let exhausted = 0;
  let available = 1;
  for (let n = 1; n <= MAX_REQUESTS; n++) {
    poolUsage += poolProbability * available;
    for (let count = tokens - 1; count >= 0; count--) {
      below[count] = (1 - poolProbability) * (below[count] ?? 0) + poolProbability * (below[count - 1] ?? 0);
    }
    const busy = pools * poolUsage;
    available = sum(below);
    const ratio = rate / interpolateThroughput(throughputs, busy);
    weight *= ratio;
    total += weight;
    active += weight * busy;
    waiting += weight * Math.max(0, n - busy);
    exhausted += weight * Math.max(0, 1 - available);
    if (n > throughputs.length && weight * n < NEGLIGIBLE * total) break;
    if (available < NEGLIGIBLE && ratio < 1) {
      // All pools are exhausted from here on, so the remaining states form a geometric series.
      const tailWeight = (weight * ratio) / (1 - ratio);
      total += tailWeight;
      active += tailWeight * busy;
      waiting += tailWeight * (n - busy + 1 / (1 - ratio));
      exhausted += tailWeight;
      break;
    }
  }
  return { waiting: waiting / total, active: active / total, waitProbability: exhausted / total };
}

/** Solves one pool against the long-run usage of the other pools (mean-field approximation). */
function solveMeanField(rate: number, tokens: number, pools: number, throughputs: readonly number[]): PoolOccupancy {
  const poolRate = rate / pools;
  let poolUsage = new Float64Array(tokens + 1);
  poolUsage[0] = 1;
  let occupancy: PoolOccupancy = { waiting: 0, active: 0, waitProbability: 0 };
  for (let round = 0; round < MAX_ITERATIONS; round++) {
    const others = convolutionPower(poolUsage, pools - 1);
    const next = new Float64Array(tokens + 1);
    next[0] = 1;
    let total = 1;
    let last = 0;
    for (let n = 1; n <= tokens; n++) {
      // With FIFO service, a pool's throughput is proportional to its number of active requests.
      last = others.reduce(
        (sum, probability, otherCount) =>
          sum + (probability * n * (throughputs[n + otherCount] ?? 0)) / (n + otherCount),
        0,
      );
      next[n] = ((next[n - 1] ?? 0) * poolRate) / last;
      total += next[n] ?? 0;
    }
    const ratio = poolRate / last;
    if (ratio >= 1) return { waiting: 0, active: 0, waitProbability: 0 };
    const tailWeight = ((next[tokens] ?? 0) * ratio) / (1 - ratio);
    total += tailWeight;
    next[tokens] = (next[tokens] ?? 0) + tailWeight;
    let change = 0;
    next.forEach((value, n) => {
      const probability = value / total;
      change = Math.max(change, Math.abs(probability - (poolUsage[n] ?? 0)));
      next[n] = probability;
    });
    occupancy = {
      waiting: (pools * tailWeight) / (1 - ratio) / total,
      active: pools * next.reduce((sum, probability, n) => sum + n * probability, 0),
      waitProbability: next[tokens] ?? 0,
    };
    poolUsage = next;
    if (change < TOLERANCE) break;
  }
  return occupancy;
}

/** Distribution of the sum of `times` i.i.d. counts. */
function convolutionPower(count: Float64Array, times: number): Float64Array {
  let sum = Float64Array.of(1);
  for (let time = 0; time < times; time++) {
    const next = new Float64Array(sum.length + count.length - 1);
    sum.forEach((first, i) => {
      count.forEach((second, j) => {
        next[i + j] = (next[i + j] ?? 0) + first * second;
      });
    });
    sum = next;
  }
  return sum;
}

function interpolateThroughput(throughputs: readonly number[], active: number): number {
  const whole = Math.min(Math.floor(active), throughputs.length - 1);
  const low = throughputs[whole] ?? 0;
  const high = throughputs[Math.min(whole + 1, throughputs.length - 1)] ?? low;
  return low + (active - whole) * (high - low);
}

/**
 * Returns the throughput per service time if n = 0, 1, … requests loop through one queue and one delay. It's G(n −
 * 1)/G(n), where G is the normalizing constant.
 */
function closedThroughputs(maxPopulation: number, servers: number, delay: number): readonly number[] {
  const queue = [1];
  const thinking = [1];
  for (let n = 1; n <= maxPopulation; n++) {
    queue.push((queue[n - 1] ?? 0) / Math.min(n, servers));
    thinking.push(((thinking[n - 1] ?? 0) * delay) / n);
  }
  const constants = queue.map((_, n) => {
    let sum = 0;
    for (let k = 0; k <= n; k++) sum += (queue[k] ?? 0) * (thinking[n - k] ?? 0);
    return sum;
  });
  return constants.map((constant, n) => (n === 0 ? 0 : (constants[n - 1] ?? 0) / constant));
}
