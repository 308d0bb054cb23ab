import { callsOf, childSteps, forEachStep, isFork, someStep } from "#src/core/engine/flow/program-walk.ts";
import { MAX_SHARING_POOL_SIZE } from "#src/core/engine/layered/shared-flow-equivalent.ts";
import type { Program, Station } from "#src/core/engine/model/analysis-model.ts";
import { calledRoutine, serverCountOf } from "#src/core/engine/model/model-queries.ts";
import { excluding, maxOf, minOf, unique } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { spend } from "#src/core/util/work-budget.ts";
import type { PreparedModel, SolveStep } from "../prepared-model.ts";
import { visitCounter } from "../program-sum.ts";
import { queueGroupsOf } from "../queue-groups.ts";
import type { BlockingPath } from "./blocking-paths.ts";

/** A resource that requests use while they block one of a pool's servers. */
export interface PoolMember {
  readonly station: number;
  /** The innermost pool that calls the station. */
  readonly parentPool: number;
  /** Another pool with the same parent that also calls the station, or null. */
  readonly viaPool: number | null;
}

/** A pool of servers that block on calls, with the stations whose concurrency it limits. */
export interface WorkerPool {
  /**
   * The pool's resource index. A journey's fixed set of users also counts as a pool, with index −1 − the journey index.
   */
  readonly station: number;
  /** The resources that the pool calls. Each appears after its parent pool. */
  readonly members: readonly PoolMember[];
  /** Resources that this pool shares with other callers, listed once per parent pool. */
  readonly shared: readonly PoolMember[];
  /** Stations with enough servers that the pool's requests never queue. */
  readonly uncontended: readonly number[];
  readonly hasForks: boolean;
  /** The steps to reevaluate if delays at these stations change, and the calls that lead to them. */
  readonly steps: readonly SolveStep[];
  readonly calls: readonly number[];
}

/** Larger pools are ignored, because they reduce downstream throughput by only a few tenths of a percent. */
const MAX_WORKERS = 256;
export const MAX_MEMBERS = 24;

export type PoolContext = Pick<PreparedModel, "model" | "stations" | "steps" | "loopOf">;

/**
 * Returns the pools that may limit downstream concurrency, callees first. Above `MAX_WORKERS`, a node's connection
 * pools are used instead. So is a connection pool in front of another, or their delays would be counted twice.
 */
export function findPoolRoots(context: PoolContext): readonly number[] {
  const { model, stations, steps } = context;
  const scalingCallers = new Set(model.stations.map(({ scalesWith }) => scalesWith));
  const oversizedNodes = new Set(
    model.stations.flatMap(({ node, edge, servers, queues }, index) =>
      edge === null && stations[index]?.holds.length !== 0 && servers * queues > MAX_WORKERS ? [node] : [],
    ),
  );
  return steps
    .flatMap(({ blockingStations, isCyclic }) => (isCyclic ? [] : blockingStations))
    .flatMap((index) => {
      const station = model.stations[index];
      if (station === undefined || stations[index]?.works.length !== 0) return [];
      if (station.edge !== null && !oversizedNodes.has(station.node) && !leadsToPool(context, index)) return [];
      const size = serverCountOf(station);
      // An autoscaled station counts as a pool at its maximum instance count, unless its connection pools scale with
      // it.
      const { autoscaling: _, ...atMaxScale } = station;
      const isSimple = isSimpleFcfs(atMaxScale) && !scalingCallers.has(index);
      return size <= MAX_WORKERS && isSimple && queueGroupsOf(station).length === 1 ? [index] : [];
    });
}

/** Whether a connection pool's calls use another connection pool, in a transaction or at their target. */
function leadsToPool(context: PoolContext, pool: number): boolean {
  const { stations, calls, routines } = context.model;
  const usesPool = (step: Program, hops: number): boolean =>
    (step.op === "hold" && stations[step.station]?.edge !== null) ||
    childSteps(step).some((child) => usesPool(child, hops)) ||
    callsOf(step).some(({ call, isSync }) => {
      const callee = routines[calls[call]?.routine ?? -1];
      return isSync && hops > 0 && callee !== undefined && usesPool(callee.program, hops - 1);
    });
  // One call reaches the target, and a second one reaches the target's pool.
  return bodiesOf(context, pool).some((body) => usesPool(body, 2));
}

/** Returns the pools that aren't nested in another. */
export function outermostPools(pools: readonly WorkerPool[]): readonly WorkerPool[] {
  const inner = new Set(pools.flatMap(stationsIn));
  const taken = new Set<number>();
  // Process callers first, so that a station that two pools limit belongs to the outer one.
  return pools.toReversed().filter((pool) => {
    if (inner.has(pool.station) || stationsIn(pool).some((station) => taken.has(station))) return false;
    for (const station of stationsIn(pool)) taken.add(station);
    return true;
  });
}

export function stationsIn({ members, uncontended }: Pick<WorkerPool, "members" | "uncontended">): readonly number[] {
  return [...members.map(({ station }) => station), ...uncontended];
}

/** Returns the steps that run while a pool's server is blocked, or while a journey's user waits for a response. */
export function bodiesOf(
  { model, stations }: Pick<PoolContext, "model" | "stations">,
  pool: number,
): readonly Program[] {
  const entry = model.routines[model.journeys[-1 - pool]?.routine ?? -1]?.program;
  return entry === undefined ? (stations[pool]?.holds.map(({ step }) => step.body) ?? []) : [entry];
}

