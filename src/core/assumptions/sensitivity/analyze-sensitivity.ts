import { withAutoSizes } from "#src/core/compile/auto-size.ts";
import { withExplicitRates } from "#src/core/compile/journey-rates.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type { Design, Problem, ScenarioEffect } from "#src/core/design/document.ts";
import { addTo, runToEnd } from "#src/core/util/collections.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import type { Progress } from "#src/core/util/work-budget.ts";
import { evaluateVariant, variantOrProblems } from "#src/core/what-if/variant.ts";
import { elasticityFrom, elasticityPoints } from "../statistics/elasticity.ts";
import { rankCorrelation } from "../statistics/rank-correlation.ts";
import { latinHypercube, sampleQuantile, triangularQuantile } from "../statistics/sampling.ts";
import { applyVariations, type Variation } from "./apply-variations.ts";
import { assumedFactors, hasRanges, rangedFactors } from "./factors.ts";
import { computeHeadlineMetrics, type Measurement, selectHeadlineMetrics } from "./headline-metrics.ts";
import type { Influence, MetricInterval, MetricSensitivity, SensitivityResult } from "./sensitivity-result.ts";

export interface SensitivityOptions {
  /** Multiple of the peak load. Default 1. */
  readonly load?: number;
  /** Number of samples to draw if the design has input ranges. Default 200. */
  readonly samples?: number;
  readonly seed?: number;
  readonly whatIfEffects?: readonly ScenarioEffect[];
}

const defaultSamples = 200;
const defaultSeed = 1;
/** Max number of inputs to vary. */
const maxFactors = 300;

type SensitivityOutcome = Result<SensitivityResult, readonly Problem[]>;

/**
 * Computes how the metrics change with the inputs (factors). Sampling the input ranges (Latin hypercube) gives an
 * interval for each metric. To rank the inputs, each is varied alone: slightly in both directions, and to its bounds.
 *
 * Yields after each analysis so that the caller can cancel.
 */
export function* analyzeSensitivity(
  design: Design,
  catalog: Catalog,
  options: SensitivityOptions = {},
): Generator<Progress, SensitivityOutcome, undefined> {
  const { load = 1, samples = defaultSamples, seed = defaultSeed, whatIfEffects = [] } = options;
  // Pin auto-sized instance counts, because resizing would absorb each variation and hide its effect.
  const baseline = { design: withExplicitRates(withAutoSizes(design, catalog)), catalog, whatIfEffects };
  const likely = variantOrProblems(baseline, {}, load);
  if (!likely.ok) return fail(likely.problem);
  const hasInputRanges = hasRanges(design);
  const allFactors = hasInputRanges ? rangedFactors(likely.value.analysis) : assumedFactors(likely.value.analysis);
  const factors = allFactors.slice(0, maxFactors);
  const samplePoints = hasInputRanges ? latinHypercube(samples, factors.length, seed) : [];
  const total = 1 + 4 * factors.length + samplePoints.length;
  let done = 0;

  const headline = selectHeadlineMetrics(likely.value.analysis);
  const base = computeHeadlineMetrics(likely.value, headline);
  const measureVariations = (variations: readonly Variation[]): Measurement | null => {
    const variant = evaluateVariant(baseline, { design: applyVariations(baseline.design, variations, catalog) }, load);
    return variant && computeHeadlineMetrics(variant, headline);
  };
  yield { done: ++done, total };

  const oneAtATime: (readonly (Measurement | null)[])[] = [];
  const points = factors.map((factor) => elasticityPoints(factor.likely, factor));
  for (const [index, factor] of factors.entries()) {
    const { below, above } = points[index] ?? { below: factor.likely, above: factor.likely };
    const measurements: (Measurement | null)[] = [];
    for (const value of [below, above]) {
      measurements.push(value === factor.likely ? base : measureVariations([{ factor, value }]));
      yield { done: ++done, total };
    }
    for (const value of [factor.low, factor.high]) {
      // If the low or high value conflicts with other settings, use the baseline result.
      measurements.push(value === factor.likely ? base : (measureVariations([{ factor, value }]) ?? base));
      yield { done: ++done, total };
    }
    oneAtATime.push(measurements);
  }

  const sampled: { readonly point: readonly number[]; readonly measurement: Measurement }[] = [];
  for (const probabilities of samplePoints) {
    const point = factors.map(({ low, likely: mode, high }, index) =>
      triangularQuantile(low, mode, high, probabilities[index] ?? 0.5),
    );
    const measurement = measureVariations(
      factors.map((factor, index) => ({ factor, value: point[index] ?? factor.likely })),
    );
    if (measurement !== null) sampled.push({ point, measurement });
    yield { done: ++done, total };
  }

  const result: readonly MetricSensitivity[] = headline.metrics.map((metric, metricIndex) => {
    const valueIn = (measurement: Measurement | null | undefined): number =>
      measurement?.values[metricIndex] ?? Number.NaN;
    const values = sampled.map(({ measurement }) => valueIn(measurement));
    const influences = factors.map((_, index): Influence => {
      const [below, above, atLow, atHigh] = (oneAtATime[index] ?? []).map(valueIn);
      const pair = points[index];
      return {
        factor: index,
        elasticity: pair === undefined ? null : elasticityFrom(pair, below ?? Number.NaN, above ?? Number.NaN),
        atLow: finiteOrNull(atLow),
        atHigh: finiteOrNull(atHigh),
        rankCorrelation:
          values.length < 2
            ? null
            : rankCorrelation(
                sampled.map(({ point }) => point[index] ?? Number.NaN),
                values,
              ),
      };
    });
    return {
      figure: metric,
      likely: finiteOrNull(valueIn(base)),
      interval: values.length === 0 ? null : intervalOf(values),
      influences: rankInfluences(influences, valueIn(base)),
    };
  });
  return succeed({
    load,
    samples: samplePoints.length,
    seed,
    unusableSamples: samplePoints.length - sampled.length,
    factors,
    skippedFactors: allFactors.length - factors.length,
    metrics: result,
    breaksFirst: bottleneckFrequencies(sampled.map(({ measurement }) => measurement.breaksFirst)),
  });
}

