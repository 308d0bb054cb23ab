import { clamp } from "#src/core/util/numbers.ts";
import { constantDistribution } from "../latency/basic-distributions.ts";
import { distributionFromTail } from "../latency/distribution-from-tail.ts";
import { smoothDistribution } from "../latency/smooth-distribution.ts";
import type { LatencyDistribution, Transform } from "../model/latency-distribution.ts";
import type { ErlangA, WaitingStates, WaitStats } from "./erlang-a.ts";
import { fitWaitDistribution } from "./wait-distribution.ts";

export interface AbandonmentDistributions {
  /** Delay of accepted requests until they start service or abandon the queue. */
  readonly accepted: LatencyDistribution;
  readonly served: LatencyDistribution;
  /** Delay of requests that abandon the queue, or null if none do. */
  readonly abandoned: LatencyDistribution | null;
}

/**
 * Below this abandonment rate, subtracting two tail probabilities loses too much precision, so the distribution is
 * fitted to its moments.
 */
const MIN_ABANDONMENT_RATE = 1e-6;
/**
 * With more queue states, summing them for every tail probability is too slow, so the distribution is fitted to its
 * moments.
 */
const MAX_STATES = 5000;
const MIN_PROBABILITY = 1e-15;

/**
 * Exact delay distributions for a queue with timeouts (Erlang-A; Palm 1957; Zeltyn and Mandelbaum 2005, section 5).
 *
 * An arrival that finds j requests queued would, without its timeout, wait for a time V with density ∝ e^(−rate·t)(1 −
 * e^(−t/θ))^j, where θ is the mean patience. So P(V > t) = P(N ≤ j) for a negative binomial N with shape rate·θ and
 * success probability e^(−t/θ). For served requests, the shape is rate·θ + 1. Abandoning requests wait for min(V,
 * patience).
 * @param queue the result of `solveErlangA`
 * @param unitMs that result's time unit in ms, above 0
 */
export function erlangAWaitDistributions(queue: ErlangA, unitMs: number): AbandonmentDistributions {
  const { seenOnArrival } = queue;
  const { rate, patience } = seenOnArrival;
  if (seenOnArrival.first + seenOnArrival.weights.length > MAX_STATES) return fitDistributions(queue, unitMs);
  const all = tailWeights(seenOnArrival, () => 1);
  const served = tailWeights(seenOnArrival, (waiting) => rate / (rate + (waiting + 1) / patience));
  const allWaiting = all[0] ?? 0;
  const servedWaiting = served[0] ?? 0;
  const abandonedWeight = allWaiting - servedWaiting;
  if (allWaiting === 0) return { accepted: constantDistribution(0), served: constantDistribution(0), abandoned: null };
  if (queue.accepted.waitProbability < MIN_PROBABILITY) return fitDistributions(queue, unitMs);
  const shape = rate * patience;
  const offered = (t: number): number => mixedNegativeBinomial(shape, t / patience, all);
  const untilServed = (t: number): number => mixedNegativeBinomial(shape + 1, t / patience, served);
  const stillQueued = (t: number): number => Math.exp(-t / patience) * offered(t);
  const toDistribution = (wait: WaitStats, tail: (t: number) => number): LatencyDistribution =>
    wait.waitProbability < MIN_PROBABILITY ? constantDistribution(0) : waitDistributionFromTail(wait, tail, unitMs);
  return {
    accepted: toDistribution(queue.accepted, (t) => stillQueued(t) / allWaiting),
    served: toDistribution(queue.served, (t) => untilServed(t) / servedWaiting),
    abandoned:
      queue.abandonedFraction < MIN_ABANDONMENT_RATE || abandonedWeight < MIN_ABANDONMENT_RATE * allWaiting
        ? fitOrNull(queue.abandoned, unitMs)
        : toDistribution(queue.abandoned, (t) => Math.max(0, stillQueued(t) - untilServed(t)) / abandonedWeight),
  };
}

