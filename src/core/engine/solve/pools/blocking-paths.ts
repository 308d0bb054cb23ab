import { callsOf, childSteps, usesStation } from "#src/core/engine/flow/program-walk.ts";
import type { AnalysisModel, Program } from "#src/core/engine/model/analysis-model.ts";
import { minOf, sum } from "#src/core/util/collections.ts";
import { spend } from "#src/core/util/work-budget.ts";
import { programSum } from "../program-sum.ts";

/**
 * The nested worker or connection pools that a request occupies at once, outermost first. A journey with a fixed number
 * of users acts as the first pool, encoded as −1 − its index.
 */
export type BlockingPath = readonly number[];

/**
 * Maximum chains of nested pools tracked per request handler. Beyond this, no pool is assumed to limit its concurrency.
 */
const MAX_PATHS = 64;
/**
 * A timeout or hedge rarely fires if its delay exceeds the worst-case queueing delay plus this many unloaded call
 * times.
 */
const TIMEOUT_MARGIN = 1.5;
/** The computation cost charged to the work budget for each pool on a path. */
const STEPS_PER_POOL = 50;

/**
 * Returns, for each station, the chains of pools that its callers occupy while they wait. A chain restarts wherever the
 * caller doesn't stay blocked: at an async call, a quorum branch, a call cycle, or a call that often times out or is
 * hedged.
 *
 * @param users user count of each journey with a fixed number of users, by journey index
 */
export function findBlockingPaths(
  model: AnalysisModel,
  loopOf: Int32Array,
  users: ReadonlyMap<number, number> = new Map(),
): readonly (readonly BlockingPath[])[] {
  const pathsByStation = model.stations.map(() => new Map<string, BlockingPath>());
  const entered = model.routines.map(() => new Set<string>());
  const pending = model.journeys.map(({ routine }, journey): { routine: number; path: BlockingPath } => ({
    routine,
    path: users.has(journey) ? [-1 - journey] : [],
  }));
  const sizeOf = (pool: number): number => {
    const { servers = users.get(-1 - pool) ?? 0, queues = 1 } = model.stations[pool] ?? {};
    return servers * queues;
  };
  const staysBlocked = createStaysBlockedCheck(model, loopOf);
  const walk = (program: Program, path: BlockingPath): void => {
    if (usesStation(program)) pathsByStation[program.station]?.set(path.join(), path);
    for (const { call, isSync } of callsOf(program)) {
      const site = model.calls[call];
      if (site === undefined) continue;
      const continuesPath = path.length > 0 && isSync && staysBlocked(call, minOf(path, sizeOf));
      pending.push({ routine: site.routine, path: continuesPath ? path : [] });
    }
    const isQuorum = program.op === "parallel" && (program.needed ?? program.branches.length) < program.branches.length;
    const innerPath = program.op === "hold" ? [...path, program.station] : isQuorum ? [] : path;
    for (const step of childSteps(program)) walk(step, innerPath);
  };
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const seenPaths = entered[next.routine];
    const program = model.routines[next.routine]?.program;
    const path = (seenPaths?.size ?? 0) < MAX_PATHS ? next.path : [];
    if (seenPaths === undefined || program === undefined || seenPaths.has(path.join())) continue;
    spend(STEPS_PER_POOL * path.length);
    seenPaths.add(path.join());
    walk(program, path);
  }
  return pathsByStation.map((paths) => [...paths.values()]);
}

/**
 * Returns a predicate that tests whether a caller stays blocked until the response, instead of timing out or hedging,
 * with at most `maxConcurrent` requests in flight. If so, occasional timeouts can't build a backlog: even if every call
 * timed out, callers would send less than the callee's capacity.
 */
export function createStaysBlockedCheck(
  model: AnalysisModel,
  loopOf: Int32Array,
): (call: number, maxConcurrent: number) => boolean {
  const timeOf = (step: Program): number => {
    const distribution = step.op === "work" ? step.demand : step.op === "delay" ? step.time : null;
    return distribution === null ? 0 : distribution.meanMs * Math.max(1, distribution.variability ** 2);
  };
  const unloadedMs = programSum(model, { step: timeOf, networkMs: 1, join: sum, isWorstCase: true });
  const delayPerRequest = (step: Program): number => {
    if (!usesStation(step)) return 0;
    const { servers = 1, queues = 1 } = model.stations[step.station] ?? {};
    return (step.op === "work" ? step.demand.meanMs : unloadedMs(step.body)) / (servers * queues);
  };
  const queueingPerRequestMs = programSum(model, {
    step: delayPerRequest,
    networkMs: 0,
    join: sum,
    isWorstCase: true,
  });
  return (call, maxConcurrent) => {
    const { timeoutMs = null, hedgeAfterMs = null, routine = -1, networkMs = 0 } = model.calls[call] ?? {};
    const program = model.routines[routine]?.program;
    if (program === undefined || (loopOf[routine] ?? -1) >= 0) return false;
    // Estimate the longest queue as the concurrency limit plus two standard deviations.
    const maxQueueLength = maxConcurrent + 2 * Math.sqrt(maxConcurrent);
    return [timeoutMs, hedgeAfterMs].every(
      (ms) =>
        ms === null ||
        ms >= networkMs + TIMEOUT_MARGIN * unloadedMs(program) + maxQueueLength * queueingPerRequestMs(program),
    );
  };
}
