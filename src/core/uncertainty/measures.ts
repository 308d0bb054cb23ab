import { successRatioOf } from "#src/core/compile/results/journey-latencies.ts";
import { quantile } from "#src/core/engine/latency/quantile.ts";
import type { JourneyResult } from "#src/core/engine/model/solution.ts";
import { BELOW_SATURATION } from "#src/core/engine/solve/limits/slo-load-limit.ts";
import { peakRateOf } from "#src/core/metrics/headline-metrics.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { sum } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import type { SolvedState } from "#src/core/what-if/affected-subgraph.ts";
import type { Variant } from "#src/core/what-if/variant.ts";
import { type Estimator, queueingNodes } from "./estimator.ts";
import type { Sampled } from "./samples.ts";

/** A positive metric, which can be estimated or solved. A value that isn't finite means that a sample has none. */
export interface Measure {
  /** Names its measured effects. */
  readonly term: string;
  readonly central: number;
  estimate(estimator: Estimator): Sampled;
  solve(variant: Variant): number;
  /** The load to size a sample's auto counts for, if it isn't the design's. */
  sizingLoad?(estimator: Estimator): Sampled;
}

export function rateMeasure({ analysis }: SolvedState): Measure {
  const solve = (variant: Pick<Variant, "analysis">): number => sum(variant.analysis.loadIndependent.ratePerSecond);
  return { term: "rate", central: solve({ analysis }), estimate: () => () => 1, solve };
}

/** Without `withSlos`, it measures the saturation point, which takes no search to solve. */
export function throughputMeasure(state: SolvedState, withSlos = true, limit = state.report.loadLimit): Measure {
  const limitOf = ({ analysis }: Variant): number | undefined =>
    withSlos ? analysis.loadLimit()?.load : (analysis.maxLoad() ?? 0) * BELOW_SATURATION;
  const [rate, peak] = [rateMeasure(state), peakRateOf(state.report)];
  return {
    term: "throughput",
    central: (limit?.load ?? Number.NaN) * peak,
    estimate: (estimator) => estimator.maxThroughput(withSlos),
    sizingLoad: (estimator) => estimator.maxLoad(withSlos),
    solve: (variant) => ((limitOf(variant) || Number.NaN) * peak * rate.solve(variant)) / rate.central,
  };
}

export function resultOf({ compiled, solution }: Variant, id: string): JourneyResult | undefined {
  return solution().journeys[compiled.model.journeyIds.indexOf(id)];
}

export function latencyOf({ latencyMs, targets }: JourneyReport, percentile: number): number {
  const ms = percentile === 99 ? latencyMs.p99 : targets.find((each) => each.percentile === percentile)?.actualMs;
  return ms ?? Number.POSITIVE_INFINITY;
}

export function latencyMeasure(state: SolvedState, journey: JourneyReport, percentile = 99): Measure {
  const { report } = state;
  // A new overload counts as one even if a queue limit or a timeout keeps the latency finite.
  const hops = journey.closed === null ? queueingNodes(state, journey) : [];
  const healthy = new Set(hops.filter((id) => (itemById(report.nodes, id)?.offeredUtilization ?? 1) < 1));
  return {
    term: `latency ${journey.id}`,
    central: latencyOf(journey, percentile),
    estimate(estimator) {
      const latency = estimator.latencyByLoad(journey, percentile);
      return (sample) => latency(sample)(report.load);
    },
    solve(variant) {
      const distribution = resultOf(variant, journey.id)?.distribution;
      const { model } = variant.compiled;
      const isOverloaded = variant
        .solution()
        .stations.some(
          ({ offeredUtilization }, index) =>
            offeredUtilization >= 1 && healthy.has(model.nodeIds[model.stations[index]?.node ?? -1] ?? ""),
        );
      return distribution && !isOverloaded ? quantile(distribution, percentile / 100) : Number.POSITIVE_INFINITY;
    },
  };
}

/** Measures 1 − `availability`, which counts only outages. */
export function outageMeasure({ id, availability, cutSets }: JourneyReport): Measure {
  const term = `outages ${id}`;
  return {
    term,
    central: 1 - availability,
    estimate: (estimator) => estimator.failures(term, { cutSets, availability, answeredRatio: availability }),
    solve: ({ analysis, compiled }) =>
      1 - Number(analysis.loadIndependent.journeyAvailability[compiled.model.journeyIds.indexOf(id)]),
  };
}

/** Measures 1 − `answeredRatio`. */
export function failureMeasure(journey: JourneyReport): Measure {
  return {
    term: `failures ${journey.id}`,
    central: 1 - journey.answeredRatio,
    estimate: (estimator) => estimator.failures(`failures ${journey.id}`, journey),
    solve(variant) {
      const [result, index] = [resultOf(variant, journey.id), variant.compiled.model.journeyIds.indexOf(journey.id)];
      if (!result?.distribution) return Number.POSITIVE_INFINITY;
      return 1 - successRatioOf(result, variant.analysis.loadIndependent.journeyAvailability[index] ?? 1);
    },
  };
}

export function costMeasure({ report }: SolvedState): Measure {
  return {
    term: "cost",
    central: report.cost.monthlyTotal ?? Number.NaN,
    estimate: (estimator) => estimator.cost(),
    solve: (variant) => variant.cost().monthlyTotal ?? Number.NaN,
  };
}
