import { withExplicitRates } from "#src/analysis/compile/journey-rates.ts";
import type { MetricReference } from "#src/analysis/metrics/definitions/explain-metric.ts";
import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import type { Variant } from "#src/analysis/what-if/variant.ts";
import { quantile } from "#src/core/engine/latency/quantile.ts";
import type { InputReference } from "#src/core/results/likely-ranges.ts";
import { finiteOrNull } from "#src/core/util/numbers.ts";
import { availabilityOf, resultOf } from "./measures.ts";
import { seededSamples, solveWith, valueIn, valuesOf } from "./samples.ts";
import { rankCorrelation, sampleQuantile } from "./sampling.ts";
import { rangedInputs, type UncertainInput } from "./uncertain-inputs.ts";

/** The effect of one input on one metric. Null means unbounded or undefined. */
interface Influence {
  /** An index into `assumptions`. */
  readonly assumption: number;
  readonly elasticity: number | null;
  readonly atLow: number | null;
  readonly atHigh: number | null;
  readonly rankCorrelation: number | null;
}

/** The `intervals` field of `analyze --json`. Unlike likely ranges, it varies only the ranges that the design sets. */
export interface IntervalReport {
  readonly load: number;
  readonly samples: number;
  /** Always 1. Each input's samples have a fixed seed. */
  readonly seed: number;
  /** Samples whose settings conflict. */
  readonly unusableSamples: number;
  readonly assumptions: readonly (InputReference & Readonly<Record<"low" | "likely" | "high", number>>)[];
  /** `low` and `high` are the 5th and 95th percentiles over the samples. Null means unbounded. */
  readonly figures: readonly {
    readonly figure: MetricReference;
    readonly likely: number | null;
    readonly low: number | null;
    readonly high: number | null;
    readonly unboundedShare: number;
    readonly influences: readonly Influence[];
  }[];
  /** The fraction of samples in which each component is the bottleneck, in descending order. */
  readonly breaksFirst: readonly { readonly node: string; readonly share: number }[];
}

const maxInputs = 300;
/** The change in an input's logarithm for estimating a slope. The error is its square. */
const elasticityStep = 1e-4;
/** Smaller relative changes are rounding errors. */
const noise = 1e-9;

/** Solves every sample, and each input alone. Returns null if the design sets no ranges. */
export function intervalReport(solved: SolvedState, count = 200): IntervalReport | null {
  const inputs = rangedInputs(solved).slice(0, maxInputs);
  if (inputs.length === 0) return null;
  const state = { ...solved, design: withExplicitRates(solved.design) };
  const metrics = trackedMetrics(state);
  // Only the values are kept, because hundreds of solved designs wouldn't fit in memory.
  function measure(varied: readonly UncertainInput[], valueFor: (input: UncertainInput) => number) {
    const variant = solveWith(state, varied, valueFor);
    return (
      variant && { values: metrics.map(({ read }) => read(variant)), bottleneck: variant.analysis.breaksFirst[0]?.node }
    );
  }
  const base = measure([], ({ value }) => value);
  const samples = seededSamples(count);
  const results = valuesOf((sample) => sample, count).flatMap((sample) => {
    const result = measure(inputs, (input) => valueIn(samples, input, sample));
    return result === null ? [] : { ...result, sample };
  });
  const alone = inputs.map((input) => {
    const at = (value: number) => (value === input.value ? base : measure([input], () => value));
    const [below, above] = neighborsOf(input);
    return {
      step: Math.log(above / below),
      outcomes: [at(below), at(above), ...input.range.map((end) => at(end) ?? base)],
      drawn: results.map(({ sample }) => valueIn(samples, input, sample)),
    };
  });
  const summaries = (results.length === 0 ? [] : metrics).map(({ figure }, index) => {
    const metricIn = (result: typeof base): number => result?.values[index] ?? Number.NaN;
    const [values, likely] = [results.map(metricIn), finiteOrNull(metricIn(base))];
    const influences = alone.map(({ step, outcomes, drawn }, assumption): Influence => {
      const [below, above, atLow = null, atHigh = null] = outcomes.map(metricIn);
      return {
        assumption,
        elasticity: finiteOrNull(Math.log(Number(above) / Number(below)) / step),
        atLow: finiteOrNull(atLow),
        atHigh: finiteOrNull(atHigh),
        rankCorrelation: rankCorrelation(drawn, values),
      };
    });
    return {
      figure,
      likely,
      low: finiteOrNull(sampleQuantile(values, 0.05)),
      high: finiteOrNull(sampleQuantile(values, 0.95)),
      unboundedShare: values.filter((value) => value === Number.POSITIVE_INFINITY).length / values.length,
      influences: influences
        .filter((each) => swingOf(each) > noise * Number(likely) || steepnessOf(each) > noise)
        .sort((a, b) => swingOf(b) - swingOf(a) || steepnessOf(b) - steepnessOf(a)),
    };
  });
  return {
    load: state.report.load,
    samples: count,
    seed: 1,
    unusableSamples: count - results.length,
    assumptions: inputs.map(({ of, id, setting, value: likely, range: [low, high] }) => ({
      of,
      id,
      setting,
      low,
      likely,
      high,
    })),
    figures: summaries,
    breaksFirst: [...Map.groupBy(results, ({ bottleneck }) => bottleneck)]
      .flatMap(([node, { length }]) => (node === undefined ? [] : { node, share: length / results.length }))
      .sort((a, b) => b.share - a.share || (a.node < b.node ? -1 : 1)),
  };
}

const swingOf = ({ atLow, atHigh }: Influence): number =>
  Math.abs((atHigh ?? Number.MAX_VALUE) - (atLow ?? Number.MAX_VALUE));

const steepnessOf = ({ elasticity }: Influence): number => Math.abs(Number(elasticity));

/** Returns the values just below and above an input's. One that's out of bounds stays at the input's value. */
function neighborsOf({
  value,
  field: { input, minimum = 0, maximum = Number.MAX_VALUE },
}: UncertainInput): [number, number] {
  const toward = (sign: number): number => {
    const next = input === "integer" ? value + sign : value * Math.exp(sign * elasticityStep);
    return next > 0 && next >= minimum && next <= maximum ? next : value;
  };
  return [toward(-1), toward(1)];
}

interface TrackedMetric {
  readonly figure: MetricReference;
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
