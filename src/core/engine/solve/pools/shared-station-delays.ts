import type { OutcomeProbabilities } from "#src/core/engine/flow/outcome-probabilities.ts";
import type { Traffic } from "#src/core/engine/flow/traffic-equations.ts";
import { addMetrics, type PopulationMetrics, zeroMetrics } from "#src/core/engine/layered/flow-equivalent-server.ts";
import type { LayeredStation } from "#src/core/engine/layered/layered-station.ts";
import { SharedQueue } from "#src/core/engine/layered/shared-queue.ts";
import { MIN_VARIABILITY_FACTOR } from "#src/core/engine/layered/variability-factors.ts";
import { minOf, sum, sumBy, unique } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import type { PreparedModel } from "../prepared-model.ts";
import { arrivalScvOf, queueGroupsOf } from "../queue-groups.ts";
import type { StationState } from "../station-types.ts";
import {
  capAtOpenWait,
  layeredAccuracy,
  MIN_SATURATED_FRACTION,
  openVariabilityFactor,
  twoMomentLayeredAccuracy,
  waitFromMetrics,
  withBoundedWait,
} from "./pool-limited-delays.ts";
import { meanOverBodies } from "./pool-mean-times.ts";
import type { CallingPool, SharedStation } from "./shared-stations.ts";

/** Request rates and outcome probabilities. `factor` scales the rates. */
export interface EvaluationFlows {
  readonly traffic: Traffic;
  readonly conditions: OutcomeProbabilities;
  readonly factor: number;
}

/** Queueing results for a resource that's shared by worker pools that sometimes saturate. */
export interface SharedWaits {
  readonly state: StationState;
  /** Returns the resource's parameters as one calling pool sees them. `visits` is per request of that pool. */
  inPoolNetwork(pool: number): Pick<LayeredStation, "visits" | "queueGroups" | "inelasticLoadRatio" | "scv">;
}

/** A pool's request rate to a shared resource, and the number of pool servers that are busy without queueing. */
interface CallerFlow {
  readonly caller: CallingPool;
  readonly perMs: number;
  readonly busyServers: number;
}

/** A caller with less than this fraction of the arrivals is ignored as rounding error. */
const ROUNDING = 1e-9;
/** A queue almost never exceeds its mean length by this many standard deviations. */
const DEVIATIONS = 5;

/**
 * Computes queueing at a resource that several callers share. Returns null if pool sizes have no effect, because no
 * calling pool saturates or they don't limit its queue.
 */
