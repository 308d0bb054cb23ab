import { curveLoads } from "#src/core/compile/analyze.ts";
import { isStalled } from "#src/core/compile/results/slo-verdict.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import type { JourneyRanges, LikelyRange } from "#src/core/results/likely-ranges.ts";
import { ascending, unique } from "#src/core/util/collections.ts";
import { clamp, finiteOrNull } from "#src/core/util/numbers.ts";
import { Estimator, type EstimatorModel, isJourneyOverloaded } from "./estimator.ts";
import { failureMeasure, latencyMeasure, latencyOf, type Measure, outageMeasure, resultOf } from "./measures.ts";
import { inputsAffecting } from "./rank-inputs.ts";
import { one, type Samples } from "./samples.ts";
import { sampleQuantile } from "./sampling.ts";
import { around, including, rangeOfEstimates, type SolvedRange, solveRange } from "./solve-range.ts";

/** `shown` is the journey as the user sees it, which a simulation may have refined. */
export function* journeyRanges(
  model: EstimatorModel,
  samples: Samples,
  journey: JourneyReport,
  shown: JourneyReport,
  withBand: boolean,
): Generator<undefined, JourneyRanges, undefined> {
  const { state } = model;
  const latency = latencyMeasure(state, journey);
  const isOverloaded = isStalled(journey) || isJourneyOverloaded(state, journey);
  const inputs = inputsAffecting(model, latency, ({ setting }) =>
    isOverloaded ? -1 : setting === "variability" ? 0.05 : 0,
  );
  const p99 = yield* solveRange(model, samples, latency, inputs);
  const targets: JourneyRanges["targets"][number][] = [];
  for (const { percentile } of journey.targets) {
    const measure = latencyMeasure(state, journey, percentile);
    const { range } = percentile === 99 ? p99 : yield* solveRange(model, samples, measure, inputs);
    targets.push({ percentile, actualMs: around(range, measure, latencyOf(shown, percentile)) });
  }
  const failures = isOverloaded ? null : yield* failureRange(model, samples, journey, p99);
  const outages = isOverloaded ? null : yield* fractionRange(model, samples, outageMeasure(journey));
  const complementOf = (range: LikelyRange | null, field: "availability" | "answeredRatio"): LikelyRange | null => {
    const complement = (failing: number): number => clamp(1 - failing + shown[field] - journey[field], 0, 1);
    return including(range && [complement(range[1]), complement(range[0])], shown[field]);
  };
  return {
    id: journey.id,
    p99Ms: around(p99.range, latency, latencyOf(shown, 99)),
    overloadChance: p99.unbounded,
    availability: complementOf(outages, "availability"),
    answeredRatio: complementOf(failures, "answeredRatio"),
    targets,
    ...(withBand && { band: p99.range === null ? [] : bandOf(model, samples, journey, p99) }),
  };
}

function* fractionRange(
  model: EstimatorModel,
  samples: Samples,
  measure: Measure,
): Generator<undefined, LikelyRange | null, undefined> {
  if (measure.central === 0) return [0, 0];
  const inputs = inputsAffecting(model, measure, () => 0.05);
  // Downtime is proportional to failure rates, so defaults alone need no solving.
  const isLinear = inputs.every(({ basis, scales }) => basis === "default" && !scales.includes("repairs"));
  return (yield* solveRange(model, samples, measure, isLinear ? [] : inputs)).range;
}

/** Covers both causes of failed requests: outages, and the timeouts and rejections of the slow samples. */
function* failureRange(
  model: EstimatorModel,
  samples: Samples,
  journey: JourneyReport,
  latency: SolvedRange,
): Generator<undefined, LikelyRange | null, undefined> {
  const measure = failureMeasure(journey);
  if (measure.central === 0) return [0, 0];
  let range = yield* fractionRange(model, samples, measure);
  for (const variants of latency.solved.filter(({ length }) => length > 0)) {
    const successes = variants.map(({ variant }) => resultOf(variant, journey.id)?.successFraction ?? 1);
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
  const { maxLoad, load: currentLoad } = model.state.report;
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
