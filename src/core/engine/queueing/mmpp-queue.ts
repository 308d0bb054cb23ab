import { clamp } from "#src/core/util/numbers.ts";
import { constantDistribution, exponentialDistribution } from "../latency/basic-distributions.ts";
import { mixture } from "../latency/mixture.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { waitDistributionFromTail } from "./arrival-tail.ts";

/** A value for the burst phase and one for the quiet phase. */
type Pair = readonly [burst: number, quiet: number];

/** A queue whose Poisson arrivals alternate between two rates. Rates are per mean service time. */
export interface MmppQueue {
  readonly servers: number;
  readonly arrivalRates: Pair;
  /** Rate at which each phase ends, above 0. */
  readonly switchRates: Pair;
  /**
   * Factor by which timing variability scales the delay: 1 for exponential times, and above 0. Queued requests arrive
   * and leave in steps of this size, which keeps the net flow and matches its variance (diffusion approximation).
   */
  readonly stepSize: number;
  /** Max queue length in steps, or null if it's unbounded. The mean arrival rate must then be below `servers`. */
  readonly maxSteps: number | null;
}

interface MmppSolution {
  readonly rejectedFraction: number;
  readonly waitProbability: number;
  /** Mean queueing delay of accepted requests, in service times. */
  readonly meanWait: number;
  /** Queue length in steps over which the probability of a long queue falls by a factor of e. 0 if it's bounded. */
  readonly decaySteps: number;
  waitDistribution(serviceTimeMs: number): LatencyDistribution;
}

/** Probabilities are rescaled above this value, because they grow exponentially up to the mean request count. */
const MAX_WEIGHT = 1e200;

/**
 * Solves MMPP-2/M/c exactly by linear level reduction. With two phases,
 * each level needs only the rates at which the phase changes, directly or during an excursion to higher levels. Takes
 * O(servers + maxSteps) time.
 */
export function solveMmppQueue(queue: MmppQueue): MmppSolution {
  const { servers, arrivalRates, switchRates, stepSize, maxSteps } = queue;
  const top = servers + (maxSteps ?? 0);
  const stepRates: Pair = [arrivalRates[0] / stepSize, arrivalRates[1] / stepSize];
  const upRates = (level: number): Pair => (level < servers ? arrivalRates : stepRates);
  const downRate = (level: number): number => (level <= servers ? level : servers / stepSize);
  const changes: Pair[] = new Array(top + 1);
  changes[top] = maxSteps === null ? unboundedChanges(stepRates, servers / stepSize, switchRates) : switchRates;
  for (let level = top - 1; level >= 0; level--) {
    const [x, y] = changes[level + 1] ?? switchRates;
    const [up, total] = [upRates(level), downRate(level + 1) + x + y];
    changes[level] = [switchRates[0] + (up[0] * x) / total, switchRates[1] + (up[1] * y) / total];
  }
  // `seen[k]` is the rate of arrivals that find all servers busy and k steps queued.
  const seen = new Float64Array(top - servers + 1);
  let [quiet, burst] = changes[0] ?? switchRates;
  let servedAtOnce = 0;
  for (let level = 0; ; level++) {
    const arriving = burst * arrivalRates[0] + quiet * arrivalRates[1];
    if (level < servers) servedAtOnce += arriving;
    else seen[level - servers] = arriving;
    if (level === top) break;
    const [x, y] = changes[level + 1] ?? switchRates;
    const [up, down] = [upRates(level), downRate(level + 1)];
    const [fromBurst, fromQuiet] = [(burst * up[0]) / down / (down + x + y), (quiet * up[1]) / down / (down + x + y)];
    [burst, quiet] = [fromBurst * (down + y) + fromQuiet * y, fromBurst * x + fromQuiet * (down + x)];
    if (burst + quiet < MAX_WEIGHT) continue;
    [burst, quiet, servedAtOnce] = [burst / MAX_WEIGHT, quiet / MAX_WEIGHT, servedAtOnce / MAX_WEIGHT];
    for (let k = 0; k < seen.length; k++) seen[k] = (seen[k] ?? 0) / MAX_WEIGHT;
  }
  return maxSteps === null
    ? unboundedSolution(queue, changes[top] ?? switchRates, [burst, quiet], servedAtOnce)
    : boundedSolution(seen, servedAtOnce, stepSize / servers);
}

