import { catalog, kindDirectory } from "#library/catalog.ts";
import { type PreparedAnalysis, prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { planDesignRun, reportDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import type { ComparisonRow, SimulatedMetricName } from "#src/analysis/metrics/simulation/simulation-comparison.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { InteractiveRun } from "#src/core/engine/simulation/results/interactive-run.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { studentTFactor } from "#src/core/engine/simulation/student-t.ts";
import type { RandomDesign } from "../random-designs.ts";

export type SkipReason = "refused" | "nothing-happens" | "no-steady-state" | "too-slow" | "grows";

/** One metric of a design, as computed by the analytic model and by the simulator. */
export interface SolverMetric {
  readonly subject: string;
  readonly metric: SimulatedMetricName;
  readonly theory: number;
  readonly measured: number;
  /**
   * The simulation's margin of error, in the same unit as `differencePercent`. With 99.9% confidence, all of a design's
   * metrics are within their margins.
   */
  readonly intervalPercent: number;
  /** Difference between the solvers, in percent of the metric's scale (see `scaleOf`). */
  readonly differencePercent: number;
  /** Amount by which the difference exceeds the confidence interval. */
  readonly beyondPercent: number;
  /**
   * Typical error that the analytic model reports, or 0 if it's exact. For a rate, it includes the errors of the
   * design's other components.
   */
  readonly typicalPercent: number;
  readonly model: string;
  /**
   * True if the solvers differ by at most the margin of error, plus three times the model's typical error, plus
   * `ALLOWED_PERCENT`.
   */
  readonly isAllowed: boolean;
}

export interface SolverComparison {
  readonly style: string;
  readonly load: number;
  readonly skipReason: SkipReason | null;
  readonly metrics: readonly SolverMetric[];
  readonly events: number;
}

/** Models report their mean error. Errors are roughly exponential, so 95% are below three times the mean. */
export const ALLOWED_TYPICAL_ERRORS = 3;
/** Extra tolerance, even for exact models, to cover percentile tables and the finite warm-up. */
export const ALLOWED_PERCENT = 2;
/**
 * Cap on the error that a rate inherits from other components, taken from the least accurate network model. It doesn't
 * cap the error that the rate itself reports.
 */
const MAX_FLOW_ERROR_PERCENT = 12;
const REPLICATIONS = 10;
const FAMILY_CONFIDENCE = 0.999;
/** Load levels, as fractions of the design's max load. */
const loadFractions = [0.3, 0.5, 0.7, 0.85];
const PILOT_EVENTS = 10_000;
const PILOT_SECONDS = 1e5;
const WARM_UP_FRACTION = 0.5;
/** A design that's slow to reach steady state may simulate up to this multiple of the usual number of events. */
const MAX_BUDGET_FACTOR = 6;
/** Run length as a multiple of the design's longest time setting. */
const RUN_LENGTH_FACTOR = 20;
/** A rate isn't compared if both solvers count fewer events than this. */
const MIN_EVENT_COUNT = 200;

/** Compares the analysis and the simulation of a random design at a load determined by its index. */
export function compareRandomDesign(
  { file, constructs }: RandomDesign,
  index: number,
  wantedEvents: number,
): SolverComparison {
  const style = constructs.find((construct) => construct.startsWith("style:"))?.slice("style:".length) ?? "";
  const skip = (notCompared: SkipReason, load = 0): SolverComparison => ({
    style,
    load,
    skipReason: notCompared,
    metrics: [],
    events: 0,
  });
  const read = readDesignFile(file, kindDirectory);
  if (!read.ok) return skip("refused");
  const prepared = prepareAnalysis(read.value, catalog);
  if (!prepared.ok) return skip("refused");
  const load = loadOf(prepared.value, style, index);
  const theory = reportAt(prepared.value, load, { mayBePending: true });
  const isSteady = [...theory.journeys, ...theory.nodes].every(({ saturated }) => !saturated);
  if (!isSteady || theory.edges.some(({ connections, link }) => connections?.saturated || link?.saturated))
    return skip("no-steady-state", load);
  const length = chooseRunLength(read.value, file, load, index, wantedEvents);
  if (typeof length === "string") return skip(length, load);
  const compared = compareSolvers(read.value, {
    load,
    seed: index,
    seconds: length.seconds,
    sliceEvents: wantedEvents,
  });
  return typeof compared === "string" ? skip(compared, load) : { style, load, skipReason: null, ...compared };
}

interface ComparisonOptions {
  readonly load: number;
  readonly seed: number;
  /** Measured time per simulation run, after a warm-up of half this length. */
  readonly seconds: number;
  /** Events to simulate between progress checks. After about 24 checks, the design is assumed to be unstable. */
  readonly sliceEvents: number;
}

/** Returns a design's metrics from both solvers, or the reason that they can't be compared. */
export function compareSolvers(
  design: Design,
  { load, seed, seconds, sliceEvents }: ComparisonOptions,
): { readonly metrics: readonly SolverMetric[]; readonly events: number } | "refused" | "grows" {
  const run = planDesignRun(design, catalog, {
    ...settings(load, seed),
    seconds,
    warmUpSeconds: seconds * WARM_UP_FRACTION,
  });
  if (!run.ok) return "refused";
  const simulation = new SimulationRun(run.value.plan, REPLICATIONS);
  while (!simulation.advance(sliceEvents)) {
    if (simulation.progress.events > 4 * MAX_BUDGET_FACTOR * sliceEvents) return "grows";
  }
  const { comparison, report } = reportDesignRun(run.value, simulation.result);
  const comparable = comparison.rows.filter(
    ({ theory: value, measured }) => value !== null && measured.value !== null && measured.halfWidth95 !== null,
  );
  const degreesOfFreedom = REPLICATIONS - 1;
  const factor =
    studentTFactor(1 - (1 - FAMILY_CONFIDENCE) / comparable.length, degreesOfFreedom) /
    studentTFactor(0.95, degreesOfFreedom);
  const simulatedSeconds = report.seconds * REPLICATIONS;
  // Include node latencies that only the simulator reports, because `scaleOf` needs them to scale queueing delays.
  const scales = [
    ...comparable,
    ...comparison.rows.filter(({ theory, figure }) => theory === null && figure.startsWith("residence")),
  ];
  const metrics = comparable.flatMap((row) => {
    const found = compareMetric(row, scales, factor, simulatedSeconds);
    return found === null ? [] : [found];
  });
  return { metrics, events: report.events };
}

function settings(load: number, index: number) {
  return { load, seed: index, scenario: null, tracedRequests: 0 } as const;
}

/** Designs with a fixed number of users stay at 1× load, because user counts are integers. */
function loadOf(prepared: PreparedAnalysis, style: string, index: number): number {
  const limit = prepared.breaksFirst[0]?.load ?? null;
  if (limit === null || style === "crowded") return 1;
  return (loadFractions[index % loadFractions.length] ?? 0.5) * limit;
}

function chooseRunLength(
  design: Design,
  file: string,
  load: number,
  index: number,
  wantedEvents: number,
): { readonly seconds: number } | "nothing-happens" | "too-slow" | "refused" {
  const pilotRun = planDesignRun(design, catalog, {
    ...settings(load, index),
    seconds: PILOT_SECONDS,
    warmUpSeconds: 0,
  });
  if (!pilotRun.ok) return "refused";
  const pilot = new InteractiveRun(pilotRun.value.plan);
  pilot.advance(1e9, PILOT_EVENTS);
  const { events, timeMs } = pilot.progress;
  if (events < PILOT_EVENTS / 10) return "nothing-happens";
  const wantedMs = (wantedEvents * timeMs) / events / REPLICATIONS / (1 + WARM_UP_FRACTION);
  const neededMs = RUN_LENGTH_FACTOR * slowestMs(file);
  if (neededMs > MAX_BUDGET_FACTOR * wantedMs) return "too-slow";
  return { seconds: Number((Math.max(wantedMs, neededMs) / 1000).toPrecision(3)) };
}

const slowSettings = /"(windowMs|openMs|ttlMs|recordTtlMs|patienceMs|thinkTimeMs|lingerMs|flushMs)":(\d+)/g;

/** Assumed time scale of a circuit breaker that has no explicit window. */
const DEFAULT_BREAKER_MS = 10_000;
/** Autoscaling takes minutes to settle. */
const DEFAULT_SCALING_MS = 300_000;

/** Returns the longest time setting in the design. */
function slowestMs(file: string): number {
  const durationsMs = [...file.matchAll(slowSettings)].map(([, , ms]) => Number(ms));
  if (file.includes('"auto-scaling-group"')) durationsMs.push(DEFAULT_SCALING_MS);
  if (file.includes('"circuitBreaker":')) durationsMs.push(DEFAULT_BREAKER_MS);
  return Math.max(0, ...durationsMs);
}

function compareMetric(
  row: ComparisonRow,
  rows: readonly ComparisonRow[],
  factor: number,
  simulatedSeconds: number,
): SolverMetric | null {
  const { theory, measured, figure, part: subject, exactness } = row;
  const { value, halfWidth95 } = measured;
  if (theory === null || value === null || halfWidth95 === null) return null;
  if (row.unit === "perSecond" && Math.max(theory, value) * simulatedSeconds < MIN_EVENT_COUNT) return null;
  if (subject.type === "node" && row.unit !== "perSecond") {
    const visits = largerOf(rows, subject.id, "arrivalsPerSecond") * simulatedSeconds;
    if (visits < MIN_EVENT_COUNT) return null;
  }
  const scale = scaleOf(row, rows);
  if (scale === 0) return null;
  const reportedPercent = exactness?.typicalErrorPercent ?? 0;
  const typicalPercent = isFlow(row)
    ? Math.max(reportedPercent, Math.min(MAX_FLOW_ERROR_PERCENT, maxTypicalError(rows)))
    : reportedPercent;
  const differencePercent = (100 * Math.abs(theory - value)) / scale;
  const intervalPercent = (100 * halfWidth95 * factor) / scale;
  return {
    subject: `${subject.type} ${subject.id}`,
    metric: figure,
    theory,
    measured: value,
    intervalPercent,
    differencePercent,
    beyondPercent: Math.max(0, differencePercent - intervalPercent),
    typicalPercent,
    model: exactness?.model ?? "Traffic equations",
    isAllowed: differencePercent <= intervalPercent + ALLOWED_TYPICAL_ERRORS * typicalPercent + ALLOWED_PERCENT,
  };
}

function maxTypicalError(rows: readonly ComparisonRow[]): number {
  return Math.max(0, ...rows.map((other) => other.exactness?.typicalErrorPercent ?? 0));
}

/** Returns true for metrics whose accuracy depends on every upstream component. */
function isFlow({ unit, figure }: ComparisonRow): boolean {
  return unit === "perSecond" || figure === "errorRate";
}

/**
 * Returns the denominator for a metric's relative difference. It's the value itself for times and rates, and 1 for
 * fractions. Three metrics use a larger scale, so that a large relative error in a negligible value doesn't fail the
 * comparison:
 * - Queueing delay uses the node's latency.
 * - Queue length uses the number of requests at the node.
 * - Rejections use the arrival rate.
 */
function scaleOf({ figure, part: subject, theory, measured }: ComparisonRow, rows: readonly ComparisonRow[]): number {
  const magnitude = Math.max(Math.abs(theory ?? 0), Math.abs(measured.value ?? 0));
  const arrivals = largerOf(rows, subject.id, "arrivalsPerSecond");
  const residence = largerOf(rows, subject.id, "residenceMean");
  switch (figure) {
    case "errorRate":
    case "utilization":
    case "hitRatio":
      return 1;
    case "waitMean":
      return Math.max(magnitude, residence);
    case "waitP99":
      return Math.max(magnitude, largerOf(rows, subject.id, "residenceP99"));
    case "queueLength":
      return Math.max(magnitude, (arrivals * residence) / 1000);
    case "rejectedPerSecond":
      return Math.max(magnitude, arrivals);
    default:
      return magnitude;
  }
}

function largerOf(rows: readonly ComparisonRow[], id: string, figure: SimulatedMetricName): number {
  const row = rows.find((candidate) => candidate.part.id === id && candidate.figure === figure);
  return Math.max(row?.theory ?? 0, row?.measured.value ?? 0);
}
