import { convolveWeights, normalizeLogWeights, type PopulationMetrics } from "./flow-equivalent-server.ts";

/** A pool that calls the shared queue, with its offered load (in servers) at this queue and elsewhere. */
interface CallerPool {
  readonly size: number;
  readonly localLoad: number;
  readonly otherLoad: number;
}

/**
 * Distribution of how many requests a pool has at the shared queue, with the pool saturated and unsaturated. `odds` is
 * the odds of saturation.
 */
interface PoolStates {
  readonly saturated: Float64Array;
  readonly unsaturated: Float64Array;
  readonly odds: number;
  /** Logarithm of the relative probability that the pool is saturated. */
  readonly logSaturated: number;
}

const MAX_ITERATIONS = 24;
const TOLERANCE = 1e-10;
const MIN_ODDS = 1e-100;
/** A Poisson term this many standard deviations below the mean is less than 1e-30 of the largest. */
const NEGLIGIBLE_DEVIATIONS = 12;

/**
 * One queue with exponential servers, shared by fixed-rate (open) traffic and several pools of blocking callers. Each
 * pool is a request class (product-form network). The states in which a pool is saturated are merged into one. That
 * state lasts long enough to serve the pool's arrivals, or forever if the pool is overloaded. The model is exact if no
 * pool ever saturates or if all pools always do.
 */
export class SharedQueue {
  private readonly servers: number;
  private readonly openLoad: number;
  private readonly callers: readonly CallerPool[];
  private readonly stationMetrics: MixedStationMetrics;
  /**
   * The relative probability of n requests is scaled by the n-th power of this factor to stay in floating-point range.
   */
  private readonly scale: number;
  private readonly stationWeights: Float64Array;
  private readonly states: readonly PoolStates[];
  /** Each pool's request count distribution as its own arrivals see it: with one server fewer. */
  private readonly arrivalStates: readonly PoolStates[];
  /** For each pool, the probability that its queue is empty given that all its servers are busy. */
  private readonly emptyProbabilities: readonly number[];

  /** @param openLoad servers that fixed-rate traffic occupies, less than `servers` */
  constructor(servers: number, openLoad: number, callers: readonly CallerPool[]) {
    const total = callers.reduce((sum, { size }) => sum + Math.ceil(size), 0);
    const maxCount = total + Math.max(...callers.map(({ size }) => Math.ceil(size))) + 2;
    this.servers = servers;
    this.openLoad = openLoad;
    this.callers = callers;
    this.stationMetrics = solveMixedStation(servers, openLoad, maxCount);
    this.scale = total / (this.stationMetrics.busy[total] ?? 1);
    this.stationWeights = new Float64Array(maxCount + 1).fill(1);
    for (let n = 1; n <= maxCount; n++)
      this.stationWeights[n] =
        ((this.stationWeights[n - 1] ?? 0) * n) / (this.stationMetrics.busy[n] ?? 1) / this.scale;
    this.states = callers.map((caller) => statesOf(caller, this.scale));
    this.arrivalStates = callers.map((caller) => statesOf({ ...caller, size: caller.size - 1 }, this.scale));
    this.emptyProbabilities = this.solveEmptyProbabilities(-1);
  }

  saturatedFraction(pool: number): number {
    return this.saturationProbability(pool, this.emptyProbabilities);
  }

  /**
   * Returns the queueing delay metrics of one pool's requests, in units of the service time. Pass −1 for open traffic.
   */
  waitMetricsFor(pool: number): PopulationMetrics {
    const weights = this.states
      .map((states, index) =>
        mixStates(index === pool ? (this.arrivalStates[index] ?? states) : states, this.emptyProbabilities[index] ?? 0),
      )
      .reduce(convolveWeights)
      .map((weight, n) => weight * (this.stationWeights[n] ?? 0));
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    let [waitProbability, mean, second] = [0, 0, 0];
    weights.forEach((weight, n) => {
      const [waits = 0, busy = 1] = [this.stationMetrics.waitProbability[n], this.stationMetrics.busy[n + 1]];
      if (waits < 1e-9) return;
      const departures = Math.max(1, (this.servers * ((n + 1) / busy - 1)) / waits);
      // Requests from callers outside the pools that are ahead in the queue (a negative binomial count).
      const openAhead = Math.max(0, departures - 1 - Math.max(0, n - this.servers));
      const probability = (weight / total) * waits;
      waitProbability += probability;
      mean += (probability * departures) / this.servers;
      second +=
        (probability * (departures * (departures + 1) + openAhead * (1 + openAhead / (n + 1)))) / this.servers ** 2;
    });
    return [1, waitProbability, mean, second];
  }

