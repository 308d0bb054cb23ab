import { clamp } from "#src/core/util/numbers.ts";
import type { Scalability } from "../model/analysis-model.ts";
import { idleServerStates } from "./idle-server-states.ts";

/** A queue whose requests can time out (abandon). Times are in mean service times. */
interface ErlangAQueue {
  /** Server count c, an integer of 1 or more. */
  readonly servers: number;
  /** Arrival rate times mean service time, above 0. Can exceed `servers`. */
  readonly offeredLoad: number;
  /** Max queue length (an integer, 0 or more), or null if unbounded. */
  readonly queueLimit: number | null;
  /** Mean of the exponential time until a queued request abandons. Must be above 0. */
  readonly patience: number;
  readonly scalability?: Scalability | null;
  /** Number of instances that share the queue. Used only with `scalability`. Defaults to 1. */
  readonly instances?: number;
}

/** Queueing delay statistics, in units of the mean service time. */
export interface WaitStats {
  readonly waitProbability: number;
  /** Mean delay of requests that wait. */
  readonly conditionalMean: number;
  /** Variance / mean² of the delay of requests that wait. */
  readonly conditionalScv: number;
}

export interface ErlangA {
  /** Fraction of arrivals rejected because the queue is full. */
  readonly rejectedFraction: number;
  readonly abandonedFraction: number;
  /** Delay of accepted requests until they start service or abandon the queue. */
  readonly accepted: WaitStats;
  readonly served: WaitStats;
  /** Delay of requests that abandon the queue. Its wait probability is 1. */
  readonly abandoned: WaitStats;
  /** Mean number of busy servers. */
  readonly busy: number;
  /** Relative probabilities of the queue lengths seen by arrivals that wait. */
  readonly seenOnArrival: WaitingStates;
}

/** Relative probabilities of the queue lengths `first`, `first` + 1, and so on. All other lengths are negligible. */
export interface WaitingStates {
  readonly first: number;
  readonly weights: readonly number[];
  /** Completions per mean service time while all servers are busy. */
  readonly rate: number;
  readonly patience: number;
}

/** States less likely than this fraction of the most likely state are dropped. */
const NEGLIGIBLE = 1e-18;

/**
 * Solves a queue whose requests time out after `patience` on average (Erlang-A). Supports M/M/c+M and M/M/c/K+M (Palm
 * 1957; Garnett, Mandelbaum, and Reiman 2002). Exact and stable at any load, including overload. Takes O(√c +
 * √(a·patience)) time. Queue states are computed outward from the mode to avoid overflow.
 */
export function solveErlangA(queue: ErlangAQueue): ErlangA {
  const { servers, offeredLoad, patience, scalability = null, instances = 1 } = queue;
  const { allBusyWeight, idleWeight, busyServerSum, rate } = idleServerStates(
    servers,
    offeredLoad,
    scalability,
    instances,
  );
  const states = waitingStates(rate, offeredLoad, patience, queue.queueLimit ?? Number.POSITIVE_INFINITY);
  const { first, weights } = states;
  // If even an empty queue is negligibly unlikely, so are the states with idle servers.
  const scale = first === 0 ? allBusyWeight / (weights[0] ?? 1) : 1;
  const low = first === 0 ? { below: idleWeight, busyBelow: busyServerSum } : { below: 0, busyBelow: 0 };
  const isLimited = queue.queueLimit !== null && first + weights.length - 1 === queue.queueLimit;
  const full = isLimited ? scale * (weights.at(-1) ?? 0) : 0;
  const arrivalWeights = isLimited ? weights.slice(0, -1) : weights;
  let all = 0;
  for (const weight of arrivalWeights) all += scale * weight;
  const total = low.below + all + full;
  const { served, gaveUp: abandoning } = waitMoments({ first, weights: arrivalWeights, rate, patience });
  const busy = (low.busyBelow + servers * (all + full)) / total;
  return {
    rejectedFraction: full / total,
    abandonedFraction: (scale * abandoning.weight) / total,
    accepted: waitStatsOf(low.below, scale, {
      weight: served.weight + abandoning.weight,
      first: served.first + abandoning.first,
      second: served.second + abandoning.second,
    }),
    served: waitStatsOf(low.below, scale, served),
    abandoned: waitStatsOf(0, scale, abandoning),
    busy,
    seenOnArrival: { first, weights: arrivalWeights, rate, patience },
  };
}

/** `noWaitWeight` is the relative probability of not waiting. `scale` converts `weight` to the same units. */
function waitStatsOf(noWaitWeight: number, scale: number, { weight, first, second }: Moments): WaitStats {
  const waiting = scale * weight;
  if (waiting < MIN_WEIGHT || first === 0) return { waitProbability: 0, conditionalMean: 0, conditionalScv: 1 };
  const mean = first / weight;
  return {
    waitProbability: waiting / (noWaitWeight + waiting),
    conditionalMean: mean,
    conditionalScv: Math.max(0, second / weight / (mean * mean) - 1),
  };
}

/** Smaller relative probabilities might underflow. */
const MIN_WEIGHT = 1e-250;

