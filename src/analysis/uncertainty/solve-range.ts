import type { Variant } from "#src/analysis/what-if/variant.ts";
import type { LikelyRange } from "#src/core/results/likely-ranges.ts";
import { ascending } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { Estimator, type EstimatorModel } from "./estimator.ts";
import type { Measure } from "./measures.ts";
import { one, type Samples, solveWith, valueIn, valuesOf } from "./samples.ts";
import { sampleQuantile } from "./sampling.ts";
import type { UncertainInput } from "./uncertain-inputs.ts";

interface SolvedSample {
  readonly sample: number;
  readonly variant: Variant;
}

export interface SolvedRange {
  readonly range: LikelyRange | null;
  /** The fraction of samples with an infinite value. */
  readonly unbounded: number;
  /** The multiples that turn an estimate into a solved value, at each end. */
  readonly corrections: LikelyRange;
  /** The samples that were solved at each end. */
  readonly solved: readonly [low: readonly SolvedSample[], high: readonly SolvedSample[]];
}

/** Percentiles of fewer samples are too noisy. */
const minSamples = 50;

/** Returns the corrected 10th and 90th percentiles of the estimates. */
export function rangeOfEstimates(estimates: readonly number[], [low, high]: LikelyRange): LikelyRange | null {
  if (estimates.length < minSamples) return null;
  const ends = [low * sampleQuantile(estimates, 0.1), high * sampleQuantile(estimates, 0.9)];
  return [Math.min(...ends), Math.max(...ends)];
}

/** Ranks of the samples to solve, relative to the one at the percentile. */
const offsets = [0, -1, 1, -2, 2];
/** A correction is accepted once another is this close to it. That of the central value counts. */
const agreement = { small: 0.005, large: 0.1 };
/** Up to this size, solving a sample takes only milliseconds. */
const smallDesignNodes = 4;

/**
 * Sorts the samples by their estimates, and solves those at the 10th and 90th percentiles. Where the estimate is off,
 * it also solves their neighbors, and uses the median correction.
 * @param inputs the ones to vary in solved samples
 * @param reported a similar measure that takes the corrections of the solved one
 */
export function solveRange(
  model: EstimatorModel,
  samples: Samples,
  measure: Measure,
  inputs: readonly UncertainInput[],
  reported = measure,
): SolvedRange {
  const estimates = valuesOf(reported.estimate(new Estimator(model, samples)), samples.count);
  // A variant has no price level or solver error, so compare it with an estimate that has only the same changes.
  const values: Samples["values"] = (input) => (inputs.includes(input) ? samples.values(input) : null);
  const count = inputs.length === 0 ? 0 : samples.count;
  const estimator = new Estimator(model, { count, values, multiples: () => one });
  const comparable = measure.estimate(estimator);
  const sizingLoad = measure.sizingLoad?.(estimator);
  const sorted = valuesOf(comparable, count)
    .flatMap((value, index) => (Number.isFinite(value) ? { value, sample: index + 1 } : []))
    .sort(ascending(({ value }) => value));
  const isUsable = (correction: number): boolean => correction > 0 && Number.isFinite(correction);
  const tolerance = agreement[model.state.design.nodes.size > smallDesignNodes ? "large" : "small"];
  const central = measure.central / comparable(0);

  function correctionAt(probability: number, variants: SolvedSample[]): number {
    const found: number[] = [];
    for (const offset of sorted.length < minSamples ? [] : offsets) {
      const { sample } = required(sorted[Math.round(probability * (sorted.length - 1)) + offset], "sample");
      const valueFor = (input: UncertainInput): number => valueIn(samples, input, sample);
      const variant = solveWith(model.state, inputs, valueFor, estimator.counts(sample, sizingLoad?.(sample)));
      const correction = variant === null ? Number.NaN : measure.solve(variant) / comparable(sample);
      if (variant === null || !isUsable(correction)) continue;
      variants.push({ sample, variant });
      const isConfirmed = [central, ...found].some((other) => Math.abs(correction / other - 1) < tolerance);
      found.push(correction);
      if (isConfirmed) break;
    }
    return found.length > 0 ? sampleQuantile(found, 0.5) : central;
  }

  const solved: [SolvedSample[], SolvedSample[]] = [[], []];
  const corrections = [correctionAt(0.1, solved[0]), correctionAt(0.9, solved[1])] as const;
  return {
    range: corrections.every(isUsable) ? rangeOfEstimates(estimates.filter(Number.isFinite), corrections) : null,
    unbounded: estimates.filter((value) => value === Number.POSITIVE_INFINITY).length / samples.count,
    corrections,
    solved,
  };
}

/** Scales a range from the analytic value to the one that the user sees, and widens it to include that value. */
export function around(range: LikelyRange | null, { central }: Measure, shown = central): LikelyRange | null {
  if (shown === 0) return [0, 0];
  const scale = Number.isFinite(shown + central) && central > 0 ? shown / central : 1;
  return including(range && [range[0] * scale, range[1] * scale], shown);
}

export function including(range: LikelyRange | null, value: number): LikelyRange | null {
  return range === null || !Number.isFinite(value) ? range : [Math.min(range[0], value), Math.max(range[1], value)];
}
