import { successQuantileLevel } from "#src/core/engine/latency/success-quantile-level.ts";
import { outcomeOf } from "#src/core/engine/model/journey-outcome.ts";
import { QuantileSketch } from "#src/core/engine/simulation/kernel/quantile-sketch.ts";
import type { Measured, PooledRecords } from "#src/core/engine/simulation/results/pooled-records.ts";
import { deserializeSketch } from "#src/core/engine/simulation/sketch-data.ts";
import type { JourneyReport, Percentiles } from "#src/core/results/analysis-report.ts";
import type { FlowStepReport, JourneyFlowReport, TailStepReport } from "#src/core/results/journey-flow-report.ts";
import type { SolverJourney } from "#src/core/results/solver-report.ts";
import { sumBy } from "#src/core/util/collections.ts";
import {
  chooseValue,
  confirms,
  contradicts,
  exceeds,
  isImprovement,
  relativeHalfWidth,
  simulatedAccuracy,
} from "./choose-value.ts";
import { refineSequence } from "./refine-sequence.ts";

/** A percentile or an error rate needs this many slower or failed requests. */
const MIN_OBSERVATIONS = 30;

export interface JourneySample {
  readonly pooled: PooledRecords;
  /** The journey's index in the simulated model. */
  readonly index: number;
  /** The fraction of requests that the design rejects on purpose. */
  readonly intentionalFraction: number;
  readonly hasGap: boolean;
  readonly isTailOnly: boolean;
  readonly isUnstable: boolean;
  readonly reason: string;
}

export type RefinedJourney = Pick<
  SolverJourney,
  | "outcome"
  | "offeredPerSecond"
  | "completedPerSecond"
  | "errorRate"
  | "answeredRatio"
  | "latencyMs"
  | "targets"
  | "exactness"
>;

/** Returns the mean and p99 latency, whose intervals decide whether a simulation is precise enough. */
export function keyLatencies(pooled: PooledRecords, index: number): readonly [mean: Measured, p99: Measured] {
  const of = pooled.journey(index);
  const [p99 = { value: null, halfWidth95: null }] = pooled.percentiles((record) => of(record).latencyMs, [0.99]);
  return [pooled.mean((record) => of(record).latencyMs), p99];
}

/** Returns a journey's simulated metrics, or null if they aren't better than the analytic ones. */
export function refineJourney(journey: SolverJourney, sample: JourneySample): RefinedJourney | null {
  const { pooled, index } = sample;
  const analytic = journey.latencyMs;
  const [mean, p99] = keyLatencies(pooled, index);
  if (mean.value === null || p99.value === null || analytic.p99 === null || journey.errorRate === null) return null;
  const of = pooled.journey(index);
  const errorRate = Math.max(sample.isUnstable ? journey.errorRate : 0, chooseErrorRate(journey.errorRate, sample));
  const offered = pooled.perSecond((record) => of(record).offered);
  const halfWidth = Math.max(relativeHalfWidth(mean), relativeHalfWidth(p99));
  const isContradicted =
    contradicts(mean, analytic.mean) ||
    contradicts(p99, analytic.p99) ||
    (sample.hasGap && (errorRate !== journey.errorRate || contradicts(offered, journey.offeredPerSecond)));
  const isUnderestimated =
    sample.hasGap &&
    Number.isFinite(halfWidth) &&
    (errorRate > journey.errorRate || exceeds(mean, analytic.mean) || exceeds(p99, analytic.p99));
  if (!isUnderestimated && !isImprovement(halfWidth, sample.hasGap, isContradicted)) return null;

  const sketch = new QuantileSketch();
  for (const record of pooled.records) sketch.merge(deserializeSketch(of(record).latencyMs));
  const tailFactor = p99.value / analytic.p99;
  // Beyond the reach of the sample, a percentile keeps its analytic ratio to the p99.
  const at = (level: number, analyticMs: number | null): number =>
    sketch.count * (1 - level) >= MIN_OBSERVATIONS || analyticMs === null
      ? sketch.quantile(level)
      : Math.max(analyticMs * tailFactor, sketch.quantile(1 - MIN_OBSERVATIONS / sketch.count));
  const { offeredPerSecond, meanMs } =
    sample.isTailOnly && errorRate === journey.errorRate && confirms(mean, analytic.mean ?? 0)
      ? { offeredPerSecond: journey.offeredPerSecond, meanMs: analytic.mean }
      : throughputOf(journey, offered.value, mean.value, errorRate);
  const latencyMs: Percentiles = {
    mean: meanMs,
    p50: at(0.5, analytic.p50),
    p90: at(0.9, analytic.p90),
    p95: at(0.95, analytic.p95),
    p99: at(0.99, analytic.p99),
    p999: analytic.p999 && at(0.999, analytic.p999),
  };
  const successFraction =
    errorRate === journey.errorRate
      ? journey.answeredRatio / journey.availability
      : Math.min(1, (1 - errorRate) / (1 - sample.intentionalFraction));
  return {
    offeredPerSecond,
    outcome: outcomeOf(offeredPerSecond, { ok: 1 - errorRate, slow: 0, filtered: sample.intentionalFraction }),
    completedPerSecond: offeredPerSecond * (1 - errorRate),
    errorRate,
    answeredRatio: errorRate === journey.errorRate ? journey.answeredRatio : journey.availability * successFraction,
    latencyMs,
    targets: journey.targets.map(({ percentile, ms, actualMs: analyticMs }) => {
      const level = successQuantileLevel(percentile, successFraction);
      const actualMs = level === null ? null : at(level, analyticMs);
      return { percentile, ms, actualMs, met: actualMs !== null && actualMs <= ms };
    }),
    exactness: simulatedAccuracy(sample.reason, halfWidth),
  };
}