/** Computes each likely queue length's relative probability: P(j) = P(j − 1) · offeredLoad / (rate + j/patience). */
function waitingStates(rate: number, offeredLoad: number, patience: number, queueLimit: number): WaitingStates {
  const exitRateAt = (waiting: number): number => rate + waiting / patience;
  const mode = clamp(Math.floor((offeredLoad - rate) * patience), 0, queueLimit);
  const above: number[] = [1];
  let weight = 1;
  for (let j = mode + 1; j <= queueLimit; j += 1) {
    weight *= offeredLoad / exitRateAt(j);
    if (weight < NEGLIGIBLE) break;
    above.push(weight);
  }
  const under: number[] = [];
  weight = 1;
  let first = mode;
  for (; first > 0; first -= 1) {
    weight *= exitRateAt(first) / offeredLoad;
    if (weight < NEGLIGIBLE) break;
    under.push(weight);
  }
  under.reverse();
  return { first, weights: [...under, ...above], rate, patience };
}

interface Moments {
  weight: number;
  first: number;
  second: number;
}

/**
 * Computes the mean and mean square delay of served and timed-out requests. An arrival that finds j queued advances at
 * rates rate + i/patience for i = j … 0 and abandons at rate 1/patience. It's served with probability rate/(rate + (j +
 * 1)/patience), after a sum of exponential times with rates rate + i/patience for i = 1 … j + 1. Its unconditional mean
 * delay is (j + 1)/(rate + (j + 1)/patience).
 */
function waitMoments({ first, weights, rate, patience }: WaitingStates) {
  const served: Moments = { weight: 0, first: 0, second: 0 };
  const abandoning: Moments = { weight: 0, first: 0, second: 0 };
  // Running sums for the delay statistics (see `harmonicSums`), extended by one term per queue length.
  let { inverse, square, position } = harmonicSums(rate, patience, first);
  for (const [index, weight] of weights.entries()) {
    const stages = first + index + 1;
    const exitRate = rate + stages / patience;
    inverse += 1 / exitRate;
    square += 1 / (exitRate * exitRate);
    position += stages / exitRate;
    const servedFraction = rate / exitRate;
    const mean = stages / exitRate;
    const second = (2 * position) / exitRate;
    const servedSecond = servedFraction * (inverse * inverse + square);
    served.weight += weight * servedFraction;
    served.first += weight * servedFraction * inverse;
    served.second += weight * servedSecond;
    abandoning.weight += (weight * stages) / (patience * exitRate);
    abandoning.first += weight * Math.max(0, mean - servedFraction * inverse);
    abandoning.second += weight * Math.max(0, second - servedSecond);
  }
  return { served, gaveUp: abandoning };
}

/** From this argument up, the asymptotic digamma and trigamma series are accurate to machine precision. */
const SERIES_FROM = 12;

/**
 * Computes the sums for the delay in a queue with timeouts: Σ 1/r(i), Σ 1/r(i)², and Σ i/r(i) over i = 1 … `count`,
 * where r(i) = rate + i/patience. Runs in constant time by using differences of the digamma and trigamma functions
 * (Abramowitz and Stegun 6.3.6, 6.4.6).
 * @param rate above 0
 * @param patience above 0
 * @param count an integer, 0 or more
 */
function harmonicSums(
  rate: number,
  patience: number,
  count: number,
): { readonly inverse: number; readonly square: number; readonly position: number } {
  if (count <= 64) {
    let [inverse, square, position] = [0, 0, 0];
    for (let i = 1; i <= count; i += 1) {
      const exitRate = rate + i / patience;
      inverse += 1 / exitRate;
      square += 1 / (exitRate * exitRate);
      position += i / exitRate;
    }
    return { inverse, square, position };
  }
  const start = rate * patience + 1;
  const inverse = patience * digammaDifference(start, count);
  const square = patience * patience * (trigamma(start) - trigamma(start + count));
  return { inverse, square, position: patience * (count - rate * inverse) };
}

/** Returns Σ 1/(x + i) for i < `count`, as a difference of digamma function values. */
function digammaDifference(x: number, count: number): number {
  let low = x;
  let sum = 0;
  let remaining = count;
  for (; low < SERIES_FROM && remaining > 0; low += 1, remaining -= 1) sum += 1 / low;
  if (remaining === 0) return sum;
  return sum + Math.log1p(remaining / low) + (digammaRemainder(low + remaining) - digammaRemainder(low));
}

/** Returns digamma(x) − ln x. */
function digammaRemainder(x: number): number {
  const square = 1 / (x * x);
  const series = 1 / 12 - square * (1 / 120 - square * (1 / 252 - square * (1 / 240 - square / 132)));
  return -0.5 / x - square * series;
}

function trigamma(x: number): number {
  let low = x;
  let sum = 0;
  for (; low < SERIES_FROM; low += 1) sum += 1 / (low * low);
  const inverse = 1 / low;
  const square = inverse * inverse;
  const series = 1 / 6 - square * (1 / 30 - square * (1 / 42 - square * (1 / 30 - (5 * square) / 66)));
  return sum + inverse + square / 2 + inverse * square * series;
}
