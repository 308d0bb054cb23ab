import { maxErrorRate } from "#src/analysis/compile/results/slo-verdict.ts";
import {
  type MeasuredRates,
  measuredOutcome,
  unfinishedRate,
} from "#src/analysis/compile/simulation/measured-outcome.ts";
import { isDown, type JourneyOutcome, sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import type { SeriesPoint } from "#src/core/results/simulation-report.ts";
import { formatWorstShare } from "../text/outcome-text.ts";
import { type Completion, maxRecentPoints, recentCompletion, sumRates } from "./completion-rate.ts";

export interface LiveTraffic {
  readonly offeredPerSecond: number;
  readonly successfulPerSecond: number;
  /** Null if no request ended or piled up. */
  readonly outcome: JourneyOutcome | null;
  /** "falling-behind" means that requests pile up instead of failing. */
  readonly status: Completion["status"];
}

export interface LiveJourney extends LiveTraffic {
  /** The p99 latency of successful requests, or null if none succeeded. */
  readonly p99Ms: number | null;
  /** The part of `p99Ms` that sampling noise doesn't explain. Only this can miss an SLO. */
  readonly sustainedP99Ms: number;
}

/** With fewer requests, one slow request sets an interval's p99, so it must stay high for up to this many points. */
const confirmation = { requests: 500, maxPoints: 5 };

export const isJourneyDown = ({ outcome, status }: LiveTraffic): boolean =>
  outcome !== null && isDown(outcome) && status !== "ok";

export const liveFailedShare = ({ outcome }: LiveTraffic): number => (outcome === null ? 0 : sharesOf(outcome).failed);

/** Returns "20% fail" if so many requests fail that the latency of the rest misleads. Otherwise null. */
export function formatLiveFailures(traffic: LiveTraffic | undefined): string | null {
  const fails = traffic?.status === "failing" && liveFailedShare(traffic) > maxErrorRate;
  return fails ? formatWorstShare(traffic.outcome) : null;
}

/** Returns the length of each point's interval. It's a guess until there are two points. */
export function secondsPerPoint([first, second]: readonly SeriesPoint[]): number {
  return first === undefined || second === undefined ? 1 : second.second - first.second;
}

/** Returns the traffic at one time series point. The status also uses the preceding points, to ignore noise. */
export function trafficAt(
  points: readonly SeriesPoint[],
  pointIndex: number,
): { readonly total: LiveTraffic; readonly journeys: ReadonlyMap<string, LiveJourney> } {
  const recent = recentCompletion(points.slice(Math.max(0, pointIndex + 1 - maxRecentPoints), pointIndex + 1));
  const journeys = points[pointIndex]?.journeys ?? [];
  return {
    total: toTraffic(sumRates(journeys), recent.total),
    journeys: new Map(
      journeys.map((journey, index) => [
        journey.id,
        {
          ...toTraffic(journey, recent.journeys[index] ?? recent.total),
          p99Ms: journey.latencyMs.p99,
          sustainedP99Ms: sustainedP99Of(points, pointIndex, index),
        },
      ]),
    ),
  };
}

/** Returns the lowest p99 of the points that confirm it, or else the current median, which needs few requests. */
function sustainedP99Of(points: readonly SeriesPoint[], pointIndex: number, journeyIndex: number): number {
  const at = (age: number) => points[pointIndex - age]?.journeys[journeyIndex];
  const seconds = secondsPerPoint(points);
  const count = Math.min(confirmation.maxPoints, confirmation.requests / ((at(0)?.completedPerSecond ?? 0) * seconds));
  const p99s = Array.from({ length: Math.ceil(count) }, (_, age) => at(age)?.latencyMs.p99 ?? 0);
  return Math.max(Math.min(...p99s), at(0)?.latencyMs.p50 ?? 0);
}

function toTraffic(rates: MeasuredRates, { status, backlogPerSecond }: Completion): LiveTraffic {
  const outcome = measuredOutcome(rates, backlogPerSecond > 0 ? unfinishedRate(rates) : 0);
  return { offeredPerSecond: rates.offeredPerSecond, successfulPerSecond: rates.completedPerSecond, outcome, status };
}