export function solveSharedWaits(prepared: PreparedModel, station: number, open: StationState, flows: EvaluationFlows) {
  const [shared, spec] = [prepared.sharedStations.get(station), prepared.model.stations[station]];
  const { solution, meanServiceMs: serviceMs } = open;
  // If the resource also blocks on calls, assume that the time it blocks is exponentially distributed.
  const isBlocking = prepared.stations[station]?.holds.length !== 0;
  const scv = isBlocking ? 1 : open.serviceScv;
  if (shared === undefined || spec === undefined || solution === null || !(serviceMs > 0)) return null;
  if (!solution.saturated && solution.waitProbability < MIN_SATURATED_FRACTION) return null;
  const allPerMs = open.arrivalsPerSecond / 1000;
  const callerFlows = flowsOf(prepared, shared, flows).filter(({ perMs }) => perMs > ROUNDING * allPerMs);
  const openPerMs = Math.max(0, allPerMs - sumBy(callerFlows, ({ perMs }) => perMs));
  const lines = queueGroupsOf(spec);
  const layeredStation: LayeredStation = {
    ...standalone,
    serviceMs,
    scv,
    queueGroups: lines,
    arrivalScv: arrivalScvOf(spec),
  };
  const heavyLoadFactor = Math.max(MIN_VARIABILITY_FACTOR, (layeredStation.arrivalScv + scv) / 2);
  if (callerFlows.length === 0 || !isBounded(layeredStation, shared, openPerMs, spec.queueLimit)) return null;
  const nestedWaitMs = isBlocking ? serviceMs - shared.workMs / (prepared.unthrottled.arrivals[station] ?? 0) : 0;
  const solved = lines.map(({ fraction, servers }) => {
    const callerPools = callerFlows.map(({ caller, perMs, busyServers }) => {
      const localLoad = fraction * perMs * serviceMs;
      const size = exponentialSize(prepared, station, caller, layeredStation);
      const otherLoad = busyServers + perMs * nestedWaitMs - localLoad;
      return { size, localLoad, otherLoad: Math.max(otherLoad, ROUNDING * busyServers) };
    });
    return new SharedQueue(servers, fraction * openPerMs * serviceMs, callerPools);
  });
  const saturatedFraction = Math.max(
    ...solved.flatMap((queue) => callerFlows.map((_, index) => queue.saturatedFraction(index))),
  );
  if (!(saturatedFraction >= MIN_SATURATED_FRACTION)) return null;
  const lightLoadFactor = openVariabilityFactor(open, layeredStation) ?? heavyLoadFactor;
  const metricsByCaller = [...callerFlows.keys(), -1].map((index) => mixAcrossQueues(layeredStation, solved, index));
  const accuracy = isBlocking || Math.abs(scv - 1) > 0.1 ? twoMomentLayeredAccuracy : layeredAccuracy;
  const stateForRates = (rates: readonly number[]): StationState => {
    const metrics = zeroMetrics(4);
    for (const [index, rate] of rates.entries()) addMetrics(metrics, metricsByCaller[index], rate);
    const wait = waitFromMetrics(
      metrics,
      layeredStation,
      lightLoadFactor + saturatedFraction * (heavyLoadFactor - lightLoadFactor),
    );
    const state = { ...open, correlatedWaitDistribution: undefined };
    return withBoundedWait(state, capAtOpenWait(open, wait), accuracy);
  };
  const journeys = ratesByJourney(prepared, shared, callerFlows, allPerMs, flows.traffic);
  const byJourney =
    journeys.length > 1 ? new Map(journeys.map(([journey, rates]) => [journey, stateForRates(rates)])) : null;
  const inPoolNetwork: SharedWaits["inPoolNetwork"] = (pool) => {
    const index = callerFlows.findIndex(({ caller }) => caller.pool === pool);
    const caller = callerFlows[index]?.caller;
    if (caller === undefined) return { visits: 0, queueGroups: lines, scv };
    const available = solved.map((queue) => queue.capacityAvailableTo(index));
    const ratios = available.map(({ busy, inelasticLoad }) => inelasticLoad / (busy.at(-1) ?? 1));
    return {
      scv: scvFor(caller, scv),
      visits: meanOverBodies(prepared, pool, flows.traffic, caller.visits),
      queueGroups: lines.map((queue, group) => ({ ...queue, busy: available[group]?.busy ?? [] })),
      inelasticLoadRatio: sumBy(lines, ({ fraction, count }, group) => fraction * count * (ratios[group] ?? 0)),
    };
  };
  const state = stateForRates([...callerFlows.map(({ perMs }) => perMs), openPerMs]);
  return { state: byJourney === null ? state : { ...state, byJourney }, inPoolNetwork } satisfies SharedWaits;
}

const standalone = { stationIndex: 0, visits: 1, children: null, viaPool: null };

function flowsOf(prepared: PreparedModel, { callers }: SharedStation, flows: EvaluationFlows): readonly CallerFlow[] {
  const { traffic, conditions, factor } = flows;
  return callers.map((caller) => {
    const { pool, visits, timeMs } = caller;
    const cycles = (factor * (traffic.arrivals[pool] ?? 0) * (conditions.completed[pool] ?? 1)) / 1000;
    const [perMs = 0, busyServers = 0] = [visits, timeMs].map(
      (measure) => cycles * meanOverBodies(prepared, pool, traffic, measure),
    );
    return { caller, perMs, busyServers };
  });
}

/**
 * Returns true if the station rejects nothing and keeps up with timeouts even when all its callers' workers wait on it.
 */