/** Runs `analyzeSensitivity` to completion, for callers that don't need to cancel. */
export function computeSensitivity(
  design: Design,
  catalog: Catalog,
  options: SensitivityOptions = {},
): SensitivityOutcome {
  return runToEnd(analyzeSensitivity(design, catalog, options));
}

function finiteOrNull(value: number | undefined): number | null {
  return value !== undefined && Number.isFinite(value) ? value : null;
}

function intervalOf(values: readonly number[]): MetricInterval {
  return {
    low: finiteOrNull(sampleQuantile(values, 0.05)),
    high: finiteOrNull(sampleQuantile(values, 0.95)),
    unboundedShare: values.filter((value) => value === Number.POSITIVE_INFINITY).length / values.length,
  };
}

/** Relative changes below this threshold are rounding errors. */
const noiseThreshold = 1e-9;

/**
 * Sorts inputs by how much the metric changes between their low and high values, unbounded changes first. Breaks ties
 * by the effect of a 1% change (elasticity). Drops inputs that have no effect.
 */
function rankInfluences(influences: readonly Influence[], likely: number): readonly Influence[] {
  const swing = ({ atLow, atHigh }: Influence): number =>
    Math.abs((atHigh ?? Number.POSITIVE_INFINITY) - (atLow ?? Number.POSITIVE_INFINITY));
  // If the metric is unbounded at both the low and the high value, count the change as zero.
  const width = (influence: Influence): number =>
    influence.atLow === null && influence.atHigh === null ? 0 : swing(influence);
  const steepness = ({ elasticity }: Influence): number => Math.abs(elasticity ?? 0);
  const scale = Number.isFinite(likely) ? Math.abs(likely) : 0;
  return influences
    .filter((influence) => width(influence) > noiseThreshold * scale || steepness(influence) > noiseThreshold)
    .sort((a, b) => compareWidths(width(b), width(a)) || steepness(b) - steepness(a) || a.factor - b.factor);
}

function compareWidths(a: number, b: number): number {
  return a === b ? 0 : a - b;
}

function bottleneckFrequencies(nodes: readonly (string | null)[]): SensitivityResult["breaksFirst"] {
  const counts = new Map<string, number>();
  for (const node of nodes) {
    if (node !== null) addTo(counts, node, 1);
  }
  return [...counts]
    .map(([node, count]) => ({ node, share: count / nodes.length }))
    .sort((a, b) => b.share - a.share || (a.node < b.node ? -1 : 1));
}
