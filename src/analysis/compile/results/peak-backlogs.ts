import type { Journey } from "#src/core/design/document.ts";
import { queueCountOf } from "#src/core/engine/model/model-queries.ts";
import type { Solution, StationResult } from "#src/core/engine/model/solution.ts";
import { type FluidBacklog, fluidBacklog, type LoadPhase } from "#src/core/engine/queueing/fluid-backlog.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import { findStationBursts, journeyLoadFractions, type StationBursts } from "#src/core/engine/solve/station-bursts.ts";
import type { PeakBacklogReport } from "#src/core/results/traffic-control-reports.ts";
import { once } from "#src/core/util/once.ts";
import type { CompiledDesign } from "../compile-design.ts";
import { peakToMeanRatio } from "../peak-rates.ts";
import { stationResultOf } from "./solved-design.ts";

type PeakPattern = Extract<NonNullable<Journey["arrivals"]>, { readonly pattern: "daily" | "bursty" }>;

/** One journey's arrival pattern, and the utilization that it causes at a station at its mean rate. */
interface PeakLoad {
  readonly arrivals: PeakPattern;
  readonly mean: number;
  readonly peak: number;
}

/** A daily cycle is computed in this many steps, which is one per minute for 24 hours. */
const DAILY_PHASES = 1440;
const MAX_TIMELINE_POINTS = 24;
/** Retries that add more than this fraction to the traffic can keep a backlog from draining. */
const MAX_RETRY_FRACTION = 0.01;

/**
 * Returns a function that reports the backlog that peaks build at a node. That function returns null if the node is never
 * or always overloaded, or if retries or a full queue change what happens.
 */
export function peakBacklogReporter(
  compiled: CompiledDesign,
  prepared: PreparedModel,
  solution: Solution,
): (node: number) => PeakBacklogReport | null {
  const { model, resolved } = compiled;
  const journeys = model.journeyIds.map((id) => resolved.design.journeys.get(id));
  if (!solution.isConverged || journeys.every((journey) => journey?.arrivals === undefined)) return () => null;
  const shortBursts = once(() => findStationBursts(prepared, prepared.unthrottled, solution.load));
  const saturatedCount = solution.stations.filter(({ saturated }) => saturated).length;
  const peakLoadsAt = (index: number, utilization: number): readonly PeakLoad[] =>
    journeys.flatMap((journey, position) => {
      const arrivals = journey?.arrivals;
      if (journey === undefined || (arrivals?.pattern !== "daily" && arrivals?.pattern !== "bursty")) return [];
      const peak = utilization * (journeyLoadFractions(prepared, position)[index] ?? 0);
      const mean = peak / peakToMeanRatio(journey);
      return peak > mean ? [{ arrivals, mean, peak }] : [];
    });
  return (node) => {
    const index = compiled.stationOfNode[node] ?? -1;
    const [station, result] = [model.stations[index], stationResultOf(compiled, solution, node)];
    if (station === undefined || result === undefined || station.patienceMs !== null) return null;
    const { offeredUtilization, arrivalsPerSecond, capacityPerSecond } = result;
    const demand = (prepared.unthrottled.arrivals[index] ?? 0) * solution.load;
    if (arrivalsPerSecond > demand * (1 + MAX_RETRY_FRACTION) || !Number.isFinite(offeredUtilization)) return null;
    const maxQueued = (station.queueLimit ?? Number.POSITIVE_INFINITY) * queueCountOf(station);
    if (!saturates(offeredUtilization)) {
      const bursts = shortBursts()[index];
      const backlog = bursts == null ? null : fluidBacklog(shortBurstPhases(bursts, offeredUtilization));
      // Idle servers absorb a burst whose backlog would be shorter than one service time.
      if (backlog === null || backlog.maxDelayMs < result.meanServiceMs) return null;
      return reportOf("bursty", backlog, capacityPerSecond, maxQueued);
    }
    // Demand that doesn't arrive is queued upstream if another station is saturated. Otherwise, it was rejected.
    const isQueuedUpstream = result.saturated && saturatedCount > 1;
    const maxUtilization = isQueuedUpstream ? offeredUtilization : arrivalsPerSecond / capacityPerSecond;
    const worst = worstPeak(peakLoadsAt(index, offeredUtilization), offeredUtilization, maxUtilization);
    return worst === null ? null : reportOf(worst.pattern, worst.backlog, overloadedCapacity(result), maxQueued);
  };
}

