import type { Traffic } from "#src/core/engine/flow/traffic-equations.ts";
import type { LayeredStation, Pool } from "#src/core/engine/layered/layered-station.ts";
import type { ParallelWaitFn } from "#src/core/engine/layered/pool-network.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import type { PreparedModel } from "../prepared-model.ts";
import { visitCounter } from "../program-sum.ts";
import { arrivalScvOf, queueGroupsOf } from "../queue-groups.ts";
import type { StationState } from "../station-types.ts";
import { meanOverBodies, meanTimeEstimator } from "./pool-mean-times.ts";
import type { SharedWaits } from "./shared-station-delays.ts";
import { bodiesOf, type PoolMember, type WorkerPool } from "./worker-pools.ts";

/** Solver input for a worker pool and its callees (a layered queueing network). */
export interface PoolProblem {
  readonly root: Pool;
  /** Maps each index in the network to a station index in the model. */
  readonly stations: readonly number[];
  readonly parallelWait: ParallelWaitFn;
}

/** A station is ignored if its visits per request, or its fraction of the pool's time, are below this value. */
const NEGLIGIBLE = 1e-9;

/**
 * Builds the solver input for a pool and its callees.
 * @param states each resource's results without queueing
 * @param cycles the pool's request rate in `traffic`
 * @param shared the pool's callees that other callers also use
 */
export function buildPoolProblem(
  prepared: PreparedModel,
  pool: WorkerPool,
  own: Pick<LayeredStation, "serviceMs" | "scv" | "queueGroups">,
  { states, traffic, cycles }: { states: readonly StationState[]; traffic: Traffic; cycles: number },
  shared: ReadonlyMap<number, SharedWaits> = new Map(),
): PoolProblem {
  const stations = [pool.station];
  const visitsOf = (station: number): number => (traffic.arrivals[station] ?? 0) / cycles;
  const members = [...pool.members, ...pool.shared.filter(({ station }) => shared.has(station))];
  const childrenOf = (home: number): readonly LayeredStation[] =>
    members.filter((member) => member.parentPool === home).flatMap(toLayeredStation);
  const toLayeredStation = ({ station, parentPool, viaPool }: PoolMember): readonly LayeredStation[] => {
    const [spec, state] = [prepared.model.stations[station], states[station]];
    if (spec === undefined || state === undefined) return [];
    const within = shared.get(station)?.inPoolNetwork(parentPool);
    const visits =
      within === undefined
        ? visitsOf(station)
        : within.visits * (parentPool === pool.station ? 1 : visitsOf(parentPool));
    if (!(visits > NEGLIGIBLE && visits * state.meanServiceMs > NEGLIGIBLE * own.serviceMs)) return [];
    const stationIndex = stations.push(station) - 1;
    const isViaPool = viaPool !== null && stations.includes(viaPool);
    const visitsPerCall = isViaPool
      ? meanOverBodies(prepared, viaPool, traffic, visitCounter(prepared.model, station, false))
      : 0;
    const fraction = isViaPool ? Math.min(1 - NEGLIGIBLE, (visitsPerCall * visitsOf(viaPool)) / visitsOf(station)) : 0;
    return [
      {
        stationIndex,
        queueGroups: queueGroupsOf(spec),
        ...within,
        visits: rounded(visits),
        serviceMs: rounded(state.meanServiceMs),
        scv: rounded(within?.scv ?? state.serviceScv),
        arrivalScv: arrivalScvOf(spec),
        viaPool:
          isViaPool && fraction > NEGLIGIBLE
            ? {
                pool: stations.indexOf(viaPool),
                fraction: rounded(fraction),
                isFirst: callsPoolFirst(prepared, { station, parentPool, viaPool }, visitsPerCall),
              }
            : null,
        children: within !== undefined || prepared.stations[station]?.holds.length === 0 ? null : childrenOf(station),
      },
    ];
  };
  const { serviceMs, scv, queueGroups } = own;
  const times = { serviceMs: rounded(serviceMs), scv: rounded(scv) };
  const root = {
    ...times,
    queueGroups,
    stationIndex: 0,
    visits: 1,
    arrivalScv: 1,
    viaPool: null,
    children: childrenOf(pool.station),
  };
  return {
    root,
    stations,
    parallelWait: pool.hasForks ? createParallelWaitFn(prepared, stations, traffic) : noParallelWait,
  };
}

const noParallelWait: ParallelWaitFn = () => null;

/** Whether the parent pool's requests call the resource directly only after they've been through the nested pool. */
function callsPoolFirst(
  prepared: PreparedModel,
  { station, parentPool, viaPool }: PoolMember & { readonly viaPool: number },
  visitsPerCall: number,
): boolean {
  const stationVisits = visitCounter(prepared.model, station, false);
  const poolVisits = visitCounter(prepared.model, viaPool, false);
  const stepsOf = (step: Program): readonly Program[] =>
    step.op === "sequence" ? step.steps.flatMap(stepsOf) : [step];
  return bodiesOf(prepared, parentPool).every((body) => {
    for (const step of stepsOf(body)) {
      if (stationVisits(step) > visitsPerCall * poolVisits(step) + NEGLIGIBLE) return false;
      if (poolVisits(step) >= 1) break;
    }
    return true;
  });
}

/** Rounds off floating-point noise so that different loads produce the same cache key. */
function rounded(value: number): number {
  return roundToDigits(value, 13);
}

function createParallelWaitFn(prepared: PreparedModel, stations: readonly number[], traffic: Traffic): ParallelWaitFn {
  const networkIndices = new Map(stations.map((station, stationIndex) => [station, stationIndex]));
  const timeOf = (pool: number, waitMs: (stationIndex: number) => number): number => {
    const sum = meanTimeEstimator(prepared.model, (station) =>
      networkIndices.has(station) ? waitMs(networkIndices.get(station) ?? 0) : 0,
    );
    return meanOverBodies(prepared, stations[pool] ?? -1, traffic, sum);
  };
  const unloadedMs: number[] = [];
  return (pool, waitMs) => {
    unloadedMs[pool] ??= timeOf(pool, () => 0);
    return timeOf(pool, waitMs) - unloadedMs[pool];
  };
}