  /**
   * Returns the capacity left for a pool that is always saturated. `busy[n]` is the number of servers working for it
   * when n of its requests are present. `inelasticLoad` is the load from other callers that doesn't back off under
   * contention.
   */
  capacityAvailableTo(pool: number): { readonly busy: readonly number[]; readonly inelasticLoad: number } {
    const emptyProbabilities = this.solveEmptyProbabilities(pool);
    const maxCount = 2 * Math.ceil(this.callers[pool]?.size ?? 0) + 2;
    const weights = this.marginalWeights(pool, emptyProbabilities, maxCount);
    const busy = Array.from(weights, (weight, n) => (n * (weights[n - 1] ?? 0)) / weight / this.scale);
    const inelasticLoad = this.callers.reduce(
      (sum, { localLoad }, index) =>
        index === pool ? sum : sum + localLoad * (1 - this.saturationProbability(index, emptyProbabilities)),
      this.openLoad,
    );
    return { busy, inelasticLoad };
  }

  /**
   * Computes `emptyProbabilities` by fixed-point iteration, starting with all pools saturated. The pool at index
   * `alwaysSaturated` stays saturated.
   */
  private solveEmptyProbabilities(alwaysSaturated: number): readonly number[] {
    const emptyProbabilities = this.callers.map(() => 0);
    for (let round = 0, maxChange = 1; round < MAX_ITERATIONS && maxChange > TOLERANCE; round++) {
      maxChange = 0;
      for (const [index, { saturated, logSaturated }] of this.states.entries()) {
        const arrivalStates = this.arrivalStates[index];
        if (index === alwaysSaturated || arrivalStates === undefined) continue;
        const weights = this.marginalWeights(index, emptyProbabilities, saturated.length - 1);
        // `load` is the pool's arrival rate divided by its throughput at saturation.
        const load =
          (Math.exp(logSaturated - arrivalStates.logSaturated) * weightedSum(saturated, weights)) /
          weightedSum(arrivalStates.saturated, weights);
        const next = Math.max(0, 1 - load) || 0;
        maxChange = Math.max(maxChange, Math.abs(next - (emptyProbabilities[index] ?? 0)));
        emptyProbabilities[index] = next;
      }
    }
    return emptyProbabilities;
  }

  private saturationProbability(pool: number, emptyProbabilities: readonly number[]): number {
    const { saturated = [], unsaturated = [], odds = 0 } = this.states[pool] ?? {};
    const weights = this.marginalWeights(pool, emptyProbabilities, saturated.length - 1);
    return (
      1 /
      (1 +
        (((emptyProbabilities[pool] ?? 0) / odds) * weightedSum(unsaturated, weights)) /
          weightedSum(saturated, weights))
    );
  }

  /**
   * Returns the relative probability that a pool has 0, 1, 2, … requests at the queue, summed over the states of all
   * other pools.
   */
  private marginalWeights(pool: number, emptyProbabilities: readonly number[], maxCount: number): Float64Array {
    const others = this.states.reduce<Float64Array>(
      (combined, states, index) =>
        index === pool ? combined : convolveWeights(combined, mixStates(states, emptyProbabilities[index] ?? 0)),
      Float64Array.of(1),
    );
    const weights = new Float64Array(maxCount + 1);
    for (let count = 0; count <= maxCount; count++)
      for (let n = 0; n < others.length; n++)
        weights[count] = (weights[count] ?? 0) + (others[n] ?? 0) * (this.stationWeights[count + n] ?? 0);
    return weights;
  }
}

