import { forEachStep, usesStation } from "../flow/program-walk.ts";
import { MAX_CUSTOMERS_PER_USER, solveClosedPool } from "../layered/fixed-users-pool.ts";
import { type FlowEquivalentServer, MAX_POPULATION, throughputOf } from "../layered/flow-equivalent-server.ts";
import { PoolNetwork } from "../layered/pool-network.ts";
import { fitWaitDistribution } from "../queueing/wait-distribution.ts";
import { Evaluation } from "./evaluation.ts";
import { holdingTimeDistribution, instantSuccess } from "./outcome.ts";
import { findBlockingPaths } from "./pools/blocking-paths.ts";
import { layeredAccuracy, layeredAccuracyAt, noWait, waitFromMetrics } from "./pools/pool-limited-delays.ts";
import { buildPoolProblem, type PoolProblem } from "./pools/pool-network-input.ts";
import { buildWorkerPool, stationsIn, type WorkerPool } from "./pools/worker-pools.ts";
import type { PreparedModel, StationWaits } from "./prepared-model.ts";

interface UserPoolSolution {
  readonly cyclesPerMs: number;
  readonly waits: ReadonlyMap<number, StationWaits>;
}

/** Limits solver time, which is linear in the number of users. */
const MAX_USERS = 20_000;
/** A load that's too low to cause queueing but, unlike 0, preserves the mix of request types. */
const NEGLIGIBLE_LOAD = 1e-12;
const MIN_THINK_TIME_MS = 1e-9;
const MAX_ITERATIONS = 8;

const lastSolved = new WeakMap<PreparedModel, { key: string; network: PoolNetwork; server: FlowEquivalentServer }>();

/**
 * Solves a journey with a fixed number of users by treating them as an always-busy pool that calls the worker pools.
 * Returns null if the users reach no blocking pool, share a station with other traffic, or can be rejected.
 */
export function solveUserPool(prepared: PreparedModel, journey: number, users: number): UserPoolSolution | null {
  const pool = buildUserPool(prepared, journey, users);
  const { routine = -1, ratePerSecond = 0, closed = null } = prepared.model.journeys[journey] ?? {};
  if (pool === null || closed === null || !(ratePerSecond > 0)) return null;
  const evaluate = (model: PreparedModel): Evaluation =>
    new Evaluation(
      model,
      prepared.unthrottled,
      prepared.conditions,
      NEGLIGIBLE_LOAD,
      prepared.nonBlockingStations,
      [],
    ).run();
  const waitsOf = (wait: (station: number) => StationWaits) =>
    new Map(stationsIn(pool).map((station) => [station, wait(station)]));
  const unloaded = evaluate({ ...prepared, closedWaits: waitsOf(() => stationWaits(noWait, 1)) });
  const baseHolding = holdingTimeDistribution(unloaded.routines[routine] ?? instantSuccess);
  if (baseHolding === null || !(baseHolding.meanMs > 0)) return null;
  // If users never pause, an instant response must count as `MIN_CYCLE_MS`, which this solver can't model.
  const [first] = baseHolding.pieces;
  if (closed.thinkTimeMs === 0 && first?.shiftMs === 0 && first.atom > 0) return null;
  const own = {
    serviceMs: baseHolding.meanMs,
    scv: baseHolding.varianceMs2 / baseHolding.meanMs ** 2,
    queueGroups: [],
  };
  const flows = { states: unloaded.stations, traffic: prepared.unthrottled, cycles: ratePerSecond };
  const problem = buildPoolProblem(prepared, pool, own, flows);
  const { network, server } = solveCached(prepared, problem, users);
  const cycleMs = closed.thinkTimeMs + baseHolding.meanMs;
  const thinkTimeMs = Math.max(closed.thinkTimeMs, MIN_THINK_TIME_MS);
  const metrics = solveClosedPool(server, users, thinkTimeMs, (candidate, count) =>
    network.busyServersAt(cycleMs, candidate, count),
  );
  if (metrics === null) return null;
  const scaledWaits = (factor: number) =>
    waitsOf((station) => {
      const stationIndex = problem.stations.indexOf(station);
      const layeredStation = network.stations[stationIndex];
      const wait =
        layeredStation === undefined
          ? noWait
          : waitFromMetrics(metrics, layeredStation, network.variabilityFactors[stationIndex] ?? 1);
      const accuracy =
        layeredStation === undefined ? layeredAccuracy : layeredAccuracyAt(layeredStation, network.stations);
      return { ...stationWaits(wait, factor), accuracy, saturatedHoldMs: network.saturatedHoldMs[stationIndex] };
    });
  const cycleWith = (factor: number): number => {
    const outcome = evaluate({ ...prepared, closedWaits: scaledWaits(factor) }).routines[routine] ?? instantSuccess;
    return closed.thinkTimeMs + (holdingTimeDistribution(outcome)?.meanMs ?? 0);
  };
  const { factor, ms } = fitWaitFactor(users / throughputOf(metrics), cycleMs, cycleWith);
  return { cyclesPerMs: users / ms, waits: scaledWaits(factor) };
}

