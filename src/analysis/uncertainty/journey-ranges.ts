import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { curveLoads, saturationOf } from "#src/core/results/journey-saturation.ts";
import type { JourneyRanges, LikelyRange } from "#src/core/results/likely-ranges.ts";
import { ascending, unique } from "#src/core/util/collections.ts";
import { clamp, finiteOrNull } from "#src/core/util/numbers.ts";
import { Estimator, type EstimatorModel, isJourneyOverloaded } from "./estimator.ts";
import {
  failureMeasure,
  latencyMeasure,
  latencyOf,
  type Measure,
  resultOf,
  type SuccessMetric,
  successOf,
} from "./measures.ts";
import { inputsAffecting } from "./rank-inputs.ts";
import { one, type Samples } from "./samples.ts";
import { sampleQuantile } from "./sampling.ts";
import { around, including, rangeOfEstimates, type SolvedRange, solveRange } from "./solve-range.ts";

interface JourneyOptions {
  /** The journey as the user sees it, which a simulation may have refined. */
  readonly shown: JourneyReport;
  readonly withBand: boolean;
  readonly isForText: boolean;
}

export function journeyRanges(
  model: EstimatorModel,
  samples: Samples,
  journey: JourneyReport,
  { shown, withBand, isForText }: JourneyOptions,
): JourneyRanges {
  const { state } = model;
  const latency = latencyMeasure(state, journey);
  const isOverloaded = successOf(journey, "answeredRatio") === 0 || isJourneyOverloaded(state, journey);
  const inputs = inputsAffecting(model, latency, ({ setting }) =>
    isOverloaded ? -1 : setting === "variability" ? 0.05 : 0,
  );
  const p99 = solveRange(model, samples, latency, inputs);
  const targets = journey.targets.map(({ percentile }) => {
    const measure = latencyMeasure(state, journey, percentile);
    const { range } = percentile === 99 ? p99 : solveRange(model, samples, measure, inputs);
    return { percentile, actualMs: around(range, measure, latencyOf(shown, percentile)) };
  });
  const successRange = (metric: SuccessMetric, solved: SolvedRange["solved"]): LikelyRange | null => {
    const central = successOf(shown, metric);
    const range = failureRange(model, samples, journey, failureMeasure(journey, metric), solved);
    const complement = (failing: number): number => clamp(1 - failing + central - successOf(journey, metric), 0, 1);
    return including(range && [complement(range[1]), complement(range[0])], central);
  };
  const isUnused = isForText && journey.meetsAvailabilityTarget === null;
  return {
    id: journey.id,
    p99Ms: around(p99.range, latency, latencyOf(shown, 99)),
    overloadChance: p99.unbounded,
    availability: successRange("availability", [[], []]),
    answeredRatio: isOverloaded || isUnused ? null : successRange("answeredRatio", p99.solved),
    targets,
    ...(withBand && { band: p99.range === null ? [] : bandOf(model, samples, journey, p99) }),
  };
}

/** Covers both causes of failed requests: outages, and the timeouts and rejections of the samples in `solved`. */
function failureRange(
  model: EstimatorModel,
  samples: Samples,
  journey: JourneyReport,
  measure: Measure,
  solved: SolvedRange["solved"],
): LikelyRange | null {
  if (measure.central === 0) return [0, 0];
  const inputs = inputsAffecting(model, measure, () => 0.05);
  // Downtime is proportional to failure rates, so defaults alone need no solving.
  const isLinear = inputs.every(({ basis, scales }) => basis === "default" && !scales.includes("repairs"));
  let { range } = solveRange(model, samples, measure, isLinear ? [] : inputs);
  for (const variants of solved.filter(({ length }) => length > 0)) {
    const successes = variants.map(({ variant }) => resultOf(variant, journey.id).successFraction);
    range = including(range, 1 - journey.availability * sampleQuantile(successes, 0.5));
  }
  return range;
}

function bandOf(
  model: EstimatorModel,
  samples: Samples,
  journey: JourneyReport,
  { corrections, solved }: SolvedRange,
): NonNullable<JourneyRanges["band"]> {
  const currentLoad = model.state.report.load;
  const maxLoad = saturationOf(model.state.report, journey)?.load ?? null;
  const byLoad = new Estimator(model, samples).latencyByLoad(journey, 99);
  const curves = Array.from({ length: samples.count }, (_, index) => byLoad(index + 1));
  const loads = unique([...curveLoads(maxLoad), currentLoad]).sort(ascending((load) => load));
  // The estimate's error depends on queueing, so solve each end again at the lowest load, and interpolate.
  const comparable = new Estimator(model, { ...samples, multiples: () => one }).latencyByLoad(journey, 99);
  const [lowest = currentLoad] = loads;
  const measure = latencyMeasure(model.state, journey);
  const idle = solved.map(([first], end) => {
    if (first === undefined) return undefined;
    const errorAt = (load: number): number =>
      measure.solve(load === currentLoad ? first.variant : first.variant.at(load)) / comparable(first.sample)(load);
    // Only the change in one sample's error carries over, because the correction is a median over several.
    return (Number(corrections[end]) * errorAt(lowest)) / errorAt(currentLoad);
  });
  const correctionAt = (load: number, end: 0 | 1): number =>
    corrections[end] + Math.max(0, 1 - load / currentLoad) * (finiteOrNull(Number(idle[end]) - corrections[end]) ?? 0);
  return loads.flatMap((load) => {
    const finite = curves.map((at) => at(load)).filter(Number.isFinite);
    const range = rangeOfEstimates(finite, [correctionAt(load, 0), correctionAt(load, 1)]);
    // A closed band would fall as the load rises, because the slow samples overload first.
    const isOpen = finite.length < 0.9 * curves.length;
    return range === null ? [] : { load, p99Ms: [range[0], isOpen ? Number.POSITIVE_INFINITY : range[1]] as const };
  });
}