/** With a fixed number of users, throughput and mean latency must agree by Little's law, despite sampling error. */
function throughputOf(
  { closed, offeredPerSecond }: JourneyReport,
  simulatedPerSecond: number,
  meanMs: number,
  errorRate: number,
) {
  if (closed === null) return { offeredPerSecond, meanMs };
  // The mean latency excludes failed requests, so it doesn't give the cycle time.
  if (errorRate > 0) return { offeredPerSecond: simulatedPerSecond, meanMs };
  const { users, thinkTimeMs, bounds } = closed;
  const maxPerSecond = bounds?.maxPerSecond ?? Number.POSITIVE_INFINITY;
  const cycleMs = Math.max(thinkTimeMs + meanMs, (1000 * users) / maxPerSecond);
  return { offeredPerSecond: (1000 * users) / cycleMs, meanMs: cycleMs - thinkTimeMs };
}

function chooseErrorRate(analytic: number, { pooled, index }: JourneySample): number {
  const of = pooled.journey(index);
  const total = (key: "failed" | "completed"): number => sumBy(pooled.records, (record) => of(record)[key]);
  const measured = pooled.ratio(
    (record) => of(record).failed,
    (record) => of(record).failed + of(record).completed,
  );
  const isMeasurable = Math.max(total("failed"), analytic * total("completed")) >= MIN_OBSERVATIONS;
  return measured !== null && isMeasurable ? chooseValue(measured, analytic) : analytic;
}

/**
 * Makes a journey's paths, breakdown, and flow agree with its refined latency. The simulator doesn't measure them, so
 * each keeps its analytic proportions after the nodes' queueing delays are updated.
 * @param addedWaitMs The change in mean queueing delay per visit, by node ID.
 */
