import { smoothDistribution } from "../latency/smooth-distribution.ts";
import type { Scalability } from "../model/analysis-model.ts";
import type { ComplexVector, LatencyDistribution } from "../model/latency-distribution.ts";
import { gaussQuadrature } from "./gauss-quadrature.ts";
import { relativeCapacity } from "./universal-scalability.ts";

/** Servers that are divided equally among all requests in the system. Times are in units of the mean service time. */
export interface ProcessorSharingQueue {
  /** Number of requests that can run at full speed, an integer of 1 or more. */
  readonly servers: number;
  /** Arrival rate times mean service time, above 0. */
  readonly offeredLoad: number;
  /** Maximum requests beyond `servers` (an integer, 0 or more), or null if unbounded. */
  readonly queueLimit: number | null;
  readonly scalability: Scalability | null;
  /** Number of identical instances that provide the servers. Used only with `scalability`. */
  readonly instances: number;
}

/** A mixture in which the exponential with mean `means[k]` has probability `weights[k]`. */
export interface ExponentialMixture {
  readonly weights: readonly number[];
  readonly means: readonly number[];
}

/**
 * Number of Lanczos iterations, and so the most exponentials in the result. Tail probabilities are accurate to 1e-9 up
 * to 99% utilization.
 */
const STEPS = 32;
/**
 * Added to the matrix diagonal, in units of 1/mean latency. With 1 to 3, short and long latencies converge equally
 * fast.
 */
const SHIFT = 2;
/** States less likely than this fraction of the most likely state are dropped. */
const NEGLIGIBLE = 1e-18;
/** Limit on the request counts modeled, reached at about 99.5% utilization. */
const MAX_STATES = 8000;

/**
 * Latency distribution if all requests share the servers (M/M/c processor sharing), with an optional limit. The tail is
 * exact up to rounding. Returns null if the queue is unstable or needs more than `MAX_STATES` states.
 *
 * Let r(k) be the total service rate with k requests. A request with n others completes at rate r(n + 1)/(n + 1).
 * Others arrive at rate a and complete at rate r(n + 1)·n/(n + 1) (Coffman, Muntz, and Trotter 1970, for one server).
 * The chain is reversible, and the distribution seen on arrival is its measure times the completion rate. The latency
 * density is therefore ⟨e, exp(−At)e⟩ for a symmetric tridiagonal A, which is a positive mixture of exponentials. The
 * Lanczos method on (A + σ)⁻¹ gives a short Gauss rule for that mixture.
 */
export function sojournProcessorSharing(queue: ProcessorSharingQueue): ExponentialMixture | null {
  const key = JSON.stringify(queue);
  const cached = cache.get(key);
  if (cached !== undefined) return cached;
  if (cache.size >= MAX_CACHE_SIZE) cache.clear();
  const solution = solve(queue);
  cache.set(key, solution);
  return solution;
}

const cache = new Map<string, ExponentialMixture | null>();
const MAX_CACHE_SIZE = 500;

function solve({
  servers,
  offeredLoad,
  queueLimit,
  scalability,
  instances,
}: ProcessorSharingQueue): ExponentialMixture | null {
  const rateOf = (jobs: number): number => {
    const busy = Math.min(jobs, servers);
    return scalability === null ? busy : instances * relativeCapacity(scalability, busy / instances);
  };
  const maxJobs = queueLimit === null ? Number.POSITIVE_INFINITY : servers + queueLimit;
  const states = likelyStates(rateOf, offeredLoad, maxJobs);
  if (states === null) return null;
  const { lowest, weights } = states;
  const size = weights.length;
  // In state k, the request shares the system with lowest + k others.
  const completionRates = new Float64Array(size);
  const diagonal = new Float64Array(size);
  const subdiagonal = new Float64Array(size);
  const start = new Float64Array(size);
  for (let k = 0; k < size; k += 1) {
    const jobs = lowest + k + 1;
    const rate = rateOf(jobs);
    const completionRate = rate / jobs;
    const up = k + 1 < size ? offeredLoad : 0;
    const down = k > 0 ? (rate * (jobs - 1)) / jobs : 0;
    completionRates[k] = completionRate;
    diagonal[k] = up + down + completionRate;
    subdiagonal[k] = k + 1 < size ? -Math.sqrt((offeredLoad * rateOf(jobs + 1) * jobs) / (jobs + 1)) : 0;
    // Starting vector: the square root of each state's probability on arrival times its completion rate.
    start[k] = Math.sqrt((weights[k] ?? 0) * completionRate);
  }
  return gaussRule(diagonal, subdiagonal, start, SHIFT / meanSojourn(weights, completionRates));
}

/** Mean latency: 1/completion rate, averaged over the states that arrivals see. */
function meanSojourn(weights: readonly number[], completionRates: Float64Array): number {
  let total = 0;
  let time = 0;
  for (const [k, weight] of weights.entries()) {
    total += weight;
    time += weight / (completionRates[k] ?? 1);
  }
  return time / total;
}

/**
 * Relative probabilities that an arrival finds `lowest`, `lowest` + 1, … other requests. Null if too many counts are
 * likely.
 */