/**
 * Finds the factor to scale all queueing delays by so that users = throughput × time per request (Little's law). It's 1
 * unless calls run in parallel.
 */
function fitWaitFactor(targetMs: number, unloadedMs: number, cycleWith: (factor: number) => number) {
  let [before, now] = [
    { factor: 0, ms: unloadedMs },
    { factor: 1, ms: cycleWith(1) },
  ];
  for (let step = 0; step < MAX_ITERATIONS && Math.abs(now.ms / targetMs - 1) > 1e-6; step++) {
    const factor = now.factor + ((targetMs - now.ms) * (now.factor - before.factor)) / (now.ms - before.ms);
    if (!(factor > 0.25 && factor < 4)) break;
    [before, now] = [now, { factor, ms: cycleWith(factor) }];
  }
  return now;
}

function stationWaits(wait: typeof noWait, factor: number): StationWaits {
  const { waitProbability } = wait;
  const conditionalMeanMs = factor * wait.conditionalMeanMs;
  const waitDistribution = fitWaitDistribution({ ...wait, conditionalMeanMs });
  const all = { meanWaitMs: waitProbability * conditionalMeanMs, waitProbability, waitDistribution };
  return { all, byClass: [], byJourney: new Map(), open: null, accuracy: layeredAccuracy };
}

function buildUserPool(prepared: PreparedModel, journey: number, users: number): WorkerPool | null {
  const { model, loopOf, workerPools } = prepared;
  const isWorkerPool = (station: number): boolean => workerPools.some((pool) => pool.station === station);
  if (users < 1 || users > MAX_USERS || workerPools.length === 0) return null;
  const paths = findBlockingPaths(model, loopOf, new Map([[journey, users]]));
  const pool = buildWorkerPool(prepared, paths, -1 - journey, users);
  if (pool === null || !pool.members.some(({ station }) => isWorkerPool(station))) return null;
  const inside = new Set(stationsIn(pool));
  const syncRoutines = new Set([model.journeys[journey]?.routine ?? -1]);
  let isIsolated = true;
  for (const routine of syncRoutines) {
    for (const callee of prepared.graph.syncCallees[routine] ?? []) syncRoutines.add(callee);
    forEachStep(model.routines[routine]?.program ?? { op: "sequence", steps: [] }, (step) => {
      if (step.op === "limit" || (usesStation(step) && !inside.has(step.station))) isIsolated = false;
    });
  }
  const hasBreaker = model.calls.some(
    ({ routine, circuitBreaker }) => circuitBreaker !== null && syncRoutines.has(routine),
  );
  return isIsolated && !hasBreaker ? pool : null;
}

function solveCached(prepared: PreparedModel, { root, parallelWait }: PoolProblem, users: number) {
  // Round the user limit up to a power of two, so that most loads reuse the cached solution.
  const length = Math.min(MAX_POPULATION, 2 ** Math.ceil(Math.log2(MAX_CUSTOMERS_PER_USER * users + 2)));
  const key = JSON.stringify([length, root]);
  const last = lastSolved.get(prepared);
  if (last?.key === key) return last;
  const network = new PoolNetwork(root, parallelWait);
  const solved = { key, network, server: network.aggregateChildren(root, length).server };
  lastSolved.set(prepared, solved);
  return solved;
}