/** If the pool size is fractional, interpolates between the adjacent integer sizes. */
function statesOf({ size, localLoad, otherLoad }: CallerPool, scale: number): PoolStates {
  const maxCount = Math.max(0, Math.ceil(size));
  const localTerms = exponentialSeries(localLoad * scale, maxCount).terms;
  const { terms, sums } = exponentialSeries(otherLoad, maxCount);
  const below = maxCount - size;
  const upTo = (otherTerms: Float64Array, population: number) =>
    normalizeLogWeights(
      localTerms.map(
        (log, n) =>
          log +
          logSum(
            Math.log1p(-below) + logAt(otherTerms, population - n),
            Math.log(below) + logAt(otherTerms, population - n - 1),
          ),
      ),
    );
  const saturated = upTo(terms, maxCount);
  const unsaturated = maxCount === 0 ? saturated : upTo(sums, maxCount - 1);
  const odds = Math.max(MIN_ODDS, Math.exp(saturated.logTotal - unsaturated.logTotal));
  return {
    saturated: saturated.probabilities,
    unsaturated: unsaturated.probabilities,
    odds,
    logSaturated: saturated.logTotal,
  };
}

function mixStates({ saturated, unsaturated, odds }: PoolStates, emptyProbability: number): Float64Array {
  const probability = 1 / (1 + emptyProbability / odds);
  return saturated.map((weight, n) => probability * weight + (1 - probability) * (unsaturated[n] ?? 0));
}

function weightedSum(probabilities: ArrayLike<number>, weights: Float64Array): number {
  return weights.reduce((sum, weight, n) => sum + weight * (probabilities[n] ?? 0), 0);
}

/**
 * Metrics of a resource that serves both blocking pools and fixed-rate traffic, indexed by the number of pool requests
 * present.
 */
interface MixedStationMetrics {
  /** Mean number of servers that are serving pool requests. */
  readonly busy: Float64Array;
  /** Probability that the next arrival queues. */
  readonly waitProbability: Float64Array;
}

/**
 * Solves a resource with exponential servers that serves both fixed-rate (open) traffic and a fixed number of blocking
 * callers (closed) (Baskett, Chandy, Muntz, and Palacios 1975). Summing over the number of open requests leaves a
 * load-dependent server for the closed workload. States with an idle server form a partial exponential series. The
 * other states follow by Pascal's rule, which avoids subtraction.
 * @param openLoad mean number of servers that open traffic occupies, less than `servers`
 */
function solveMixedStation(servers: number, openLoad: number, maxCount: number): MixedStationMetrics {
  // An unlimited resource has millions of servers, so skip the terms that are too small to affect a sum.
  const lowestUsed = Math.min(openLoad, servers - maxCount - 1);
  const skipped = Math.max(0, Math.floor(lowestUsed - NEGLIGIBLE_DEVIATIONS * Math.sqrt(openLoad)));
  const last = servers - skipped;
  const { terms, sums } = exponentialSeries(openLoad, last, skipped);
  const [busy, waitProbability] = [new Float64Array(maxCount + 1), new Float64Array(maxCount + 1)];
  let [logAllBusy, previousLogTotal] = [Number.NEGATIVE_INFINITY, 0];
  for (let count = 0; count <= maxCount; count++) {
    logAllBusy =
      logSum(logAt(terms, last - count), logAllBusy + Math.log(count / servers)) - Math.log1p(-openLoad / servers);
    const logTotal = logSum(logAt(sums, last - count - 1), logAllBusy);
    busy[count] = count > 0 ? count * Math.exp(previousLogTotal - logTotal) : 0;
    waitProbability[count] = Math.exp(logAllBusy - logTotal);
    previousLogTotal = logTotal;
  }
  return { busy, waitProbability };
}

/**
 * Returns the logarithms of xⁿ/n! and of its partial sums, for n from `first` to `first + maxCount`, relative to the
 * first term.
 */
function exponentialSeries(x: number, maxCount: number, first = 0): { terms: Float64Array; sums: Float64Array } {
  const [terms, sums] = [new Float64Array(maxCount + 1), new Float64Array(maxCount + 1)];
  for (let n = 1; n <= maxCount; n++) {
    terms[n] = logAt(terms, n - 1) + Math.log(x / (first + n));
    sums[n] = logSum(logAt(sums, n - 1), logAt(terms, n));
  }
  return { terms, sums };
}

function logAt(logs: Float64Array, index: number): number {
  return (index < 0 ? undefined : logs[index]) ?? Number.NEGATIVE_INFINITY;
}

function logSum(first: number, second: number): number {
  const larger = Math.max(first, second);
  return Number.isFinite(larger) ? larger + Math.log1p(Math.exp(-Math.abs(first - second))) : larger;
}