function shortBurstPhases({ rise, drop, correlationMs }: StationBursts, utilization: number): readonly LoadPhase[] {
  return [
    { durationMs: (correlationMs * (rise + drop)) / rise, utilization: utilization * (1 + rise) },
    { durationMs: (correlationMs * (rise + drop)) / drop, utilization: utilization * (1 - drop) },
  ];
}

/**
 * Returns the cycle with the largest backlog. Journeys with the same cycle peak together. During one cycle, journeys with
 * a longer cycle stay at their peak, and those with a shorter one count at their mean.
 */
function worstPeak(loads: readonly PeakLoad[], peakUtilization: number, maxUtilization: number) {
  let worst: { readonly pattern: PeakPattern["pattern"]; readonly backlog: FluidBacklog } | null = null;
  for (const [key, arrivals] of new Map(loads.map((load) => [cycleKeyOf(load.arrivals), load.arrivals]))) {
    let [mean, rise] = [peakUtilization, 0];
    for (const load of loads) {
      const isSame = cycleKeyOf(load.arrivals) === key;
      if (isSame || cycleMsOf(load.arrivals) < cycleMsOf(arrivals)) mean -= load.peak - load.mean;
      if (isSame) rise += load.peak - load.mean;
    }
    const backlog = fluidBacklog(
      phasesOf(arrivals).map(({ durationMs, utilization }) => ({
        durationMs,
        utilization: Math.min(maxUtilization, mean + rise * utilization),
      })),
    );
    if (backlog !== null && backlog.maxDelayMs > (worst?.backlog.maxDelayMs ?? 0))
      worst = { pattern: arrivals.pattern, backlog };
  }
  return worst;
}

function cycleMsOf(arrivals: PeakPattern): number {
  return arrivals.pattern === "daily" ? arrivals.periodMs : arrivals.meanBurstMs / arrivals.burstShare;
}

function cycleKeyOf(arrivals: PeakPattern): string {
  return `${cycleMsOf(arrivals)} ${arrivals.pattern === "daily" ? "" : arrivals.burstShare}`;
}

/** Returns the pattern's shape, in which 0 is the mean rate and 1 is the peak. */
function phasesOf(arrivals: PeakPattern): readonly LoadPhase[] {
  if (arrivals.pattern === "daily") {
    return Array.from({ length: DAILY_PHASES }, (_, phase) => ({
      durationMs: arrivals.periodMs / DAILY_PHASES,
      utilization: -Math.cos((2 * Math.PI * (phase + 0.5)) / DAILY_PHASES),
    }));
  }
  const { meanBurstMs, burstShare } = arrivals;
  return [
    { durationMs: meanBurstMs, utilization: 1 },
    { durationMs: cycleMsOf(arrivals) - meanBurstMs, utilization: -burstShare / (1 - burstShare) },
  ];
}

/** Returns the capacity of the overloaded queues, which is less than the total if the load is uneven. */
function overloadedCapacity({ arrivalsPerSecond, capacityPerSecond, backlogGrowthPerSecond }: StationResult): number {
  const excess = arrivalsPerSecond / capacityPerSecond - 1;
  return excess > 1e-6 && backlogGrowthPerSecond > 0 ? backlogGrowthPerSecond / excess : capacityPerSecond;
}

function reportOf(
  pattern: PeakPattern["pattern"],
  { points, ...times }: FluidBacklog,
  capacityPerSecond: number,
  maxQueued: number,
): PeakBacklogReport | null {
  const maxBacklog = (times.maxDelayMs * capacityPerSecond) / 1000;
  if (!(maxBacklog >= 1 && maxBacklog <= maxQueued)) return null;
  const stride = Math.ceil(points.length / MAX_TIMELINE_POINTS);
  const timeline = points
    .filter(({ atMs }, index) => index % stride === 0 || atMs === times.overloadMs || index === points.length - 1)
    .map(({ atMs, delayMs }) => ({ atMs, backlog: (delayMs * capacityPerSecond) / 1000 }));
  return { pattern, maxBacklog, ...times, timeline };
}
