import { withExplicitRates } from "#src/analysis/compile/journey-rates.ts";
import type { MetricReference } from "#src/analysis/metrics/definitions/explain-metric.ts";
import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import type { Variant } from "#src/analysis/what-if/variant.ts";
import { quantile } from "#src/core/engine/latency/quantile.ts";
import { finiteOrNull } from "#src/core/util/numbers.ts";
import { availabilityOf, resultOf } from "./measures.ts";
import { seededSamples, solveWith, valueIn, valuesOf } from "./samples.ts";
import { sampleQuantile } from "./sampling.ts";
import { rangedInputs, type UncertainInput } from "./uncertain-inputs.ts";

interface Interval {
  readonly figure: TrackedMetric["figure"];
  /** The central value, and the 5th and 95th percentiles over the samples. Null means unbounded. */
  readonly likely: number | null;
  readonly low: number | null;
  readonly high: number | null;
}

/** The `intervals` field of `analyze --json`. Unlike likely ranges, it varies only the ranges that the design sets. */
export interface IntervalReport {
  readonly figures: readonly Interval[];
}

const maxInputs = 300;

/** Solves every sample. Returns null if the design sets no ranges. */
export function intervalReport(solved: SolvedState, count = 200): IntervalReport | null {
  const inputs = rangedInputs(solved).slice(0, maxInputs);
  if (inputs.length === 0) return null;
  const state = { ...solved, design: withExplicitRates(solved.design) };
  const metrics = trackedMetrics(state);
  // Only the values are kept, because hundreds of solved designs wouldn't fit in memory.
  function measure(varied: readonly UncertainInput[], valueFor: (input: UncertainInput) => number): number[] | null {
    const variant = solveWith(state, varied, valueFor);
    return variant && metrics.map(({ read }) => read(variant));
  }
  const central = measure([], ({ value }) => value);
  const samples = seededSamples(count);
  const results = valuesOf((sample) => sample, count)
    .map((sample) => measure(inputs, (input) => valueIn(samples, input, sample)))
    .filter((result) => result !== null);
  if (results.length === 0) return { figures: [] };
  const figures = metrics.map(({ figure }, index): Interval => {
    const values = results.map((result) => result[index] ?? Number.NaN);
    return {
      figure,
      likely: finiteOrNull(central?.[index] ?? null),
      low: finiteOrNull(sampleQuantile(values, 0.05)),
      high: finiteOrNull(sampleQuantile(values, 0.95)),
    };
  });
  return { figures };
}

interface TrackedMetric {
  readonly figure: Extract<MetricReference, { readonly of: "design" | "journey" | "node" }>;
  /** Infinity means unbounded. */
  read(variant: Variant): number;
}

/** Lists the saturation point, each journey's metrics, and the utilization of each component that has traffic. */
function trackedMetrics({ analysis: { compiled, loadIndependent } }: SolvedState): readonly TrackedMetric[] {
  const visited = new Set(loadIndependent.nodesOfJourney.flat());
  return [
    { figure: { of: "design", figure: "maxLoad" }, read: ({ analysis }) => analysis.breaksFirst[0]?.load ?? Infinity },
    ...compiled.model.journeyIds.flatMap((id) =>
      (["p99", "mean", "completedPerSecond", "availability"] as const).map(
        (name): TrackedMetric => ({
          figure: { of: "journey", id, figure: name },
          read(variant) {
            if (name === "availability") return availabilityOf(variant, id);
            const { distribution, completedPerSecond } = resultOf(variant, id);
            if (name === "completedPerSecond") return completedPerSecond;
            return distribution === null
              ? Infinity
              : name === "mean"
                ? distribution.meanMs
                : quantile(distribution, 0.99);
          },
        }),
      ),
    ),
    ...compiled.model.nodeIds.flatMap((id, index): readonly TrackedMetric[] =>
      visited.has(index) && compiled.stationOfNode[index] !== null
        ? [
            {
              figure: { of: "node", id, figure: "utilization" },
              read: ({ loads }) => loads()[index]?.demandUtilization ?? 0,
            },
          ]
        : [],
    ),
  ];
}