/** The mean and variance are already known, so the transform is built lazily, only if percentiles need it. */
function waitDistributionFromTail(wait: WaitStats, tail: (t: number) => number, unitMs: number): LatencyDistribution {
  const { waitProbability, conditionalMean, conditionalScv } = wait;
  const meanMs = waitProbability * conditionalMean * unitMs;
  const second = waitProbability * (1 + conditionalScv) * (conditionalMean * unitMs) ** 2;
  const tailMs = (ms: number): number => (ms <= 0 ? 1 : clamp(tail(ms / unitMs), 0, 1));
  let conditionalTransform: Transform | null = null;
  return smoothDistribution({
    meanMs,
    varianceMs2: Math.max(0, second - meanMs * meanMs),
    atomAtZero: 1 - waitProbability,
    tail: (ms) => waitProbability * tailMs(ms),
    transform: (points) => {
      conditionalTransform ??= transformOf(tailMs, conditionalMean * unitMs, conditionalScv);
      const { re, im } = conditionalTransform(points);
      return {
        re: re.map((x) => 1 - waitProbability + waitProbability * x),
        im: im.map((y) => waitProbability * y),
      };
    },
  });
}

function transformOf(tail: (ms: number) => number, meanMs: number, scv: number): Transform {
  let endMs = meanMs * (1 + 8 * Math.sqrt(scv));
  while (tail(endMs) > MIN_PROBABILITY) endMs *= 1.5;
  const { pieces } = distributionFromTail({
    breaksMs: [0],
    endMs,
    sharpness: 1 / Math.sqrt(Math.max(1e-6, scv)),
    sample: tail,
  });
  const smooth = pieces.find((piece) => piece.smooth !== null)?.smooth ?? null;
  if (smooth === null) throw new Error("transformOf: the delay distribution has no density");
  return smooth;
}

function fitDistributions(queue: ErlangA, unitMs: number): AbandonmentDistributions {
  return {
    accepted: fitDistribution(queue.accepted, unitMs),
    served: fitDistribution(queue.served, unitMs),
    abandoned: fitOrNull(queue.abandoned, unitMs),
  };
}

function fitOrNull(wait: WaitStats, unitMs: number): LatencyDistribution | null {
  return wait.waitProbability === 0 ? null : fitDistribution(wait, unitMs);
}

function fitDistribution(
  { waitProbability, conditionalMean, conditionalScv }: WaitStats,
  unitMs: number,
): LatencyDistribution {
  return fitWaitDistribution({ waitProbability, conditionalMeanMs: conditionalMean * unitMs, conditionalScv });
}

/** Element j of the result sums the relative probabilities of queue lengths j and up, each times `factor`. */
function tailWeights({ first, weights }: WaitingStates, factor: (waiting: number) => number): Float64Array {
  const sums = new Float64Array(first + weights.length);
  let sum = 0;
  for (let waiting = sums.length - 1; waiting >= 0; waiting -= 1) {
    if (waiting >= first) sum += (weights[waiting - first] ?? 0) * factor(waiting);
    sums[waiting] = sum;
  }
  return sums;
}

/** Terms below this fraction of the largest are dropped. */
const NEGLIGIBLE = 1e-18;
/** Beyond this x, the sum's first term e^(−x) underflows. */
const MAX_EXPONENT = 600;

/**
 * Averages `weights` over a random index N, which is negative binomial with the given shape and success probability
 * e^(−exponent). Weights beyond the array are 0. Recurs upward from 0, or outward from the mode if P(N = 0) underflows.
 */
function mixedNegativeBinomial(shape: number, exponent: number, weights: Float64Array): number {
  const success = Math.exp(-exponent);
  const failure = -Math.expm1(-exponent);
  if (shape * exponent < MAX_EXPONENT) {
    let term = Math.exp(-shape * exponent);
    let sum = 0;
    for (let n = 0; n < weights.length; n += 1) {
      sum += term * (weights[n] ?? 0);
      term *= (failure * (shape + n)) / (n + 1);
    }
    return sum;
  }
  const mode = Math.floor(((shape - 1) * failure) / success);
  const spread = Math.sqrt(shape * failure) / success;
  if (mode - weights.length > 12 * spread) return 0;
  let norm = 1;
  let sum = weights[mode] ?? 0;
  let term = 1;
  for (let n = mode; n > 0 && term > NEGLIGIBLE; n -= 1) {
    term *= n / (failure * (shape + n - 1));
    norm += term;
    sum += term * (weights[n - 1] ?? 0);
  }
  term = 1;
  for (let n = mode; term > NEGLIGIBLE; n += 1) {
    term *= (failure * (shape + n)) / (n + 1);
    norm += term;
    sum += term * (weights[n + 1] ?? 0);
  }
  return sum / norm;
}
