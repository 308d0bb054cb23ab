import { sumBy } from "#src/core/util/collections.ts";
import { streamOrigins } from "../flow/stream-origins.ts";
import { solveTraffic, type Traffic } from "../flow/traffic-equations.ts";
import { scaledStation } from "../sizing/autoscaling.ts";
import type { PreparedModel, StationUsage } from "./prepared-model.ts";

/** Bursts in a station's arrivals. The rate alternates between 1 + `rise` and 1 − `drop` times its mean. */
export interface StationBursts {
  readonly rise: number;
  readonly drop: number;
  /** Time over which the rate's autocorrelation falls by a factor of e. */
  readonly correlationMs: number;
}

/** Bursts that change the rate by less than this fraction are ignored. */
const MIN_RISE = 1e-6;

/**
 * Returns the bursts that reach each station at `factor` × the traffic. A station that a burst overloads passes it on
 * at its own capacity for longer, so that the variance of the request count over long periods stays the same.
 */
export function findStationBursts(
  prepared: PreparedModel,
  traffic: Traffic,
  factor: number,
): readonly (StationBursts | null)[] {
  const { order, into } = streamOrigins(prepared);
  const bursts = mergeJourneyBursts(prepared);
  const passedFractions = bursts.map(() => 1);
  for (const index of order) {
    const [offered, station, usage] = [bursts[index], prepared.model.stations[index], prepared.stations[index]];
    if (offered == null || station === undefined || usage === undefined) continue;
    let arriving = 1;
    for (const { origin, fraction } of into[index] ?? []) arriving -= fraction * (1 - (passedFractions[origin] ?? 1));
    const rise = offered.rise * arriving;
    // A full queue drops the top of a burst instead of delaying it.
    const isDelayed = (into[index] ?? []).every(({ origin }) => prepared.model.stations[origin]?.queueLimit === null);
    const correlationMs = offered.correlationMs / (isDelayed ? arriving : 1);
    bursts[index] = rise > MIN_RISE ? { ...offered, rise, correlationMs } : null;
    const busy = factor * busyServersOf(usage, traffic);
    const { servers, queues } = scaledStation(station, busy);
    passedFractions[index] = Math.min(arriving, Math.max(0, (servers * queues) / busy - 1) / offered.rise);
  }
  return bursts;
}

/**
 * Merges the independent bursts of each station's journeys into one process with the same variance, skewness, and
 * correlation time of the rate. The result is exact for one journey.
 */
function mergeJourneyBursts(prepared: PreparedModel): (StationBursts | null)[] {
  const sums = prepared.stations.map(() => ({ variance: 0, skew: 0, correlationMs: 0 }));
  prepared.model.journeys.forEach(({ bursts }, journey) => {
    if (bursts === undefined) return;
    const { burstFactor, burstShare, meanBurstMs } = bursts;
    const fractions = journeyLoadFractions(prepared, journey);
    sums.forEach((sum, station) => {
      const rise = (fractions[station] ?? 0) * (burstFactor - 1);
      const drop = (rise * burstShare) / (1 - burstShare);
      sum.variance += rise * drop;
      sum.skew += rise * drop * (rise - drop);
      sum.correlationMs += rise * drop * meanBurstMs * (1 - burstShare);
    });
  });
  return sums.map(({ variance, skew, correlationMs }) => {
    if (!(variance > 0)) return null;
    const half = skew / variance / 2;
    const rise = half + Math.sqrt(half * half + variance);
    return rise > MIN_RISE
      ? { rise, drop: Math.min(1, variance / rise), correlationMs: correlationMs / variance }
      : null;
  });
}

const cache = new WeakMap<Traffic, Map<number, readonly number[]>>();

/** Returns the fraction of each station's offered load that comes from one journey. It doesn't vary with load. */
export function journeyLoadFractions(prepared: PreparedModel, journey: number): readonly number[] {
  const { model, graph, conditions, unthrottled, stations } = prepared;
  const byJourney = cache.getOrInsertComputed(unthrottled, () => new Map());
  return byJourney.getOrInsertComputed(journey, () => {
    const own = solveTraffic({ ...model, journeys: model.journeys.slice(journey, journey + 1) }, graph, conditions, 1);
    return stations.map((usage, index) => {
      // The time that a blocking visit takes depends on the load, so those visits count equally.
      const loadOf = (traffic: Traffic): number =>
        usage.holds.length > 0 ? (traffic.arrivals[index] ?? 0) : busyServersOf(usage, traffic);
      const total = loadOf(unthrottled);
      return total > 0 ? Math.min(1, loadOf(own) / total) : 0;
    });
  });
}

/** Returns the offered load in erlangs of the steps that don't block on calls. */
function busyServersOf({ works }: StationUsage, { arrivalsByStep }: Traffic): number {
  return sumBy(works, (step) => ((arrivalsByStep.get(step) ?? 0) * step.demand.meanMs) / 1000);
}
