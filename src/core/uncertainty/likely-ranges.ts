import { reportAt } from "#src/core/compile/analyze.ts";
import { sortWorstFirst } from "#src/core/metrics/format-verdict.ts";
import { maxThroughputOf, peakRateOf } from "#src/core/metrics/headline-metrics.ts";
import { selectedOrWorstJourney } from "#src/core/metrics/worst-journey.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import type { JourneyRanges, LikelyRange, LikelyRanges } from "#src/core/results/likely-ranges.ts";
import { unique } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { WorkBudget } from "#src/core/util/work-budget.ts";
import type { SolvedState } from "#src/core/what-if/affected-subgraph.ts";
import type { EstimatorModel } from "./estimator.ts";
import { journeyRanges } from "./journey-ranges.ts";
import { measureEffects, planProbes } from "./measure-effects.ts";
import { costMeasure, failureMeasure, latencyMeasure, rateMeasure, throughputMeasure } from "./measures.ts";
import { omittedRanges, tooLarge } from "./omitted-ranges.ts";
import { inputsAffecting, rankInputs, type WeightedMeasure } from "./rank-inputs.ts";
import { resourceLimitsOf } from "./resource-limits.ts";
import { type Samples, seededSamples } from "./samples.ts";
import { around, including, solveRange } from "./solve-range.ts";
import { type UncertainInput, uncertainInputs } from "./uncertain-inputs.ts";

export interface LikelyOptions {
  /** The refined report, if it differs from the state's. Ranges are scaled to its values. */
  readonly shown?: AnalysisReport;
  /** IDs of journeys to cover, besides the worst ones and those with SLOs. */
  readonly journeys?: readonly string[];
  /** Adds a load curve's band for `journeys` and the worst ones. */
  readonly withBands?: boolean;
}

const sampleCount = 1000;

/** The work budget: the total size of the probes, and about five seconds of the solver's steps. */
const [maxProbedNodes, maxSteps] = [4000, 4e8];
const maxSloJourneys = 8;

/** Computes the likely range of each key metric at the report's load. Yields after each solved sample. */
export function* likelyRanges(
  state: SolvedState,
  options: LikelyOptions = {},
): Generator<undefined, LikelyRanges, undefined> {
  const omitted = omittedRanges(state.design, state.report);
  if (omitted !== null) return omitted;
  const [budget, steps] = [new WorkBudget(maxSteps), computeRanges(state, options)];
  for (;;) {
    const step = budget.run(() => steps.next());
    if (step === undefined) return tooLarge;
    if (step.done === true) return step.value;
    yield;
  }
}

function* computeRanges(
  state: SolvedState,
  { shown = state.report, journeys: requested = [], withBands = false }: LikelyOptions,
): Generator<undefined, LikelyRanges, undefined> {
  const { report, design } = state;
  const inputs = uncertainInputs(state);
  if (planProbes(inputs).length * design.nodes.size > maxProbedNodes) return tooLarge;
  const worst = (["latency", "availability"] as const).map((metric) => selectedOrWorstJourney(shown, null, metric)?.id);
  const withSlos = unique(
    sortWorstFirst(shown.verdict.slos).flatMap((slo) => (slo.type === "budget" ? [] : slo.journey)),
  );
  const cost = costMeasure(state);
  const samples = seededSamples(sampleCount);
  const analytic = yield* modelOf(state, inputs, [...worst, ...withSlos, ...requested]);
  const model = { ...analytic, solverError: solverErrorsOf(shown) };
  // Max throughput doesn't depend on the load, so neither may its range.
  const peak = report.load === 1 ? null : reportAt(state.analysis, 1, { pathsOf: [], isTrial: true });
  const atPeak = peak === null ? analytic : yield* modelOf({ ...state, report: peak }, inputs, withSlos);
  const maxPerSecond = yield* throughputRange(atPeak, samples, shown);
  const costs = yield* solveRange(
    model,
    samples,
    cost,
    inputsAffecting(model, cost, () => 0.05),
  );
  const monthlyCost = around(costs.range, cost);
  const journeys: JourneyRanges[] = [];
  for (const journey of activeJourneys(report, [...worst, ...withSlos.slice(0, maxSloJourneys), ...requested])) {
    const withBand = withBands && [...worst, ...requested].includes(journey.id);
    journeys.push(
      yield* journeyRanges(model, samples, journey, itemById(shown.journeys, journey.id) ?? journey, withBand),
    );
  }

  const [slowest, leastAvailable] = worst.map((id) => itemById(report.journeys, id ?? ""));
  const { p99Ms = null, overloadChance = 0 } = itemById(journeys, slowest?.id ?? "") ?? {};
  const availability = itemById(journeys, leastAvailable?.id ?? "")?.availability ?? null;
  const isAmple = (maxPerSecond?.[0] ?? 0) > 10 * report.load * peakRateOf(report);
  // Failure rates take years to measure, so they rank low although their ranges are wide.
  const weighted: readonly (WeightedMeasure | null | undefined)[] = [
    maxPerSecond && { metric: "maxPerSecond", measure: throughputMeasure(state), weight: isAmple ? 0.1 : 1 },
    p99Ms && slowest && { metric: "p99Ms", measure: latencyMeasure(state, slowest), weight: 0.25 },
    monthlyCost && { metric: "monthlyCost", measure: cost, weight: 0.5 },
    availability && leastAvailable && { metric: "availability", measure: failureMeasure(leastAvailable), weight: 0.01 },
  ];
  const ranked = rankInputs(
    model,
    samples,
    weighted.flatMap((each) => each ?? []),
  );
  return { maxPerSecond, p99Ms, availability, monthlyCost, overloadChance, journeys, inputs: ranked };
}

