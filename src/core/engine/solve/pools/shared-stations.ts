import { isFork, someStep, usesStation } from "#src/core/engine/flow/program-walk.ts";
import type { Traffic } from "#src/core/engine/flow/traffic-equations.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import { excluding, minOf, sumBy, unique } from "#src/core/util/collections.ts";
import { visitCounter } from "../program-sum.ts";
import { type BlockingPath, createStaysBlockedCheck, findBlockingPaths } from "./blocking-paths.ts";
import { meanOverBodies, meanTimeEstimator } from "./pool-mean-times.ts";
import {
  bodiesOf,
  buildWorkerPool,
  findPoolRoots,
  isSimpleFcfs,
  MAX_MEMBERS,
  outermostPools,
  type PoolContext,
  type PoolMember,
  programsIn,
  stationsIn,
  stepsBetween,
  type WorkerPool,
} from "./worker-pools.ts";

/** A worker pool that blocks a server during each call to a shared resource. */
export interface CallingPool {
  readonly pool: number;
  readonly size: number;
  /** Visits to the station, and total time without queueing, for one request that blocks a server of the pool. */
  readonly visits: (body: Program) => number;
  readonly timeMs: (body: Program) => number;
}

/** A resource that's called by several worker pools, or by one pool and callers with no concurrency limit. */
export interface SharedStation {
  readonly callers: readonly CallingPool[];
  /** Shortest timeout or hedge delay among the callers. */
  readonly timeoutMs: number;
  /** Request handlers that visit the station. */
  readonly routines: readonly number[];
  /** Service time requested per second at peak load, in ms, without queueing. */
  readonly workMs: number;
}

/** Limits on pool size and count. Beyond them, ignoring the pools' concurrency limits is accurate to a few percent. */
const MAX_POOL_SIZE = 64;
const MAX_TOTAL_POOL_SIZE = 128;
const MAX_CALLERS = 6;

type FlowContext = PoolContext & { readonly unthrottled: Traffic };

/**
 * Finds the worker pools that limit a station's concurrency, callees first, and the stations that they share. Sharing
 * isn't modeled if any journey has a fixed number of users.
 */
export function findPoolsAndSharedStations(context: FlowContext): {
  readonly pools: readonly WorkerPool[];
  readonly shared: ReadonlyMap<number, SharedStation>;
} {
  const { model, stations } = context;
  const roots = findPoolRoots(context);
  if (roots.length === 0) return { pools: [], shared: new Map() };
  const paths = findBlockingPaths(model, context.loopOf);
  const found = roots.flatMap((root) => buildWorkerPool(context, paths, root, sizeOf(context, root)) ?? []);
  const privateStations = new Set(found.flatMap(stationsIn));
  const isOpen = model.journeys.every(({ closed }) => closed === null);
  const candidates = model.stations.flatMap((station, index) => {
    const isSimple = isSimpleFcfs(station) && station.patienceMs === null;
    const { works = [], holds = [] } = stations[index] ?? {};
    const hasUniformUsage = holds.length === 0 || (works.length === 0 && station.edge === null);
    return isOpen && isSimple && hasUniformUsage && !privateStations.has(index) ? [index] : [];
  });
  const staysBlocked = createStaysBlockedCheck(model, context.loopOf);
  const withShared = found.map((pool) => addSharedStations(context, pool, paths, candidates, staysBlocked));
  const outer = outermostPools(withShared);
  const shared = new Map(
    unique(outer.flatMap((pool) => pool.shared.map(({ station }) => station))).flatMap((station) => {
      const sharedStation = describeSharedStation(context, station, outer);
      return sharedStation === null ? [] : [[station, sharedStation] as const];
    }),
  );
  const isCaller = ({ station, parentPool }: PoolMember): boolean =>
    shared.get(station)?.callers.some(({ pool }) => pool === parentPool) === true;
  const pools = withShared
    .map((pool) => ({ ...pool, shared: pool.shared.filter(isCaller) }))
    .filter((pool) => stationsIn(pool).length + pool.shared.length > 0);
  return { pools, shared };
}

