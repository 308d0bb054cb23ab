import { serviceTimeDistribution } from "#src/core/engine/latency/service-time-distribution.ts";
import { type OpenPoolSolution, type PoolArrivals, solveOpenPool } from "#src/core/engine/layered/open-pool.ts";
import { PoolNetwork, type SolvedPool } from "#src/core/engine/layered/pool-network.ts";
import type { Station } from "#src/core/engine/model/analysis-model.ts";
import { serverCountOf } from "#src/core/engine/model/model-queries.ts";
import { scaledStation } from "#src/core/engine/sizing/autoscaling.ts";
import { keyBy, minOf } from "#src/core/util/collections.ts";
import { GenerationalCache } from "#src/core/util/generational-cache.ts";
import { mixWeighted } from "../outcome.ts";
import type { PreparedModel } from "../prepared-model.ts";
import { queueGroupsOf } from "../queue-groups.ts";
import type { Demand, StationState } from "../station-types.ts";
import {
  capAtOpenWait,
  layeredAccuracy,
  layeredAccuracyAt,
  MIN_SATURATED_FRACTION,
  noWait,
  openVariabilityFactor,
  twoMomentLayeredAccuracy,
  waitFromMetrics,
  withBoundedWait,
  withCorrelatedWait,
  withOpenPoolCorrection,
  withPacedTail,
} from "./pool-limited-delays.ts";
import { buildPoolProblem, type PoolProblem } from "./pool-network-input.ts";
import { type EvaluationFlows, type SharedWaits, solveSharedWaits } from "./shared-station-delays.ts";
import { type PoolMember, stationsIn, type WorkerPool } from "./worker-pools.ts";

interface PoolCallbacks {
  readonly stations: StationState[];
  /** Solves a resource on its own at a fixed arrival rate. `demands` overrides its workload. */
  solve(station: number, demands?: readonly Demand[]): StationState;
  demandsAt(station: number): readonly Demand[];
  reevaluatePool(pool: WorkerPool): void;
}

interface CachedSolution {
  readonly key: string;
  readonly network: PoolNetwork;
  readonly solved: SolvedPool;
}

/** Queueing behind a pool is negligible if it adds less than this fraction to the time that a server is blocked. */
const MAX_DOWNSTREAM_WAIT = 1e-3;

/** Caches each pool's last solution, which depends on load only if the pool shares stations with other callers. */
const lastSolved = new WeakMap<WorkerPool, CachedSolution>();
/** Shares solutions between models, because most changes to a design leave most of its pools as they are. */
const recentlySolved = new GenerationalCache<CachedSolution>(32);

/**
 * Computes queueing delays for worker pools whose servers block on downstream calls. Each pool takes three steps:
 * 1. Compute how long a request blocks a server if nothing queues downstream, even at shared resources.
 * 2. Compute the callees' queueing delays, with concurrency capped at the pool size (a closed network).
 * 3. Reevaluate the callees with those delays.
 */
export class BlockingPoolSolver {
  private readonly pools: ReadonlyMap<number, WorkerPool>;
  /**
   * For each resource that a pool calls, a function that corrects its queueing delay for the pool's concurrency limit.
   */
  private readonly bounds = new Map<number, (open: StationState) => StationState>();
  private readonly open: StationState[] = [];
  private readonly shared = new Map<number, SharedWaits>();
  private readonly flows: EvaluationFlows;
  private readonly prepared: PreparedModel;
  private readonly callbacks: PoolCallbacks;

  constructor(prepared: PreparedModel, pools: readonly WorkerPool[], flows: EvaluationFlows, callbacks: PoolCallbacks) {
    this.flows = flows;
    this.prepared = prepared;
    this.callbacks = callbacks;
    // Skip pools that a fixed number of users visit. Their delays come from the closed-network solver.
    const openPools = pools.filter((pool) => !hasClosedUsers(prepared, pool));
    this.pools = keyBy(openPools, (pool) => pool.station);
    for (const station of openPools.flatMap(stationsIn)) this.bounds.set(station, withoutWait);
  }

  isBehindPool(station: number): boolean {
    return this.bounds.has(station) || this.prepared.sharedStations.has(station);
  }

