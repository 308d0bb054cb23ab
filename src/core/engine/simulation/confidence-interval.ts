import { naturalExponential } from "./kernel/natural-exponential.ts";
import { naturalLogarithm } from "./kernel/natural-logarithm.ts";
import { QuantileSketch } from "./kernel/quantile-sketch.ts";
import { studentTFactor } from "./student-t.ts";

/** A simulated metric with its confidence interval, or the reason that no estimate is available. */
export type Estimate =
  /** The true value is within `value` ± `halfWidth` at the requested confidence level. */
  | { readonly kind: "interval"; readonly value: number; readonly halfWidth: number; readonly replications: number }
  | {
      readonly kind: "too-short";
      readonly reason: "replications" | "observations" | "tail-observations";
      /**
       * The number of replications or observations available (in the smallest replication), and the number required.
       */
      readonly has: number;
      readonly needs: number;
    };

const CONFIDENCE = 0.95;
const MIN_REPLICATIONS = 2;

/**
 * The number of samples beyond a percentile that each run needs to estimate it. With few samples n, confidence
 * intervals are too narrow, because the bias (order 1/n) is large relative to the standard error (order 1/√n).
 *
 * This minimum ignores correlation between samples. For the p99 of a single-server queue (M/M/1) with 10 runs of 12,000
 * requests, 37 of 40 intervals contained the true value at 50% load, and 34 at 90% load.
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
  const mean = observations.reduce((sum, observation) => sum + observation, 0) / observations.length;
  return symmetricInterval(mean, observations, confidence);
}

/**
 * Computes the confidence interval of a percentile from independent replications by sectioning (S. Asmussen and P. W.
 * Glynn, Stochastic Simulation, 2007, section III.5a). The center is the pooled quantile, which is less biased than the
 * per-replication quantiles, and the width comes from their spread around it. The interval excludes the relative error
 * of the sketches.
 * @param samples One sketch per replication.
 * @param probability The percentile, strictly between 0 and 1. Other values throw a RangeError.
 */
export function quantileInterval(
  samples: readonly QuantileSketch[],
  probability: number,
  confidence: number = CONFIDENCE,
): Estimate {
  if (!(probability > 0 && probability < 1))
    throw new RangeError(`quantileInterval: probability must be between 0 and 1, got ${probability}`);
  if (samples.length < MIN_REPLICATIONS) return tooShortEstimate("replications", samples.length, MIN_REPLICATIONS);
  const shortfall = findQuantileShortfall(samples, probability);
  if (shortfall !== null) return shortfall;
  const pooled = new QuantileSketch();
  for (const sample of samples) pooled.merge(sample);
  return logScaleInterval(
    pooled.quantile(probability),
    samples.map((sample) => sample.quantile(probability)),
    confidence,
  );
}

/**
 * Computes a percentile's confidence interval on a log scale and uses its wider side as the half-width. Percentiles of
 * small samples are right-skewed, so an interval that misses is almost always too low. For the p99 of a three-server
 * queue (M/M/3) at 80% load (10 runs of 11,000 requests), 93% of 800 intervals contained the true value, versus 92% on
 * a linear scale.
 */
function logScaleInterval(value: number, observations: readonly number[], confidence: number): Estimate {
  if (!(value > 0 && observations.every((observation) => observation > 0)))
    return symmetricInterval(value, observations, confidence);
  const replications = observations.length;
  const squares = observations.reduce((sum, observation) => {
    const deviation = naturalLogarithm(observation / value);
    return sum + deviation * deviation;
  }, 0);
  const standardError = Math.sqrt(squares / (replications - 1) / replications);
  const growth = naturalExponential(studentTFactor(confidence, replications - 1) * standardError);
  return { kind: "interval", value, halfWidth: value * (growth - 1), replications };
}

/** Returns the shortfall if the samples are too small to estimate the percentile, or null if they are large enough. */
export function findQuantileShortfall(
  samples: readonly QuantileSketch[],
  probability: number,
): Extract<Estimate, { kind: "too-short" }> | null {
  const minCount = Math.min(...samples.map(({ count }) => count));
  if (minCount === 0) return tooShortEstimate("observations", 0, 1);
  // The 1e-6 absorbs rounding, so that 1,000 values have 10 above the p99 instead of 9.99…98.
  const tail = Math.floor(minCount * Math.min(probability, 1 - probability) + 1e-6);
  if (tail < MIN_TAIL_OBSERVATIONS) return tooShortEstimate("tail-observations", tail, MIN_TAIL_OBSERVATIONS);
  return null;
}

function symmetricInterval(value: number, observations: readonly number[], confidence: number): Estimate {
  const replications = observations.length;
  const squares = observations.reduce((sum, observation) => sum + (observation - value) * (observation - value), 0);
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