/** Adds the shared resources in `candidates` that the pool calls without passing through an unrelated pool. */
function addSharedStations(
  context: FlowContext,
  pool: WorkerPool,
  paths: readonly (readonly BlockingPath[])[],
  candidates: readonly number[],
  staysBlocked: ReturnType<typeof createStaysBlockedCheck>,
): WorkerPool {
  const inside = stationsIn(pool);
  const downstream = candidates.filter((station) => paths[station]?.some((path) => path.includes(pool.station)));
  if (pool.members.length + downstream.length > MAX_MEMBERS) return pool;
  const shared = downstream.flatMap((station) => {
    const own = membersAt(context, pool, station, paths[station] ?? []);
    const between = own.length === 0 ? null : stepsBetween(context, pool.station, new Set([station]));
    if (between === null) return [];
    const size = minOf(own, ({ parentPool }) => sizeOf(context, parentPool));
    const blocking = between.steps.flatMap(({ blockingStations }) => blockingStations);
    const isSelfContained = blocking.every((one) => one === station || inside.includes(one));
    return isSelfContained && between.calls.every((call) => staysBlocked(call, size)) ? own : [];
  });
  if (shared.length === 0) return pool;
  const reevaluation = stepsBetween(
    context,
    pool.station,
    new Set([...inside, ...shared.map(({ station }) => station)]),
  );
  if (reevaluation === null) return pool;
  // Don't reevaluate a callee that is itself a shared pool. It's solved once, before its callers.
  const steps = reevaluation.steps.filter(
    ({ blockingStations }) => !shared.some(({ station }) => blockingStations.includes(station)),
  );
  return { ...pool, shared, steps, calls: reevaluation.calls };
}

/**
 * Returns one entry per pool that calls the resource directly. Returns none if those pools are nested or a server calls
 * it concurrently.
 */
function membersAt(
  context: FlowContext,
  pool: WorkerPool,
  station: number,
  all: readonly BlockingPath[],
): readonly PoolMember[] {
  const paths = all
    .filter((path) => path.includes(pool.station) && !path.includes(station))
    .map((path) => excluding(path.slice(path.indexOf(pool.station)), pool.uncontended));
  const parentPools = unique(paths.map((path) => path.at(-1) ?? -1));
  const isMember = (one: number): boolean => one === pool.station || pool.members.some((own) => own.station === one);
  if (!paths.flat().every(isMember) || paths.some((path) => path.slice(0, -1).some((one) => parentPools.includes(one))))
    return [];
  return parentPools
    .filter((home) => sizeOf(context, home) <= MAX_POOL_SIZE && visitsSequentially(context, home, station))
    .map((home) => ({ station, parentPool: home, viaPool: null }));
}

function visitsSequentially(context: FlowContext, home: number, station: number): boolean {
  const { model, unthrottled } = context;
  const maxVisits = visitCounter(model, station, true);
  const visitsConcurrently = (step: Program): boolean =>
    isFork(step) && maxVisits(step) > ((step.needed ?? step.branches.length) < step.branches.length ? 0 : 1);
  for (const program of programsIn(context, bodiesOf(context, home)))
    if (someStep(program, visitsConcurrently)) return false;
  // The model assumes the resource's mean service time for every call, so their total must fit in the time that the
  // pool blocks.
  const visits = meanOverBodies(context, home, unthrottled, visitCounter(model, station, false));
  const stationMs = (visits * workAt(context, station)) / (unthrottled.arrivals[station] ?? 0);
  const unloadedMs = meanTimeEstimator(model, () => 0);
  return stationMs <= (1 + 1e-9) * meanOverBodies(context, home, unthrottled, unloadedMs);
}

function describeSharedStation(
  context: FlowContext,
  station: number,
  pools: readonly WorkerPool[],
): SharedStation | null {
  const { model } = context;
  const parentPoolsIn = ({ shared }: WorkerPool) =>
    shared.filter((one) => one.station === station).map(({ parentPool }) => parentPool);
  const parentPools = pools.flatMap(parentPoolsIn);
  const total = sumBy(parentPools, (home) => sizeOf(context, home));
  if (parentPools.length === 0 || parentPools.length > MAX_CALLERS || total > MAX_TOTAL_POOL_SIZE) return null;
  const [visits, timeMs] = [visitCounter(model, station, false), meanTimeEstimator(model, () => 0)];
  const limits = pools
    .filter((pool) => parentPoolsIn(pool).length > 0)
    .flatMap((pool) => stepsBetween(context, pool.station, new Set([station]))?.calls ?? [])
    .flatMap((call) => [model.calls[call]?.timeoutMs, model.calls[call]?.hedgeAfterMs]);
  const isVisit = (step: Program): boolean => usesStation(step) && step.station === station;
  const routines = model.routines.flatMap(({ program }, routine) => (someStep(program, isVisit) ? [routine] : []));
  return {
    callers: parentPools.map((pool) => ({ pool, size: sizeOf(context, pool), visits, timeMs })),
    timeoutMs: minOf(limits, (ms) => ms ?? Number.POSITIVE_INFINITY),
    routines,
    workMs: workAt(context, station),
  };
}

function workAt({ model, stations, unthrottled }: FlowContext, station: number): number {
  const { works = [], holds = [] } = stations[station] ?? {};
  const timeMs = meanTimeEstimator(model, () => 0);
  const steps = [...works, ...holds.map(({ step }) => step)];
  return sumBy(steps, (step) => (unthrottled.arrivalsByStep.get(step) ?? 0) * timeMs(step));
}

function sizeOf({ model }: PoolContext, pool: number): number {
  const { servers = 0, queues = 0 } = model.stations[pool] ?? {};
  return servers * queues;
}