  /** Corrects a resource's queueing delay for the concurrency limits of the pools that call it. */
  applyBounds(station: number, open: StationState): StationState {
    const bound = this.bounds.get(station);
    if (bound === undefined) {
      const shared = solveSharedWaits(this.prepared, station, open, this.flows);
      if (shared !== null) this.shared.set(station, shared);
      return shared?.state ?? open;
    }
    this.open[station] = open;
    return bound(open);
  }

  /**
   * Computes queueing at a pool and the resources that it calls. Returns null if the pool must be solved on its own.
   */
  solve(station: number): StationState | null {
    const { traffic, conditions, factor } = this.flows;
    const pool = this.pools.get(station);
    const spec = this.prepared.model.stations[station];
    if (pool === undefined || spec === undefined) return null;
    const shared = pool.shared.filter((member) => this.shared.has(member.station));
    if (shared.length + stationsIn(pool).length === 0) return null;
    if (shared.length > 0) {
      this.updateSharedStations(pool, ({ byJourney: _, ...state }) => withoutWait(state));
      this.callbacks.reevaluatePool(pool);
    }
    const arrivals = traffic.arrivals[station] ?? 0;
    const cycles = arrivals * (conditions.completed[station] ?? 1);
    const baseHolding = mixHoldingTimes(this.callbacks.demandsAt(station));
    if (baseHolding === null || !(cycles > 0 && baseHolding.meanMs > 0)) return this.clearBounds(pool);
    const own = {
      serviceMs: baseHolding.meanMs,
      scv: baseHolding.varianceMs2 / baseHolding.meanMs ** 2,
      queueGroups: queueGroupsOf(spec),
    };
    const states = this.callbacks.stations;
    const problem = buildPoolProblem(this.prepared, pool, own, { states, traffic, cycles }, this.shared);
    const { network, solved } = solveCached(pool, problem);
    if (!Number.isFinite(solved.saturationPopulation)) return this.clearBounds(pool);
    const open = solveOpenPool(solved, arrivalsOf(spec, (factor * arrivals) / 1000));
    const isRarelySaturated = open.saturatedFraction < MIN_SATURATED_FRACTION;
    // Even a rarely saturated pool must be solved with its callees if they include other pools.
    const isBounding = ({ station: inner }: PoolMember) =>
      this.prepared.workerPools.some((other) => other.station === inner);
    const hasInner = shared.some(({ parentPool }) => parentPool !== station) || pool.members.some(isBounding);
    if (isRarelySaturated && !hasInner) return this.clearBounds(pool);
    // A pool's result is only as accurate as the delays at the resources that it shares.
    const usesTwoMoments = shared.some(
      (other) => this.shared.get(other.station)?.state.solution?.exactness === twoMomentLayeredAccuracy,
    );
    this.setBounds(problem, network, open, { forks: pool.hasForks, usesTwoMoments });
    this.reevaluate(pool);
    if (isRarelySaturated) return null;
    const holding = mixHoldingTimes(this.callbacks.demandsAt(station));
    if (holding === null) return null;
    // The network solution assumes the maximum instance count, so discard it if fewer instances are running.
    const inUse = scaledStation(spec, (factor * arrivals * holding.meanMs) / 1000);
    if (serverCountOf(inUse) < serverCountOf(spec)) return null;
    const distribution = serviceTimeDistribution(open.saturatedHoldMs, Math.sqrt(solved.dispersionIndex));
    const saturatedState = this.callbacks.solve(station, [{ ratePerSecond: factor * arrivals, distribution }]);
    return withOpenPoolCorrection(
      saturatedState,
      open,
      holding,
      usesTwoMoments ? twoMomentLayeredAccuracy : layeredAccuracy,
    );
  }