/** Builds a pool with the stations that only it calls. Returns null if they can't be solved as one network. */
export function buildWorkerPool(
  context: PoolContext,
  paths: readonly (readonly BlockingPath[])[],
  root: number,
  size: number,
): WorkerPool | null {
  const { model, stations } = context;
  const bodies = bodiesOf(context, root);
  const downstream = paths
    .flatMap((own, station) =>
      own.length > 0 && own.every((path) => path.includes(root))
        ? [{ station, ways: own.map((path) => path.slice(path.indexOf(root))) }]
        : [],
    )
    .sort((first, second) => maxPathLength(first.ways) - maxPathLength(second.ways));
  const members: PoolMember[] = [];
  const uncontended: number[] = [];
  const isMember = (pool: number): boolean => pool === root || members.some(({ station }) => station === pool);
  for (const { station, ways: allPaths } of downstream) {
    const spec = model.stations[station];
    const { works = [], holds = [] } = stations[station] ?? {};
    if (spec === undefined || !isSimpleFcfs(spec) || (works.length > 0 && holds.length > 0)) continue;
    spend(maxPathLength(allPaths) * allPaths.length * (members.length + uncontended.length));
    const own = allPaths.map((path) => excluding(path, uncontended));
    if (!own.flat().every(isMember)) continue;
    const maxConcurrent = size * maxOf(bodies, visitCounter(model, station, true));
    const servers = minOf(queueGroupsOf(spec), (group) => group.servers);
    if (servers >= maxConcurrent) uncontended.push(station);
    else if (spec.patienceMs === null && (spec.queueLimit ?? maxConcurrent) + servers >= maxConcurrent) {
      const member = toPoolMember(context, station, own, members);
      if (member !== null) members.push(member);
    }
  }
  if (members.length > MAX_MEMBERS) return null;
  const reevaluation = stepsBetween(context, root, new Set(stationsIn({ members, uncontended })));
  if (reevaluation === null) return null;
  const hasForks = [...programsIn(context, bodies)].some((program) => someStep(program, isFork));
  return { station: root, members, uncontended, shared: [], hasForks, ...reevaluation };
}

function maxPathLength(paths: readonly BlockingPath[]): number {
  return maxOf(paths, ({ length }) => length);
}

export function isSimpleFcfs({
  discipline,
  scalability,
  autoscaling,
  priorities,
  scalesWith,
  batch,
  cpuQuota,
}: Station): boolean {
  const extras = [autoscaling, priorities, scalesWith, batch, cpuQuota];
  return discipline === "first-come" && scalability === null && extras.every((extra) => extra === undefined);
}

/**
 * Assigns a resource to the pool that calls it. Returns null unless it's called from one pool, or from a pool and its
 * direct child.
 */
function toPoolMember(
  { model, stations }: PoolContext,
  station: number,
  paths: readonly BlockingPath[],
  members: readonly PoolMember[],
): PoolMember | null {
  const parentPools = unique(paths.map((path) => path.at(-1) ?? -1));
  const [first = -1, second] = parentPools;
  if (second === undefined) return { station, parentPool: first, viaPool: null };
  const inner = members.find(
    (member) => parentPools.includes(member.station) && parentPools.includes(member.parentPool),
  );
  const pool = model.stations[inner?.station ?? -1];
  if (parentPools.length > 2 || inner === undefined || pool === undefined || stations[station]?.holds.length !== 0)
    return null;
  const [group, ...others] = queueGroupsOf(pool);
  const isSingleQueue = others.length === 0 && group?.count === 1 && group.servers <= MAX_SHARING_POOL_SIZE;
  return isSingleQueue ? { station, parentPool: inner.parentPool, viaPool: inner.station } : null;
}

/**
 * Returns the solver steps between a pool and the given stations, and the calls to them. Null if they contain a cycle.
 */
export function stepsBetween(
  context: PoolContext,
  root: number,
  targets: ReadonlySet<number>,
): Pick<WorkerPool, "steps" | "calls"> | null {
  const { model, steps } = context;
  const syncCalls = new Set<number>();
  for (const program of programsIn(context, bodiesOf(context, root))) {
    forEachStep(program, (step) => {
      for (const { call, isSync } of callsOf(step)) if (isSync) syncCalls.add(call);
    });
  }
  const needed = reachableFrom(
    steps.find(({ blockingStations }) => blockingStations.includes(root))?.dependencies ?? steps.keys(),
    (index) => steps[index]?.dependencies,
  );
  const found = new Map<number, SolveStep>();
  for (const index of [...needed].sort((first, second) => first - second)) {
    const step = steps[index];
    if (step === undefined) continue;
    const visitsTarget = [...step.nonBlockingStations, ...step.blockingStations].some((station) =>
      targets.has(station),
    );
    if (!visitsTarget && !step.dependencies.some((dependency) => found.has(dependency))) continue;
    if (step.isCyclic) return null;
    found.set(index, step);
  }
  const routines = new Set([...found.values()].flatMap((step) => step.routines));
  const calls = [...syncCalls].filter((call) => routines.has(model.calls[call]?.routine ?? -1));
  return { steps: [...found.values()], calls };
}

/** Returns the steps in `bodies` and all request handlers that they call synchronously. */
export function programsIn({ model }: PoolContext, bodies: readonly Program[]): ReadonlySet<Program> {
  const programs = new Set(bodies);
  for (const program of programs) {
    forEachStep(program, (step) => {
      for (const { call, isSync } of callsOf(step)) {
        const called = calledRoutine(model, call)?.program;
        if (isSync && called !== undefined) programs.add(called);
      }
    });
  }
  return programs;
}