type JourneyIds = readonly (string | undefined)[];

function activeJourneys({ journeys }: AnalysisReport, ids: JourneyIds): readonly JourneyReport[] {
  return unique(ids)
    .flatMap((id) => itemById(journeys, id ?? "") ?? [])
    .filter(({ offeredPerSecond }) => offeredPerSecond > 0);
}

function* modelOf(
  state: SolvedState,
  inputs: readonly UncertainInput[],
  ids: JourneyIds,
): Generator<undefined, EstimatorModel, undefined> {
  const model = { state, inputs, limits: resourceLimitsOf(state), solverError: solverErrorsOf(state.report) };
  const journeys = activeJourneys(state.report, ids);
  const measures = [
    rateMeasure(state),
    costMeasure(state),
    ...journeys.flatMap((each) => [latencyMeasure(state, each), failureMeasure(each)]),
  ];
  return { ...model, effects: yield* measureEffects(model, planProbes(inputs), measures) };
}

function* throughputRange(
  model: EstimatorModel,
  samples: Samples,
  shown: AnalysisReport,
): Generator<undefined, LikelyRange | null, undefined> {
  const [measure, value] = [throughputMeasure(model.state), maxThroughputOf(shown)];
  if (!value) return null;
  const { loadLimit, retrySafeUpToLoad } = model.state.report;
  const solved = throughputMeasure(model.state, loadLimit?.cause !== "saturation" || retrySafeUpToLoad !== null);
  // Any component can be the bottleneck of a sample, even if it has no effect near the central values.
  const inputs = inputsAffecting(model, solved, ({ setting }) => (setting === "variability" ? 0.01 : -1));
  const { range } = yield* solveRange(model, samples, solved, inputs, measure);
  // The report's load limit is just below saturation.
  return including(around(range, measure, value), throughputMeasure({ ...model.state, report: shown }).central);
}

/** The assumed error where no formula comes close, and no simulation has replaced it. */
const estimateErrorPercent = 25;

/** A normal error's standard deviation is 1.25 times its mean size, and 1/1.96 of its 95% confidence interval. */
function solverErrorsOf({ journeys }: AnalysisReport): EstimatorModel["solverError"] {
  return (id) => {
    const { halfWidth95Percent, typicalErrorPercent, reason } = itemById(journeys, id)?.exactness ?? {};
    const typical = Math.max(typicalErrorPercent ?? 0, reason === undefined ? 0 : estimateErrorPercent);
    const percent = halfWidth95Percent === undefined ? 1.25 * typical : halfWidth95Percent / 1.96;
    return Math.log1p(percent / 100);
  };
}
