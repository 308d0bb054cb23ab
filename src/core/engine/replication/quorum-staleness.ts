import { sumBy } from "#src/core/util/collections.ts";
import { bisect, clamp } from "#src/core/util/numbers.ts";
import { tailProbability } from "../latency/tail-sampler.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { type Quorum, quorumsOverlap } from "./quorum-overlap.ts";

/** Latency distributions, in ms, of the four message types in quorum writes and reads. */
interface QuorumMessages {
  readonly write: LatencyDistribution;
  readonly ack: LatencyDistribution;
  readonly read: LatencyDistribution;
  readonly response: LatencyDistribution;
}

/** Each latency distribution is approximated by this many equally likely values. */
const POINTS = 100;
/** Number of numerical integration steps for the write's commit time and for the read quorum's response time. */
const INTEGRATION_POINTS = 40;

/**
 * Probability that a quorum read starting t after a write commits is stale (WARS model: Bailis et al. 2012, section 4).
 * Inside P(…), W, A, R, and S are the write, acknowledgment, read, and response latencies, independent across replicas.
 *
 * The write commits at time x, when W of N replicas have acknowledged it. Each of the other N − W replicas is stale and
 * has responded by time y with probability G(y) = ∫ P(W > x + t + r) dP(R = r, R + S ≤ y) / P(W + A > x). The R fastest
 * responses are all stale with probability C(N − W, R) ∫ P(R + S > y)^(N − R) d(G(y)^R). The paper simulates this
 * model. Numerical integration here is within 0.002 of simulation.
 * @param afterMs the times t, 0 or more
 */
export function staleProbabilities(quorum: Quorum, messages: QuorumMessages, afterMs: readonly number[]): number[] {
  if (quorumsOverlap(quorum)) return afterMs.map(() => 0);
  const { replicas, writeQuorum, readQuorum } = quorum;
  const tables = new Map<LatencyDistribution, TailTable>();
  const tableOf = (distribution: LatencyDistribution): TailTable =>
    tables.getOrInsertComputed(distribution, () => new TailTable(distribution));
  const written = tableOf(messages.write);
  const reads = tableOf(messages.read).points();
  const responses = tableOf(messages.response).points();
  const ackLatencies = sumsOf(written.points(), tableOf(messages.ack).points());
  const commits = Array.from({ length: INTEGRATION_POINTS }, (_, i) => {
    const level = orderStatisticLevel(writeQuorum, replicas, (i + 0.5) / INTEGRATION_POINTS);
    return { ms: quantileOf(ackLatencies, level), unconfirmed: 1 - level };
  });
  const intervals = responsesByInterval(reads, responses).map((arrivals, k) => ({
    arrivals,
    othersAreLater: (1 - (k + 0.5) / INTEGRATION_POINTS) ** (replicas - readQuorum),
  }));
  const staleAt = (startMs: number, unconfirmed: number): number => {
    if (written.tailAt(startMs) === 0) return 0;
    const missed = reads.map((read) => Math.min(1, written.tailAt(startMs + read) / unconfirmed));
    let staleResponses = 0;
    let before = 0;
    let probability = 0;
    for (const { arrivals, othersAreLater } of intervals) {
      for (const { read, fraction } of arrivals) staleResponses += fraction * (missed[read] ?? 0);
      const now = (staleResponses / reads.length) ** readQuorum;
      probability += (now - before) * othersAreLater;
      before = now;
    }
    return probability;
  };
  const choices = combinations(replicas - writeQuorum, readQuorum);
  return afterMs.map((after) => {
    const stale = sumBy(commits, ({ ms, unconfirmed }) => choices * staleAt(ms + after, unconfirmed));
    return Math.min(1, stale / INTEGRATION_POINTS);
  });
}

/** The fraction of the responses that arrive in one interval, if the read latency has the index `read`. */
interface Arrival {
  readonly read: number;
  readonly fraction: number;
}

