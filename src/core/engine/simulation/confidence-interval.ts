import { minOf, sum, sumBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { QuantileSketch } from "./kernel/quantile-sketch.ts";
import type { SketchData } from "./replication-record.ts";
import { serializeSketch } from "./sketch-data.ts";
import { studentTFactor } from "./student-t.ts";

/** A simulated metric with its confidence interval, or the reason that no estimate is available. */
export type Estimate =
  /** The true value is within `value` ± `halfWidth` at the requested confidence level. */
  | { readonly kind: "interval"; readonly value: number; readonly halfWidth: number; readonly replications: number }
  | {
      readonly kind: "too-short";
      readonly reason: "replications" | "observations" | "tail-observations";
      /** The number of replications or observations available, and the number required. */
      readonly has: number;
      readonly needs: number;
    };

const CONFIDENCE = 0.95;
const MIN_REPLICATIONS = 2;

/**
 * The number of samples beyond a percentile that all runs together need to estimate it.
 *
 * Slow requests come in clusters, so a busy queue needs more. For the p99 of a single-server queue (M/M/1) at this
 * minimum (8 runs of 1,250 requests), 96% of 250 intervals contained the true value at 50% load, 91% at 80% load, and
 * 76% at 90% load.
 */
const MIN_TAIL_OBSERVATIONS = 100;

/**
 * Computes the Student's t confidence interval of a mean from one value per independent replication (A. M. Law,
 * Simulation Modeling and Analysis, 5th ed., 2015, equation 4.12). A non-finite value means that the replication had no
 * observations.
 */
export function meanInterval(observations: readonly number[], confidence: number = CONFIDENCE): Estimate {
  const observed = observations.filter((observation) => Number.isFinite(observation)).length;
  if (observations.length < MIN_REPLICATIONS)
    return tooShortEstimate("replications", observations.length, MIN_REPLICATIONS);
  if (observed < observations.length) return tooShortEstimate("observations", 0, 1);
  const mean = sum(observations) / observations.length;
  return symmetricInterval(mean, observations, confidence);
}

/**
 * Estimates a ratio of totals, such as requests per second, from replications of any size. The interval uses the
 * ratio estimator's variance (W. G. Cochran, Sampling Techniques, 3rd ed., 1977, chapter 6). With equal denominators,
 * it's the same as `meanInterval`.
 */
export function ratioInterval(
  numerators: readonly number[],
  denominators: readonly number[],
  confidence: number = CONFIDENCE,
): Estimate {
  const total = sum(denominators);
  if (total === 0) return tooShortEstimate("observations", 0, 1);
  const observed = denominators.filter((denominator) => denominator > 0).length;
  if (observed < MIN_REPLICATIONS) return tooShortEstimate("replications", observed, MIN_REPLICATIONS);
  const value = sum(numerators) / total;
  const residuals = denominators.map((denominator, index) => (numerators[index] ?? 0) - value * denominator);
  const standardError = Math.sqrt((sumBy(residuals, (item) => item * item) * observed) / (observed - 1)) / total;
  const halfWidth = studentTFactor(confidence, observed - 1) * standardError;
  return { kind: "interval", value, halfWidth, replications: observed };
}

/**
 * Estimates a percentile from the pooled observations of independent replications (Woodruff's method). The fraction of
 * observations beyond the percentile varies between replications, which gives that fraction a confidence interval, and
 * the pooled distribution maps the interval's ends back to values. No replication needs a tail of its own, and
 * correlation within a replication is accounted for. The half-width is the wider side, and excludes the relative error
 * of the sketches.
 * @param samples One sketch per replication.
 * @param probability The percentile, strictly between 0 and 1. Other values throw a RangeError.
 */
export function quantileInterval(
  samples: readonly QuantileSketch[],
  probability: number,
  confidence: number = CONFIDENCE,
): Estimate {
  return new PooledSample(samples).quantileInterval(probability, confidence);
}

/** The merged observations of several replications. Use it to read several percentiles with one merge. */
export class PooledSample {
  private readonly merged = new QuantileSketch();
  private readonly samples: readonly SketchData[];

  constructor(samples: readonly QuantileSketch[]) {
    for (const sample of samples) this.merged.merge(sample);
    this.samples = samples.map(serializeSketch);
  }

  quantile(probability: number): number {
    return this.merged.quantile(clamp(probability, 0, 1));
  }

  /** See the function `quantileInterval`. */
  quantileInterval(probability: number, confidence: number = CONFIDENCE): Estimate {
    if (!(probability > 0 && probability < 1))
      throw new RangeError(`quantileInterval: probability must be between 0 and 1, got ${probability}`);
    const { count } = this.merged;
    if (count === 0) return tooShortEstimate("observations", 0, 1);
    // The 1e-6 absorbs rounding, so that 1,000 values have 10 above the p99 instead of 9.99…98.
    const tail = Math.floor(count * Math.min(probability, 1 - probability) + 1e-6);
    if (tail < MIN_TAIL_OBSERVATIONS) return tooShortEstimate("tail-observations", tail, MIN_TAIL_OBSERVATIONS);
    const sizes = this.samples.map(({ total }) => total);
    const fraction = ratioInterval(this.countsUpTo(probability * count), sizes, confidence);
    if (fraction.kind !== "interval") return fraction;
    const value = this.quantile(probability);
    const halfWidth = Math.max(
      this.quantile(probability + fraction.halfWidth) - value,
      value - this.quantile(probability - fraction.halfWidth),
    );
    return { ...fraction, value, halfWidth };
  }

  /** Counts each replication's observations among the lowest `rank` overall. Ties are shared in proportion. */
  private countsUpTo(rank: number): readonly number[] {
    const filled = this.samples.filter(({ counts }) => counts.length > 0);
    const counts = this.samples.map(() => 0);
    let inBucket = this.samples.map(({ below }) => below);
    let remaining = rank;
    for (let bucket = minOf(filled, ({ firstBucket }) => firstBucket); ; bucket++) {
      const total = sum(inBucket);
      const share = total > remaining ? remaining / total : 1;
      inBucket.forEach((count, index) => {
        counts[index] = (counts[index] ?? 0) + share * count;
      });
      if (total >= remaining) return counts;
      remaining -= total;
      inBucket = this.samples.map((sample) => sample.counts[bucket - sample.firstBucket] ?? 0);
    }
  }
}

function symmetricInterval(value: number, observations: readonly number[], confidence: number): Estimate {
  const replications = observations.length;
  const squares = sumBy(observations, (observation) => (observation - value) * (observation - value));
  const standardError = Math.sqrt(squares / (replications - 1) / replications);
  return {
    kind: "interval",
    value,
    halfWidth: studentTFactor(confidence, replications - 1) * standardError,
    replications,
  };
}

function tooShortEstimate(
  reason: "replications" | "observations" | "tail-observations",
  has: number,
  needs: number,
): Extract<Estimate, { kind: "too-short" }> {
  return { kind: "too-short", reason, has, needs };
}
