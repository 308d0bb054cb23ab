import { firstInteger, ratioOrZero } from "#src/core/util/numbers.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { TailSampler } from "./tail-sampler.ts";

/** One evaluation of log P(latency > ms), with its slope per ms (never positive). */
interface Sample {
  readonly ms: number;
  readonly logTail: number;
  readonly slope: number;
}

/**
 * If log P(latency > t) is this close to the target, one more Newton step is enough, because it squares the error.
 * Distributions with an exact formula are cheap to evaluate, so they use a tighter tolerance.
 */
const TOLERANCE = 3e-5;
const CLOSED_FORM_TOLERANCE = 1e-7;
const MAX_STEPS = 100;
/** The search stops when its interval is this narrow, relative to the upper bound. */
const MIN_BRACKET_WIDTH = 1e-14;
const WIDEN = 2;

/** A latency range in which P(latency > t) has no jumps. */
interface Limits {
  readonly from: number;
  readonly to: number;
}

/**
 * Finds the latency that a given fraction of requests exceed, and reuses evaluations across queries. Runs Newton's
 * method on log P(latency > t), starting within bounds from the mean and variance (Cantelli's inequality).
 */
export class QuantileSearch {
  private readonly distribution: LatencyDistribution;
  private readonly sampler: TailSampler;
  private readonly startMs: number;
  private readonly tolerance: number;
  /** The exact latencies that have a nonzero probability. P(latency > ms) for each is computed lazily. */
  private readonly atoms: { readonly ms: number; readonly atom: number; tail: number | null }[];
  private readonly samples: Sample[] = [];

  constructor(distribution: LatencyDistribution) {
    this.distribution = distribution;
    // Don't cache the sampler beyond this search, because it needs 100 times the memory of the cached quantiles.
    this.sampler = new TailSampler(distribution);
    this.startMs = distribution.pieces[0]?.shiftMs ?? 0;
    this.atoms = distribution.pieces
      .filter(({ atom }) => atom > 0)
      .map(({ shiftMs, atom }) => ({ ms: shiftMs, atom, tail: null }));
    const hasClosedForm = distribution.pieces.every(
      ({ smooth, smoothTail }) => smooth === null || smoothTail !== undefined,
    );
    this.tolerance = hasClosedForm ? CLOSED_FORM_TOLERANCE : TOLERANCE;
  }

  /** Returns the smallest latency that at most the fraction `targetTail` of requests exceed. */
  at(targetTail: number): number {
    if (targetTail >= 1) return this.startMs;
    const { meanMs, varianceMs2 } = this.distribution;
    const spread = Math.sqrt(varianceMs2);
    const likelyFrom = meanMs - spread * Math.sqrt(targetTail / (1 - targetTail));
    const likelyTo = meanMs + spread * Math.sqrt((1 - targetTail) / targetTail);
    const next = this.firstAtomWithin(targetTail);
    const from = Math.max(this.startMs, this.atoms[next - 1]?.ms ?? 0);
    const atom = this.atoms[next];
    if (atom !== undefined && this.tailFrom(next) + atom.atom > targetTail) return atom.ms;
    const to = atom === undefined ? Number.POSITIVE_INFINITY : atom.ms;
    const clamp = (ms: number): number => Math.min(to, Math.max(from, ms));
    return this.solve(targetTail, { from, to }, clamp(likelyFrom), clamp(likelyTo));
  }

  /**
   * Returns the index of the first jump in P(latency > t) that takes it to `targetTail` or below, or the number of
   * jumps if none does.
   */
  private firstAtomWithin(targetTail: number): number {
    return firstInteger(0, this.atoms.length, (index) => this.tailFrom(index) <= targetTail);
  }

  private tailFrom(index: number): number {
    const atom = this.atoms[index];
    if (atom === undefined) return 0;
    atom.tail ??= this.sampler.at(atom.ms, "after");
    return atom.tail;
  }

