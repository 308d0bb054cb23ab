import type { SeriesPoint } from "#src/core/results/simulation-report.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { type Completion, maxRecentPoints, recentCompletion } from "./completion-rate.ts";

export interface LiveTraffic {
  readonly offeredPerSecond: number;
  readonly successfulPerSecond: number;
  /** Failed requests divided by offered requests, capped at 1. Requests that pile up in queues aren't errors. */
  readonly errorRate: number;
  /** Successful requests divided by offered requests. Null if none arrived. */
  readonly successRate: number | null;
  /** "falling-behind" means that requests pile up instead of failing. */
  readonly status: Completion["status"];
}

export interface LiveJourney extends LiveTraffic {
  /** The p99 latency of successful requests, or null if none succeeded. */
  readonly p99Ms: number | null;
}

type Rates = Pick<Completion, "offeredPerSecond" | "completedPerSecond" | "failedPerSecond">;

/** Returns the traffic at one time series point. The status also uses the preceding points, to ignore noise. */
export function trafficAt(
  points: readonly SeriesPoint[],
  pointIndex: number,
): { readonly total: LiveTraffic; readonly journeys: ReadonlyMap<string, LiveJourney> } {
  const recent = recentCompletion(points.slice(Math.max(0, pointIndex + 1 - maxRecentPoints), pointIndex + 1));
  const journeys = points[pointIndex]?.journeys ?? [];
  const sum = (rate: keyof Rates): number => sumBy(journeys, (journey) => journey[rate]);
  const totalRates = {
    offeredPerSecond: sum("offeredPerSecond"),
    completedPerSecond: sum("completedPerSecond"),
    failedPerSecond: sum("failedPerSecond"),
  };
  return {
    total: toTraffic(totalRates, recent.total),
    journeys: new Map(
      journeys.map((journey, index) => [
        journey.id,
        { ...toTraffic(journey, recent.journeys[index] ?? recent.total), p99Ms: journey.latencyMs.p99 },
      ]),
    ),
  };
}

function toTraffic(rates: Rates, { status, backlogPerSecond }: Completion): LiveTraffic {
  const { offeredPerSecond, completedPerSecond, failedPerSecond } = rates;
  // Unless requests pile up, those still in flight would make a healthy second read as 99.7% or 100.3%.
  const base = backlogPerSecond === 0 ? completedPerSecond + failedPerSecond : offeredPerSecond;
  return {
    offeredPerSecond,
    successfulPerSecond: completedPerSecond,
    errorRate: failedPerSecond === 0 ? 0 : Math.min(1, failedPerSecond / base),
    successRate: base > 0 ? Math.min(1, completedPerSecond / base) : null,
    status,
  };
}
