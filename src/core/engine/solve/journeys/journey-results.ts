import { outcomeOf } from "#src/core/engine/model/journey-outcome.ts";
import type { JourneyResult, StationResult } from "#src/core/engine/model/solution.ts";
import { once } from "#src/core/util/once.ts";
import type { AccuracyCaveats } from "../accuracy-caveats.ts";
import { failureRatio, instantSuccess, type Outcome, totalSuccessRatio } from "../outcome.ts";
import type { PreparedModel } from "../prepared-model.ts";
import { steadyStateDistribution } from "../solution-results.ts";
import type { SolvedFlows } from "../solve-flows.ts";
import { attributeLatency, handlerTimes } from "./attribute-latency.ts";
import { attributeTail } from "./attribute-tail.ts";
import { JourneyAccuracy } from "./journey-accuracy.ts";
import { JourneyPaths } from "./journey-paths.ts";
import { computeLatencyBreakdown } from "./latency-breakdown.ts";
import { traceJourney } from "./trace-journey.ts";

/**
 * Computes each journey's throughput, error rate, and latency distribution. With `details`, adds the breakdown and
 * paths.
 */
export function journeyResults(
  prepared: PreparedModel,
  flows: SolvedFlows,
  { stations, caveats }: { readonly stations: readonly StationResult[]; readonly caveats: () => AccuracyCaveats },
  load: number,
  details: boolean,
): readonly JourneyResult[] {
  let journeyAccuracy: JourneyAccuracy | null = null;
  return prepared.model.journeys.map((_, index) => {
    const breakdown = once(() => (details ? computeLatencyBreakdown(prepared, flows, index) : []));
    const totals = computeJourneyTotals(prepared, flows, index, load);
    return {
      ...totals,
      get flow() {
        const traced = traceJourney(prepared.model, flows, index);
        if (!details || totals.distribution === null) return traced;
        const times = handlerTimes(prepared, flows);
        const tailMsByNode = () => attributeTail(prepared, flows, index);
        return { ...traced, times, latencyByNode: attributeLatency(prepared, times, index), tailMsByNode };
      },
      get accuracy() {
        journeyAccuracy ??= new JourneyAccuracy(prepared, flows, stations);
        return caveats().forJourney(index, journeyAccuracy.forJourney(index), stations);
      },
      get breakdown() {
        return breakdown();
      },
      // Path distributions dominate memory use and are read once, so they are computed on demand and not cached.
      get paths() {
        return details ? new JourneyPaths(prepared, flows).forJourney(index) : [];
      },
    };
  });
}

export type JourneyTotals = Omit<JourneyResult, "accuracy" | "breakdown" | "paths" | "flow">;

export function computeJourneyTotals(
  prepared: PreparedModel,
  flows: SolvedFlows,
  journey: number,
  load: number,
): JourneyTotals {
  const { routine = -1, ratePerSecond = 0 } = prepared.model.journeys[journey] ?? {};
  const outcome = flows.evaluation.routines[routine] ?? instantSuccess;
  const offeredPerSecond = ratePerSecond * load;
  const filtered = prepared.intentionalRejections[journey] ?? 0;
  return {
    outcome: outcomeOf(offeredPerSecond, { ok: outcome.succeeded, slow: outcome.succeededLate, filtered }),
    offeredPerSecond,
    completedPerSecond: offeredPerSecond * Math.min(1, totalSuccessRatio(outcome)),
    errorRate: Math.min(1, failureRatio(outcome)),
    successFraction: successFraction(outcome, filtered),
    distribution: steadyStateDistribution(outcome),
  };
}

/** A fraction this close to 1 is rounded to 1. */
const ROUNDING = 1e-11;

function successFraction({ succeeded }: Outcome, rejected: number): number {
  const fraction = rejected < 1 ? succeeded / (1 - rejected) : 1;
  return fraction > 1 - ROUNDING ? 1 : fraction;
}
