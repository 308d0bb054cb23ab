import type { CompiledDesign } from "#src/core/compile/compile-design.ts";
import { quantiles } from "#src/core/engine/latency/quantile.ts";
import { successQuantileLevel } from "#src/core/engine/latency/success-quantile-level.ts";
import {
  type JourneyOutcome,
  type OutcomeChange,
  outcomeOf,
  sumOutcomes,
} from "#src/core/engine/model/journey-outcome.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { minErrorRate } from "#src/core/results/outage-report.ts";
import { descending, indexById, maxBy } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { required } from "#src/core/util/required.ts";
import type { Baseline } from "./baseline.ts";
import type { Outage } from "./outage.ts";
import type { Consequence, JourneyConsequence } from "./outage-impact-types.ts";
import type { SettledCascade } from "./settle-cascade.ts";

/** A journey is down if less than this fraction of its requests succeed. */
const downThreshold = 0.01;

/**
 * Returns the highest error rate per journey if one shard is down, or undefined if there's no such limit. The solver picks
 * a shard for each call, so it overstates the errors of a request that uses its key in several calls.
 */
export function shardErrorRates(
  { analysis }: Baseline,
  { scope, target }: Outage,
  { compiled, saturated }: SettledCascade,
): ReadonlyMap<string, number> | undefined {
  if (scope !== "instance" || analysis.compiled.state.failedInstances !== undefined) return undefined;
  // An overload, an open breaker, or a failed health check also affects the requests for other shards.
  const canSpread = compiled.model.calls.some(
    ({ circuitBreaker, proxy }) =>
      circuitBreaker !== null || proxy?.upstream.targets.some(({ dependencies }) => dependencies.length > 0),
  );
  if (canSpread || saturated.length > 0) return undefined;
  return analysis.loadIndependent.outages.details().singlePoints.find(({ node }) => node === target)?.errorRates;
}

/** `completed` is the fraction of a journey's requests that succeed without getting stuck in an unbounded queue. */
function resultOf({ model }: CompiledDesign, { journeys, routines }: Solution, id: string) {
  const index = model.journeyIds.indexOf(id);
  const { offeredPerSecond, successFraction, outcome } = required(journeys[index], "journey result");
  const {
    successRatio = 1,
    backloggedRatio: stalled = 0,
    distribution = null,
  } = routines[model.journeys[index]?.routine ?? -1] ?? {};
  return {
    outcome,
    offeredPerSecond,
    successFraction,
    distribution,
    stalled,
    completed: Math.max(0, successRatio - stalled),
  };
}

/** Computes the impact of an outage on each journey that it can affect. */
export function computeJourneyImpacts(
  baseline: Baseline,
  { compiled, solution }: Pick<SettledCascade, "compiled" | "solution">,
  maxErrorRates?: ReadonlyMap<string, number>,
): readonly JourneyConsequence[] {
  return compiled.model.journeyIds.flatMap((id): JourneyConsequence | [] => {
    const reported = itemById(baseline.report.journeys, id);
    if (!reported?.offeredPerSecond) return [];
    const [before, now] = [
      resultOf(baseline.analysis.compiled, baseline.solution, id),
      resultOf(compiled, solution, id),
    ];
    // With a fixed number of users, traffic drops during an outage, so use the request rate from before it.
    const { offeredPerSecond } = reported.closed === null ? now : before;
    const failed = clamp(before.completed - now.completed, 0, maxErrorRates?.get(id) ?? 1);
    // Different distributions are very unlikely to match in both mean and variance.
    const isSame =
      now.distribution?.meanMs === before.distribution?.meanMs &&
      now.distribution?.varianceMs2 === before.distribution?.varianceMs2;
    const latency = isSame ? { p99AfterMs: reported.latencyMs.p99, missedTargets: [] } : latencyAfter(now, reported);
    const isDown = before.completed - failed < downThreshold && before.completed >= downThreshold;
    return {
      id,
      before: before.outcome ?? outcomeOf(offeredPerSecond, { ok: 0, slow: 0 }),
      after: outcomeOf(offeredPerSecond, {
        ok: before.completed - failed,
        slow: now.stalled,
        filtered: (now.outcome?.filteredPerSecond ?? 0) / offeredPerSecond,
      }),
      verdict: isDown ? "lost" : failed > minErrorRate || latency.missedTargets.length > 0 ? "degraded" : "fine",
      offeredPerSecond,
      failedPerSecond: failed * offeredPerSecond,
      ...(Math.min(failed, now.stalled - before.stalled) > minErrorRate && { stalls: true }),
      p99BeforeMs: reported.latencyMs.p99,
      ...latency,
    };
  });
}

/** Returns the outcomes of all journeys, given those that an outage can affect. */
export function totalChange({ report }: Baseline, journeys: readonly JourneyConsequence[]): OutcomeChange {
  const changed = indexById(journeys);
  const totalOf = (side: keyof OutcomeChange): JourneyOutcome =>
    sumOutcomes(report.journeys.flatMap(({ id, outcome }) => changed.get(id)?.[side] ?? outcome ?? []));
  return { before: totalOf("before"), after: totalOf("after") };
}

/** Returns the IDs of the journeys that are down even without an outage. */
export function journeysDownAtBaseline(
  { analysis: { compiled }, solution }: Baseline,
  threshold = downThreshold,
): readonly string[] {
  return compiled.model.journeyIds.filter((id) => {
    const { offeredPerSecond, completed } = resultOf(compiled, solution, id);
    return offeredPerSecond > 0 && completed < threshold;
  });
}

export function affectedJourneys(journeys: readonly JourneyConsequence[]): readonly JourneyConsequence[] {
  return journeys
    .filter(({ verdict }) => verdict !== "fine")
    .sort(descending(({ failedPerSecond }) => failedPerSecond));
}

/** Relative precision of computed percentiles. Smaller changes are ignored. */
const ROUNDING = 1e-9;

/** Returns the journey whose p99 latency grows by the largest factor. Unbounded latency ranks highest. */
export function slowestOf(journeys: readonly JourneyConsequence[]): Consequence["slowest"] {
  const factorOf = ({ p99BeforeMs: before, p99AfterMs: after }: JourneyConsequence): number =>
    before === after ? 1 : before === null || after === null ? Number.POSITIVE_INFINITY : after / before;
  const slowest = maxBy(
    journeys.filter((journey) => Math.abs(factorOf(journey) - 1) > ROUNDING),
    factorOf,
  );
  return slowest ? { journey: slowest.id, beforeMs: slowest.p99BeforeMs, afterMs: slowest.p99AfterMs } : null;
}

/** Returns a journey's p99 latency, and the SLOs that it newly misses. */
function latencyAfter(
  { distribution, successFraction }: ReturnType<typeof resultOf>,
  { targets }: JourneyReport,
): Pick<JourneyConsequence, "p99AfterMs" | "missedTargets"> {
  const levels = targets.map(({ percentile }) => successQuantileLevel(percentile, successFraction));
  const [p99AfterMs = null, ...values] =
    distribution === null ? [] : quantiles(distribution, [0.99, ...levels.map((level) => level ?? 0)]);
  return {
    p99AfterMs,
    missedTargets: targets.flatMap(({ percentile, ms, met }, index) => {
      const actualMs = levels[index] === null ? null : (values[index] ?? null);
      return met && (actualMs === null || actualMs > ms) ? [{ percentile, ms, actualMs }] : [];
    }),
  };
}