function isBounded(
  { queueGroups, serviceMs }: LayeredStation,
  shared: SharedStation,
  openPerMs: number,
  queueLimit: number | null,
) {
  const total = sumBy(shared.callers, ({ size }) => size);
  return queueGroups.every(({ fraction, servers }) => {
    const busy = (fraction * openPerMs * serviceMs) / servers;
    const maxLength = (total + DEVIATIONS * Math.sqrt(total * busy)) / (1 - busy);
    const timeoutLoad = (fraction * total * serviceMs) / shared.timeoutMs / servers;
    return busy + timeoutLoad < 1 - 1e-6 && (queueLimit === null || maxLength <= queueLimit + servers + 1e-3);
  });
}

/**
 * Returns the pool size that would give the same throughput if service times were exponential. It's computed at the
 * station's saturation load, so it doesn't depend on the current load.
 */
function exponentialSize(
  prepared: PreparedModel,
  station: number,
  caller: CallingPool,
  layeredStation: LayeredStation,
): number {
  const { unthrottled, sharedStations } = prepared;
  const { pool, size, timeMs } = caller;
  const workMs = sharedStations.get(station)?.workMs ?? 0;
  const servers = minOf(layeredStation.queueGroups, (queue) => queue.servers / queue.fraction);
  const holdMs = (unthrottled.arrivals[pool] ?? 0) * meanOverBodies(prepared, pool, unthrottled, timeMs);
  const busy = Math.min(size, (servers * holdMs) / workMs);
  const variabilityFactor = Math.max(
    MIN_VARIABILITY_FACTOR,
    (layeredStation.arrivalScv + scvFor(caller, layeredStation.scv)) / 2,
  );
  return roundToDigits(busy + (size - busy) / variabilityFactor, 12);
}

/**
 * Moves service time variability (variance / mean²) toward 1 for a small pool, whose callers take turns regardless of
 * variability.
 */
function scvFor({ size }: CallingPool, scv: number): number {
  return 1 + ((scv - 1) * size) / (size + 1);
}

function mixAcrossQueues(
  { queueGroups, serviceMs }: LayeredStation,
  solved: readonly SharedQueue[],
  pool: number,
): PopulationMetrics {
  const metrics = zeroMetrics(4);
  for (const [index, { fraction, count }] of queueGroups.entries())
    addMetrics(metrics, solved[index]?.waitMetricsFor(pool), fraction * count);
  return metrics.map((value, index) => value * serviceMs ** Math.max(0, index - 1));
}

/** Returns each journey's request rate to the resource through each calling pool, followed by its direct rate. */
function ratesByJourney(
  { model, stations }: PreparedModel,
  { routines }: SharedStation,
  callerFlows: readonly CallerFlow[],
  allPerMs: number,
  { visits, arrivalsByStep }: Traffic,
): readonly (readonly [number, readonly number[]])[] {
  const journeyOf = (routine: number): number => model.routines[routine]?.journey ?? -1;
  const journeyFraction = (journey: number, rates: readonly (readonly [routine: number, rate: number])[]): number =>
    sumBy(rates, ([routine, rate]) => (journeyOf(routine) === journey ? rate : 0)) / sumBy(rates, ([, rate]) => rate);
  const visitRates = routines.map((routine) => [routine, visits[routine] ?? 0] as const).filter(([, rate]) => rate > 0);
  const sent = callerFlows.map(({ caller }) =>
    (stations[caller.pool]?.holds ?? []).map(
      ({ step, routine }) => [routine, (arrivalsByStep.get(step) ?? 0) * caller.visits(step.body)] as const,
    ),
  );
  return unique(visitRates.map(([routine]) => journeyOf(routine))).map((journey) => {
    const rates = callerFlows.map(({ perMs }, index) => perMs * journeyFraction(journey, sent[index] ?? []));
    return [journey, [...rates, Math.max(0, allPerMs * journeyFraction(journey, visitRates) - sum(rates))]];
  });
}