  private setBounds(
    { stations }: PoolProblem,
    { stations: parts, variabilityFactors, saturatedHoldMs }: PoolNetwork,
    { metrics, saturatedFraction }: OpenPoolSolution,
    { forks, usesTwoMoments }: { readonly forks: boolean; readonly usesTwoMoments: boolean },
  ) {
    /** Per nested pool: the factor by which the cap reduced its delay, or that of a pool behind it. */
    const reductions: number[] = [];
    for (const station of parts.slice(1).filter(({ inelasticLoadRatio }) => inelasticLoadRatio === undefined)) {
      const heavyLoadFactor = variabilityFactors[station.stationIndex] ?? 1;
      this.bounds.set(stations[station.stationIndex] ?? -1, (open) => {
        // At light load, modeling each queue on its own is more accurate than approximating from means and variances.
        const isSimple = station.children === null && station.viaPool === null && !forks;
        const lightLoadFactor = (isSimple ? openVariabilityFactor(open, station) : null) ?? heavyLoadFactor;
        const networkWait = waitFromMetrics(
          metrics,
          station,
          lightLoadFactor + saturatedFraction * (heavyLoadFactor - lightLoadFactor),
        );
        // A nested pool is a simple queue if nothing queues behind it. Otherwise, its delay follows the queue behind it.
        const { children, stationIndex, serviceMs } = station;
        const isLast = children === null || open.meanServiceMs <= serviceMs * (1 + MAX_DOWNSTREAM_WAIT);
        const reduction = minOf(children ?? [], (child) => reductions[child.stationIndex] ?? 1, 1);
        const wait = isLast
          ? withPacedTail(station, parts, capAtOpenWait(open, networkWait))
          : {
              ...networkWait,
              waitProbability: networkWait.waitProbability * reduction,
              conditionalMeanMs: networkWait.conditionalMeanMs * reduction,
            };
        if (children !== null && networkWait.conditionalMeanMs > 0)
          reductions[stationIndex] = wait.conditionalMeanMs / networkWait.conditionalMeanMs;
        return withCorrelatedWait(
          saturatedHoldMs[station.stationIndex],
          withBoundedWait(open, wait, usesTwoMoments ? twoMomentLayeredAccuracy : layeredAccuracyAt(station, parts)),
        );
      });
    }
  }

  private clearBounds(pool: WorkerPool): null {
    for (const station of stationsIn(pool)) this.bounds.set(station, (open) => open);
    this.reevaluate(pool);
    return null;
  }

  private updateSharedStations(pool: WorkerPool, transform: (state: StationState) => StationState): void {
    for (const { station } of pool.shared) {
      const state = this.shared.get(station)?.state;
      if (state !== undefined) this.callbacks.stations[station] = transform(state);
    }
  }

  private reevaluate(pool: WorkerPool): void {
    this.updateSharedStations(pool, (state) => state);
    for (const station of stationsIn(pool)) {
      const open = this.open[station];
      if (open !== undefined) this.callbacks.stations[station] = this.applyBounds(station, open);
    }
    this.callbacks.reevaluatePool(pool);
  }
}

function withoutWait(open: StationState): StationState {
  return withBoundedWait(open, noWait);
}

function hasClosedUsers({ closedWaits }: PreparedModel, pool: WorkerPool): boolean {
  return closedWaits.size > 0 && [pool.station, ...stationsIn(pool)].some((station) => closedWaits.has(station));
}

/** Returns the distribution of time that requests block a server. Null if none arrive or some block forever. */
function mixHoldingTimes(demands: readonly Demand[]) {
  if (demands.some(({ ratePerSecond, distribution }) => ratePerSecond > 0 && distribution === null)) return null;
  return mixWeighted(demands.map(({ ratePerSecond, distribution }) => ({ weight: ratePerSecond, distribution })));
}

function solveCached(pool: WorkerPool, { root, parallelWait }: PoolProblem): CachedSolution {
  const key = JSON.stringify(root);
  const last = lastSolved.get(pool);
  if (last?.key === key) return last;
  const solve = (): CachedSolution => {
    const network = new PoolNetwork(root, parallelWait);
    return { key, network, solved: network.solve(root) };
  };
  // The key doesn't describe parallel calls.
  const solved = pool.hasForks ? solve() : recentlySolved.getOrCreate(key, solve);
  lastSolved.set(pool, solved);
  return solved;
}

function arrivalsOf(station: Station, perMs: number): PoolArrivals {
  const { count: lines = 1, servers = 1 } = queueGroupsOf(station)[0] ?? {};
  const { queueLimit, patienceMs, dispatch, queues } = station;
  const mergedQueues = dispatch === "shared-queue" ? 1 : queues / lines;
  return {
    perMs,
    queues: lines,
    servers,
    patienceMs,
    queueLimit: queueLimit === null ? null : queueLimit * mergedQueues,
  };
}