export function withRefinedLatency(
  journey: SolverJourney,
  refined: RefinedJourney,
  addedWaitMs: ReadonlyMap<string, number>,
): SolverJourney {
  const [before, after] = [journey.latencyMs, refined.latencyMs];
  const scale = (of: Percentiles, key: keyof Percentiles, atLeast: number | null = 0): number | null => {
    const [value, from, to] = [of[key], before[key], after[key]];
    if (value === null || from === null || to === null || from === 0) return value;
    return Math.max(atLeast ?? 0, value === from ? to : (value * to) / from);
  };
  const paths = journey.paths.map((path) => {
    const p50 = scale(path.latencyMs, "p50");
    const p90 = scale(path.latencyMs, "p90", p50);
    const p95 = scale(path.latencyMs, "p95", p90);
    const p99 = scale(path.latencyMs, "p99", p95);
    const p999 = scale(path.latencyMs, "p999", p99);
    return { ...path, latencyMs: { mean: scale(path.latencyMs, "mean"), p50, p90, p95, p99, p999 } };
  });
  const addedAt = (node: string, visits: number): number => visits * (addedWaitMs.get(node) ?? 0);
  const rows = journey.breakdown.map((row) => ({
    ...row,
    waitMs: row.waitMs === null ? null : Math.max(0, row.waitMs + addedAt(row.node, row.visits)),
  }));
  const totalOf = (breakdown: JourneyReport["breakdown"]): number =>
    sumBy(breakdown, ({ serviceMs, waitMs, networkMs }) => serviceMs + (waitMs ?? 0) + networkMs);
  const meanMs = after.mean ?? 0;
  // Parallel branches overlap, so only the rows of a sequential journey add up to its mean.
  const isSequential = Math.abs(totalOf(journey.breakdown) - (before.mean ?? 0)) <= 0.001 * meanMs;
  const waitingMs = sumBy(rows, ({ waitMs }) => waitMs ?? 0);
  const waitFactor = isSequential && waitingMs > 0 ? Math.max(0, 1 + (meanMs - totalOf(rows)) / waitingMs) : 1;
  const breakdown = rows.map((row) => ({ ...row, waitMs: row.waitMs && row.waitMs * waitFactor }));
  const { flow } = journey;
  if (flow === undefined) return { ...journey, ...refined, paths, breakdown };
  const steps = flow.steps.map((step) => {
    const { latency } = step;
    if (latency === null || latency.ownMs === 0) return step;
    const waitOf = (list: JourneyReport["breakdown"]): number =>
      list.find(({ node }) => node === step.node)?.waitMs ?? 0;
    const factor = Math.max(0, 1 + (waitOf(breakdown) - waitOf(journey.breakdown)) / latency.ownMs);
    return { ...step, latency: { ...latency, addedMs: latency.addedMs * factor, ownMs: latency.ownMs * factor } };
  });
  const factor = meanMs / (sumBy(steps, ({ latency }) => latency?.addedMs ?? 0) || meanMs);
  const scaled = steps.map(({ latency, ...step }) => ({
    ...step,
    latency: latency && { ...latency, addedMs: latency.addedMs * factor, ownMs: latency.ownMs * factor },
  }));
  const sequence = refineSequence(flow, scaled, addedWaitMs);
  const tail = flow.tail && refineTail(flow, scaled, (after.p99 ?? 0) / (before.p99 || 1));
  return {
    ...journey,
    ...refined,
    paths,
    breakdown,
    flow: { ...flow, steps: scaled, sequence, ...(tail && { tail }) },
  };
}

/** Each step of the tail changes as its mean did, and their sum changes as the p99 did. */
function refineTail(
  { steps, tail }: JourneyFlowReport,
  refinedSteps: readonly FlowStepReport[],
  p99Factor: number,
): readonly TailStepReport[] {
  const meanAt = (list: readonly FlowStepReport[], id: string): number =>
    list.find(({ node }) => node === id)?.latency?.addedMs ?? 0;
  const totalOf = (list: readonly TailStepReport[]): number => sumBy(list, ({ addedMs }) => addedMs);
  const changed = (tail ?? []).map(({ node, addedMs }) => {
    const meanMs = meanAt(steps, node);
    return { node, addedMs: meanMs > 0 ? (addedMs * meanAt(refinedSteps, node)) / meanMs : addedMs };
  });
  const factor = (p99Factor * totalOf(tail ?? [])) / (totalOf(changed) || 1);
  return changed.map(({ node, addedMs }) => ({ node, addedMs: addedMs * factor }));
}