function likelyStates(
  rateOf: (jobs: number) => number,
  offeredLoad: number,
  maxJobs: number,
): { readonly lowest: number; readonly weights: readonly number[] } | null {
  let mode = 0;
  while (mode + 1 < maxJobs && offeredLoad > rateOf(mode + 1)) {
    mode += 1;
    if (mode > 2e6) return null;
  }
  const above = [1];
  let weight = 1;
  for (let n = mode + 1; n < maxJobs && weight > NEGLIGIBLE; n += 1) {
    weight *= offeredLoad / rateOf(n);
    above.push(weight);
    if (above.length > MAX_STATES) return null;
  }
  const below: number[] = [];
  weight = 1;
  let lowest = mode;
  for (; lowest > 0 && weight > NEGLIGIBLE; lowest -= 1) {
    weight *= rateOf(lowest) / offeredLoad;
    below.push(weight);
    if (below.length > MAX_STATES) return null;
  }
  below.reverse();
  return { lowest, weights: [...below, ...above] };
}

/**
 * Approximates P(latency > t) by a few exponentials. For the tridiagonal matrix A, it's ⟨start, A⁻¹exp(−At)start⟩,
 * normalized to 1 at t = 0. Uses the Gauss rule of (A + shift)⁻¹.
 */
function gaussRule(
  diagonal: Float64Array,
  subdiagonal: Float64Array,
  start: Float64Array,
  shift: number,
): ExponentialMixture {
  const size = diagonal.length;
  // Factor the shifted tridiagonal matrix as L·D·Lᵀ (L unit bidiagonal, D diagonal).
  const pivots = new Float64Array(size);
  const factors = new Float64Array(size);
  for (let k = 0; k < size; k += 1) {
    const before = k > 0 ? (subdiagonal[k - 1] ?? 0) / (pivots[k - 1] ?? 1) : 0;
    factors[k] = before;
    pivots[k] = (diagonal[k] ?? 0) + shift - before * (k > 0 ? (subdiagonal[k - 1] ?? 0) : 0);
  }
  const jacobi: number[] = [];
  const offDiagonal: number[] = [];
  let previous = new Float64Array(size);
  let current = start.slice();
  let norm = lengthOf(current);
  for (let k = 0; k < size; k += 1) current[k] = (current[k] ?? 0) / norm;
  let coupling = 0;
  for (let step = 0; step < Math.min(STEPS, size); step += 1) {
    const next = current.slice();
    for (let k = 1; k < size; k += 1) next[k] = (next[k] ?? 0) - (factors[k] ?? 0) * (next[k - 1] ?? 0);
    for (let k = 0; k < size; k += 1) next[k] = (next[k] ?? 0) / (pivots[k] ?? 1);
    for (let k = size - 2; k >= 0; k -= 1) next[k] = (next[k] ?? 0) - (factors[k + 1] ?? 0) * (next[k + 1] ?? 0);
    let projection = 0;
    for (let k = 0; k < size; k += 1) projection += (next[k] ?? 0) * (current[k] ?? 0);
    jacobi.push(projection);
    for (let k = 0; k < size; k += 1) {
      next[k] = (next[k] ?? 0) - projection * (current[k] ?? 0) - coupling * (previous[k] ?? 0);
    }
    norm = lengthOf(next);
    if (norm < 1e-14 * projection) break;
    coupling = norm;
    offDiagonal.push(coupling);
    previous = current;
    current = next;
    for (let k = 0; k < size; k += 1) current[k] = (current[k] ?? 0) / norm;
  }
  const { nodes, weights } = gaussQuadrature(jacobi, offDiagonal);
  const terms = nodes.flatMap((node, k) => {
    const rate = 1 / node - shift;
    return rate > 0 ? [{ weight: (weights[k] ?? 0) / rate, mean: 1 / rate }] : [];
  });
  const total = terms.reduce((sum, { weight }) => sum + weight, 0);
  const significant = terms.filter(({ weight }) => weight > 1e-17 * total);
  return { weights: significant.map(({ weight }) => weight / total), means: significant.map(({ mean }) => mean) };
}

function lengthOf(vector: Float64Array): number {
  let sum = 0;
  for (const value of vector) sum += value * value;
  return Math.sqrt(sum);
}

/**
 * Converts an exponential mixture to a distribution with a closed-form tail.
 * @param unitMs the means' time unit in ms
 */
export function exponentialMixtureDistribution(
  { weights, means }: ExponentialMixture,
  unitMs: number,
): LatencyDistribution {
  let mean = 0;
  let second = 0;
  for (const [k, weight] of weights.entries()) {
    const termMeanMs = (means[k] ?? 0) * unitMs;
    mean += weight * termMeanMs;
    second += 2 * weight * termMeanMs * termMeanMs;
  }
  const tail = (ms: number): number => {
    let sum = 0;
    for (const [k, weight] of weights.entries()) sum += weight * Math.exp(-ms / ((means[k] ?? 0) * unitMs));
    return Math.min(1, sum);
  };
  const transform = (points: ComplexVector): ComplexVector => {
    const { length } = points.re;
    const re = new Float64Array(length);
    const im = new Float64Array(length);
    for (const [k, weight] of weights.entries()) {
      const termMeanMs = (means[k] ?? 0) * unitMs;
      for (let i = 0; i < length; i += 1) {
        const x = 1 + termMeanMs * (points.re[i] ?? 0);
        const y = termMeanMs * (points.im[i] ?? 0);
        const scale = weight / (x * x + y * y);
        re[i] = (re[i] ?? 0) + scale * x;
        im[i] = (im[i] ?? 0) - scale * y;
      }
    }
    return { re, im };
  };
  return smoothDistribution({ meanMs: mean, varianceMs2: second - mean * mean, transform, tail });
}