  private solve(targetTail: number, limits: Limits, likelyFrom: number, likelyTo: number): number {
    const target = Math.log(targetTail);
    let low = likelyFrom;
    let high = likelyTo;
    let bisect = false;
    for (let step = 0; step < MAX_STEPS; step++) {
      const { left, right } = this.neighbors(target);
      if (left !== undefined) low = Math.max(low, left.ms);
      if (right !== undefined) high = Math.min(high, right.ms);
      if (high - low <= MIN_BRACKET_WIDTH * high) {
        // A rounded mean or variance can put the quantile outside the bounds, so widen any bound that no sample has
        // confirmed.
        if (right === undefined && high < limits.to)
          high = Math.min(limits.to, this.startMs + WIDEN * (high - this.startMs));
        else if (left === undefined && low > limits.from) low = limits.from;
        else return high;
        if (high - low <= MIN_BRACKET_WIDTH * high) return high;
      }
      const guess = this.propose(target, left, right, targetTail);
      const nearest = closest(target, left, right);
      if (
        nearest !== undefined &&
        Math.abs(nearest.logTail - target) <= this.tolerance &&
        guess >= low &&
        guess <= high
      ) {
        return guess;
      }
      const width = high - low;
      const ms: number = !bisect && guess > low && guess < high ? guess : this.middle(low, high);
      const sample = this.evaluate(ms);
      const remainingWidth: number = sample.logTail > target ? high - ms : ms - low;
      bisect = remainingWidth > 0.5 * width && !bisect && step > 2;
    }
    return high;
  }

  private neighbors(target: number): { readonly left: Sample | undefined; readonly right: Sample | undefined } {
    const index = this.samples.findIndex(({ logTail }) => logTail <= target);
    if (index < 0) return { left: this.samples.at(-1), right: undefined };
    return { left: index > 0 ? this.samples[index - 1] : undefined, right: this.samples[index] };
  }

  private propose(target: number, left: Sample | undefined, right: Sample | undefined, targetTail: number): number {
    if (left !== undefined && right !== undefined && left.slope < 0 && right.slope < 0) {
      const inverse = inverseHermite(target, left, right);
      if (inverse > left.ms && inverse < right.ms) return inverse;
    }
    const nearest = closest(target, left, right);
    if (nearest !== undefined && nearest.slope < 0) return nearest.ms + (target - nearest.logTail) / nearest.slope;
    return nearest === undefined ? this.guess(targetTail) : Number.NaN;
  }

  /** Initial guess: the quantile of a gamma distribution with the same two moments (Wilson and Hilferty 1931). */
  private guess(targetTail: number): number {
    const meanMs = this.distribution.meanMs - this.startMs;
    const ninth = this.distribution.varianceMs2 / (9 * meanMs * meanMs);
    const root = 1 - ninth + normalQuantile(targetTail) * Math.sqrt(ninth);
    return this.startMs + meanMs * root ** 3;
  }

  /** Returns the search interval's midpoint, on a log scale if the bounds differ in magnitude. */
  private middle(low: number, high: number): number {
    const a = low - this.startMs;
    const b = high - this.startMs;
    const floor = b * 1e-9;
    return a < b / 8 ? this.startMs + Math.sqrt(Math.max(a, floor) * b) : (low + high) / 2;
  }

  private evaluate(ms: number): Sample {
    const found = this.sampler.withDensity(ms);
    const sample = { ms, logTail: Math.log(found.tail), slope: ratioOrZero(-found.density, found.tail) };
    const index = this.samples.findIndex((other) => other.ms > ms);
    this.samples.splice(index < 0 ? this.samples.length : index, 0, sample);
    return sample;
  }
}

function closest(target: number, left: Sample | undefined, right: Sample | undefined): Sample | undefined {
  if (left === undefined || left.slope === 0) return right ?? left;
  if (right === undefined || right.slope === 0) return left;
  return Math.abs(left.logTail - target) < Math.abs(right.logTail - target) ? left : right;
}

/**
 * Estimates the latency at which log P(latency > t) equals `target`, by cubic Hermite interpolation between two
 * samples.
 */
function inverseHermite(target: number, left: Sample, right: Sample): number {
  const width = right.logTail - left.logTail;
  const x = (target - left.logTail) / width;
  const startSlope = width / left.slope;
  const endSlope = width / right.slope;
  const rise = right.ms - left.ms;
  return (
    left.ms + x * (startSlope + x * (3 * rise - 2 * startSlope - endSlope + x * (startSlope + endSlope - 2 * rise)))
  );
}

/**
 * Returns the z-score that a standard normal value exceeds with probability `tail`, to within 4.5e-4 (Abramowitz and
 * Stegun 26.2.23).
 */
export function normalQuantile(tail: number): number {
  const small = Math.min(tail, 1 - tail);
  const t = Math.sqrt(-2 * Math.log(small));
  const z = t - (2.515517 + t * (0.802853 + t * 0.010328)) / (1 + t * (1.432788 + t * (0.189269 + t * 0.001308)));
  return tail < 0.5 ? z : -z;
}