/**
 * Returns the phase change rates x and y of an unbounded queue. Their sum with the service rate d is the only root
 * s above the burst rate of d/s + α/(s − λ₁) + β/(s − λ₂) = 1. Newton's method converges from below.
 */
function unboundedChanges([high, low]: Pair, down: number, [alpha, beta]: Pair): Pair {
  let gap = Math.max(alpha, down - high);
  for (let step = 0; step < 200; step++) {
    const [a, b, c] = [down / (gap + high), alpha / gap, beta / (gap + high - low)];
    const change = (a + b + c - 1) / ((a * a) / down + (b * b) / alpha + (c * c) / beta);
    gap += change;
    if (!(change > 1e-14 * gap)) break;
  }
  return [(alpha * (gap + high)) / gap, (beta * (gap + high)) / (gap + high - low)];
}

/** Queue lengths are matrix-geometric with rate matrix R, so the delay is a mix of two exponential times. */
function unboundedSolution(queue: MmppQueue, [x, y]: Pair, allBusy: Pair, servedAtOnce: number): MmppSolution {
  const { servers, arrivalRates, stepSize } = queue;
  const [high, low] = arrivalRates;
  const [down, stepTime] = [servers / stepSize, stepSize / servers];
  const scale = 1 / (servers * (down + x + y));
  // The elements of I − R.
  const [a, b] = [1 - high * (down + y) * scale, -high * x * scale];
  const [c, d] = [-low * y * scale, 1 - low * (down + x) * scale];
  const determinant = Math.max(Number.EPSILON, a * d - b * c);
  const sumLevels = ([u, v]: Pair): Pair => [(u * d - v * c) / determinant, (v * a - u * b) / determinant];
  const arriving = ([u, v]: Pair): number => Math.max(0, u * high + v * low);
  const queued = sumLevels(allBusy);
  const total = servedAtOnce + arriving(queued);
  const waitProbability = arriving(queued) / total;
  const meanSteps = arriving(sumLevels(queued)) / total;
  const fastRate = (a + d + Math.sqrt((a - d) ** 2 + 4 * b * c)) / 2;
  const [fastSteps, slowSteps] = [1 / fastRate, fastRate / determinant];
  const slowEstimate = slowSteps > fastSteps ? (meanSteps - waitProbability * fastSteps) / (slowSteps - fastSteps) : 0;
  const slowProbability = clamp(slowEstimate, 0, waitProbability);
  return {
    rejectedFraction: 0,
    waitProbability,
    meanWait: (slowProbability * slowSteps + (waitProbability - slowProbability) * fastSteps) * stepTime,
    decaySteps: slowSteps,
    waitDistribution: (serviceTimeMs) => {
      const delayOf = (steps: number) => exponentialDistribution(steps * stepTime * serviceTimeMs);
      return mixture([
        { probability: 1 - waitProbability, distribution: constantDistribution(0) },
        { probability: waitProbability - slowProbability, distribution: delayOf(fastSteps) },
        { probability: slowProbability, distribution: delayOf(slowSteps) },
      ]);
    },
  };
}

function boundedSolution(seen: Float64Array, servedAtOnce: number, stepTime: number): MmppSolution {
  const rejected = seen.at(-1) ?? 0;
  const tail = seen.slice(0, -1);
  for (let k = tail.length - 2; k >= 0; k--) tail[k] = (tail[k] ?? 0) + (tail[k + 1] ?? 0);
  const accepted = servedAtOnce + (tail[0] ?? 0);
  const probabilities = tail.map((rate) => rate / accepted);
  return {
    rejectedFraction: rejected / (accepted + rejected),
    waitProbability: probabilities[0] ?? 0,
    meanWait: probabilities.reduce((sum, probability) => sum + probability, 0) * stepTime,
    decaySteps: 0,
    waitDistribution: (serviceTimeMs) => waitDistributionFromTail(probabilities, stepTime * serviceTimeMs),
  };
}