/** Splits the response time of a read into equally likely intervals, and lists the responses that arrive in each. */
function responsesByInterval(reads: readonly number[], responses: readonly number[]): readonly (readonly Arrival[])[] {
  const latencies = sumsOf(reads, responses);
  const arrived = reads.map(() => 0);
  return Array.from({ length: INTEGRATION_POINTS }, (_, k) => {
    const endMs = quantileOf(latencies, (k + 1) / INTEGRATION_POINTS);
    const arrivals: Arrival[] = [];
    reads.forEach((readMs, read) => {
      const before = arrived[read] ?? 0;
      let count = before;
      while (count < responses.length && (responses[count] ?? 0) <= endMs - readMs) count++;
      if (count > before) arrivals.push({ read, fraction: (count - before) / responses.length });
      arrived[read] = count;
    });
    return arrivals;
  });
}

/** Number of grid intervals up to a distribution's p99.99. The grid is denser near the start. */
const GRID = 300;
const LAST_TAIL = 1e-4;

/**
 * A lookup table for the probability that a latency exceeds a given time, with log-linear interpolation and
 * extrapolation.
 */
class TailTable {
  private readonly times: readonly number[];
  private readonly tails: readonly number[];

  constructor(distribution: LatencyDistribution) {
    const first = distribution.pieces[0]?.shiftMs ?? 0;
    let span = Math.max(distribution.meanMs - first, Number.MIN_VALUE);
    while (tailProbability(distribution, first + span) > LAST_TAIL) span *= 1.5;
    this.times = Array.from({ length: GRID + 1 }, (_, i) => first + span * (i / GRID) ** 2);
    this.tails = this.times.map((time) => tailProbability(distribution, time));
  }

  tailAt(time: number): number {
    const { times, tails } = this;
    const first = times[0] ?? 0;
    if (time < first) return 1;
    const last = times[GRID] ?? 0;
    const i = Math.min(
      GRID - 1,
      Math.floor(GRID * Math.sqrt((time - first) / Math.max(last - first, Number.MIN_VALUE))),
    );
    const from = times[i] ?? 0;
    const to = times[i + 1] ?? 0;
    const before = tails[i] ?? 0;
    const after = tails[i + 1] ?? 0;
    if (before <= 0 || to <= from) return Math.max(0, before);
    if (after <= 0) return time >= to ? 0 : before * (1 - (time - from) / (to - from));
    return before * Math.exp((Math.log(after / before) * (time - from)) / (to - from));
  }

  /** Splits the distribution into equally likely slices and returns the median of each. */
  points(): readonly number[] {
    const found: number[] = [];
    let i = 0;
    for (let point = 0; point < POINTS; point++) {
      const targetTail = 1 - (point + 0.5) / POINTS;
      while (i < GRID && (this.tails[i] ?? 0) > targetTail) i += 1;
      const above = this.tails[i - 1];
      const below = this.tails[i] ?? 0;
      const from = this.times[i - 1] ?? 0;
      const to = this.times[i] ?? 0;
      // If the first table entry already reaches the target, there is no earlier entry to interpolate from.
      found.push(
        above === undefined || above <= below ? to : to - ((to - from) * (targetTail - below)) / (above - below),
      );
    }
    return found;
  }
}

function sumsOf(first: readonly number[], second: readonly number[]): Float64Array {
  const sums = new Float64Array(first.length * second.length);
  let i = 0;
  for (const a of first) for (const b of second) sums[i++] = a + b;
  return sums.sort();
}

function quantileOf(sorted: Float64Array, level: number): number {
  const i = clamp(Math.ceil(level * sorted.length) - 1, 0, sorted.length - 1);
  return sorted[i] ?? 0;
}

function combinations(n: number, k: number): number {
  let count = 1;
  for (let drawn = 0; drawn < k; drawn++) count *= (n - drawn) / (drawn + 1);
  return count;
}

/** Returns the p-quantile of the kth smallest of n uniform random numbers, found by bisection. */
function orderStatisticLevel(k: number, n: number, p: number): number {
  const coefficients = Array.from({ length: n + 1 }, (_, count) => combinations(n, count));
  return bisect(0, 1, 50, (level) => {
    let atLeast = 0;
    for (let count = k; count <= n; count++)
      atLeast += (coefficients[count] ?? 0) * level ** count * (1 - level) ** (n - count);
    return atLeast < p;
  }).middle;
}
