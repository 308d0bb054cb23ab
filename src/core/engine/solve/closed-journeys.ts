import { sumBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { copyOutcomes, type OutcomeProbabilities } from "../flow/outcome-probabilities.ts";
import { callsOf, forEachStep, isFork, someStep } from "../flow/program-walk.ts";
import { buildRoutineGraph } from "../flow/routine-graph.ts";
import { solveTraffic, type Traffic } from "../flow/traffic-equations.ts";
import type { AnalysisModel, JourneyEntry, Station } from "../model/analysis-model.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { MIN_CYCLE_MS } from "../model/min-cycle-time.ts";
import { sustainedServers } from "../queueing/universal-scalability.ts";
import type { VisitedStation, Wait } from "./closed-network.ts";
import { solveUserPool } from "./closed-user-pool.ts";
import { solveContendedWaits } from "./contended-waits.ts";
import { Evaluation } from "./evaluation.ts";
import type { Outcome } from "./outcome.ts";
import { computePoolBounds } from "./pools/pool-bounds.ts";
import type { HoldStep, PreparedModel, StationWaits } from "./prepared-model.ts";
import { queueGroupsOf } from "./queue-groups.ts";
import { type SolvedFlows, solveFlows } from "./solve-flows.ts";

/** A model whose journeys with a fixed number of users have been converted to request rates at one load. */
interface ClosedAtLoad {
  readonly prepared: PreparedModel;
  readonly converged: boolean;
}

/** Lower bound on a user's think time plus response time, which keeps request rates finite. */
const CYCLE_FLOOR_MS = 1e-3;
/** The iteration has converged when the relative change in rates is at most this value. */
const TOLERANCE = 1e-9;
const MAX_ITERATIONS = 60;
/** Minimum and maximum step, as multiples of the gap between the current and measured values. */
const MIN_STEP = 0.05;
const MAX_STEP = 3;

/**
 * Sets the rate of each journey with N fixed users to N / (Z + D), for think time Z and response time D without
 * queueing. This rate saturates the bottleneck, whose service demand is D_max, at N = (D + Z) / D_max.
 */
export function withUncontendedRates(prepared: PreparedModel): PreparedModel {
  if (prepared.model.journeys.every(({ closed }) => closed === null)) return prepared;
  const unloaded = new Evaluation(prepared, prepared.unthrottled, prepared.conditions, 0).run();
  const rates = prepared.model.journeys.map(({ closed, ratePerSecond, routine }) => {
    if (closed === null) return ratePerSecond;
    const cycleMs = thinkTimeOf(closed, unloaded.routines[routine]) + meanDurationMs(unloaded.routines[routine]);
    return Number.isFinite(cycleMs) ? (closed.users * 1000) / Math.max(cycleMs, CYCLE_FLOOR_MS) : 0;
  });
  return withRates(prepared, rates);
}

function withRates(prepared: PreparedModel, rates: readonly number[]): PreparedModel {
  const journeys = prepared.model.journeys.map((journey, index) => ({ ...journey, ratePerSecond: rates[index] ?? 0 }));
  const model: AnalysisModel = { ...prepared.model, journeys };
  const unclipped = solveTraffic(model, prepared.graph, prepared.conditions, 1);
  return { ...prepared, model, unthrottled: unclipped };
}

/**
 * Returns a user's mean pause between requests (think time). If it's zero, each instant response counts as
 * `MIN_CYCLE_MS`.
 */
function thinkTimeOf(closed: JourneyEntry["closed"], outcome: Outcome | undefined): number {
  const { thinkTimeMs = 0 } = closed ?? {};
  if (thinkTimeMs > 0 || outcome === undefined) return thinkTimeMs;
  const { succeeded, distribution, failed, failureDistribution } = outcome;
  return (
    MIN_CYCLE_MS * (succeeded * zeroTimeProbability(distribution) + failed * zeroTimeProbability(failureDistribution))
  );
}

function zeroTimeProbability(distribution: LatencyDistribution | null): number {
  const [first] = distribution?.pieces ?? [];
  return first === undefined || first.shiftMs > 0 ? 0 : first.atom;
}

/** Returns the mean duration of a request over successes and failures. Infinite if some requests never complete. */
export function meanDurationMs(outcome: Outcome | undefined): number {
  if (outcome === undefined) return 0;
  const { succeeded, failed, distribution, failureDistribution } = outcome;
  if (succeeded + failed < 1 - 1e-9) return Number.POSITIVE_INFINITY;
  return succeeded * (distribution?.meanMs ?? 0) + failed * (failureDistribution?.meanMs ?? 0);
}

/**
 * Converts journeys with a fixed number of users, scaled by `load`, to request rates (mean value analysis). Two solvers
 * alternate until throughput converges. `solveClosedWaits` computes queueing delays, so that users = throughput × time
 * per request (Little's law) to 1e-9. The fixed-rate solver adds the remaining time: delays, parallel calls, retries,
 * blocking, and bounded queues.
 */
export function solveClosedAtLoad(prepared: PreparedModel, load: number): ClosedAtLoad {
  const last = lastSolved.get(prepared);
  const solved = last?.load === load ? last.solved : solveUserRates(prepared, load);
  lastSolved.set(prepared, { load, solved });
  return solved;
}

/** Demand and the solution share this result. */
const lastSolved = new WeakMap<PreparedModel, { readonly load: number; readonly solved: ClosedAtLoad }>();

function solveUserRates(prepared: PreparedModel, load: number): ClosedAtLoad {
  const { model } = prepared;
  const closed = model.journeys.flatMap((journey, index) => (journey.closed === null ? [] : [index]));
  if (closed.length === 0 || load === 0) return { prepared, converged: true };
  const users = closed.map((journey) => (model.journeys[journey]?.closed?.users ?? 0) * load);
  const layered = closed.length === 1 ? solveUserPool(prepared, closed[0] ?? -1, users[0] ?? 0) : null;
  if (layered !== null) {
    const rates = model.journeys.map((entry) =>
      entry.closed === null ? entry.ratePerSecond : (layered.cyclesPerMs * 1000) / load,
    );
    return { prepared: { ...withRates(prepared, rates), closedWaits: layered.waits }, converged: true };
  }
  const bounds = computePoolBounds(model, closed);
  const openOnly = withRates(
    prepared,
    model.journeys.map((entry) => (entry.closed === null ? entry.ratePerSecond : 0)),
  );
  const unloaded = new Evaluation(openOnly, openOnly.unthrottled, openOnly.conditions, 0).run();
  let cycles = closed.map(() => 0);
  let evaluation = unloaded;
  let conditions: OutcomeProbabilities = openOnly.conditions;
  let waits: ReadonlyMap<number, StationWaits> = new Map();
  const nestedVisits = computeNestedVisits(openOnly);
  let current = openOnly;
  let delays: readonly number[] = [];
  const steps = closed.map(() => new SecantStep());
  for (let round = 0; ; round++) {
    const visits = closed.map((journey) => computeCycleVisits(prepared, journey, conditions));
    const responses = closed.map((journey) =>
      meanDurationMs(evaluation.routines[model.journeys[journey]?.routine ?? -1]),
    );
    const openTraffic = solveTraffic(openOnly.model, prepared.graph, conditions, load);
    const iterationState = { prepared, evaluation, openTraffic, visits, cycles, bounds, users, waits, nestedVisits };
    const stations = visitedStations(iterationState);
    const measured = closed.map((journey, classIndex) => {
      const waiting = stations.reduce(
        (sum, { index, serviceMs }) =>
          sum +
          (visits[classIndex]?.sync[index] ?? 0) *
            (waitOf(waits, index, journey) + slowdownMs(waits, index, serviceMs)),
        0,
      );
      const { closed: users = null, routine = -1 } = model.journeys[journey] ?? {};
      return thinkTimeOf(users, evaluation.routines[routine]) + Math.max(0, (responses[classIndex] ?? 0) - waiting);
    });
    delays = measured.map((delay, classIndex) => steps[classIndex]?.next(delay) ?? delay);
    const result = solveContendedWaits(
      closed.map((journey, classIndex) => ({
        users: Number.isFinite(delays[classIndex] ?? 0) ? (users[classIndex] ?? 0) : 0,
        delayMs: Math.max(CYCLE_FLOOR_MS, delays[classIndex] ?? 0),
        visits: stations.map(({ index }) => visits[classIndex]?.sync[index] ?? 0),
        isSequential: prepared.routinesOfJourney[journey]?.every((routine) => isSequential(model, routine)) ?? true,
      })),
      stations,
    );
    const maxChange = result.cyclesPerMs.reduce(
      (max, next, classIndex) =>
        Math.max(max, Math.abs(next - (cycles[classIndex] ?? 0)) / Math.max(next, cycles[classIndex] ?? 0, 1e-300)),
      0,
    );
    cycles = [...result.cyclesPerMs];
    waits = new Map(
      stations.flatMap(({ index }, position) => {
        const wait = result.waits[position];
        const byJourney = new Map(
          (wait?.byClass ?? []).flatMap((classWait, classIndex): [number, Wait][] => {
            const journey = closed[classIndex];
            return journey === undefined ? [] : [[journey, classWait]];
          }),
        );
        return wait === undefined ? [] : [[index, { ...wait, byJourney }] as const];
      }),
    );
    const rates = model.journeys.map((entry, index) => {
      const classIndex = closed.indexOf(index);
      return classIndex < 0 ? entry.ratePerSecond : ((cycles[classIndex] ?? 0) * 1000) / load;
    });
    current = { ...withRates(prepared, rates), closedWaits: waits };
    if (round > 0 && maxChange <= TOLERANCE && steps.every(({ isConverged }) => isConverged))
      return { prepared: current, converged: result.converged };
    if (round === MAX_ITERATIONS) return { prepared: current, converged: false };
    const flows: SolvedFlows = solveFlows(current, load);
    evaluation = flows.evaluation;
    conditions = flows.conditions;
  }
}

/**
 * Searches for a value that equals the measurement that it produces (secant method). Each step moves toward the
 * measurement: less far if the iteration oscillates, and further if it converges slowly.
 */
class SecantStep {
  /** True if the last value matched its measurement to a relative error of 1e-8. */
  isConverged = false;
  private value: number | null = null;
  private last: { readonly value: number; readonly residual: number } | null = null;

  next(measured: number): number {
    const { value, last } = this;
    if (value === null || !Number.isFinite(measured) || !Number.isFinite(value)) {
      this.isConverged = value !== null && !Number.isFinite(measured);
      this.last = null;
      this.value = measured;
      return measured;
    }
    const residual = measured - value;
    this.isConverged = Math.abs(residual) <= 1e-8 * Math.abs(value);
    const slope = last === null || value === last.value ? -1 : (residual - last.residual) / (value - last.value);
    const stepFactor = slope < 0 ? clamp(-1 / slope, MIN_STEP, MAX_STEP) : 1;
    this.last = { value, residual };
    this.value = Math.max(value + stepFactor * residual, value / 4);
    return this.value;
  }
}

function waitOf(waits: ReadonlyMap<number, StationWaits>, station: number, journey: number): number {
  const stationWaits = waits.get(station);
  return (stationWaits?.byJourney.get(journey) ?? stationWaits?.all)?.meanWaitMs ?? 0;
}

/** Time that contention adds to one visit. */
function slowdownMs(waits: ReadonlyMap<number, StationWaits>, station: number, serviceMs: number): number {
  return serviceMs * ((waits.get(station)?.serviceStretch ?? 1) - 1);
}

/** For each step that blocks a server (`hold`), counts the synchronous visits to each station meanwhile. */
function computeNestedVisits(prepared: PreparedModel): ReadonlyMap<HoldStep, Float64Array> {
  const { model } = prepared;
  return new Map(
    prepared.stations.flatMap(({ holds }) =>
      holds.map(({ step, routine }) => {
        const node = model.routines[routine]?.node ?? 0;
        const isolatedModel: AnalysisModel = {
          ...model,
          routines: [...model.routines, { node, edge: null, journey: 0, outcome: null, program: step.body }],
          journeys: [{ ratePerSecond: 1, closed: null, routine: model.routines.length, latencyTargets: [] }],
        };
        const { arrivals } = solveTraffic(
          isolatedModel,
          buildRoutineGraph(isolatedModel),
          withoutAsyncCalls(model, prepared.conditions),
          1,
        );
        return [step, arrivals] as const;
      }),
    ),
  );
}

/** Returns a copy of `conditions` in which async calls are never made. */
export function withoutAsyncCalls(model: AnalysisModel, conditions: OutcomeProbabilities): OutcomeProbabilities {
  const syncOnly = copyOutcomes(conditions);
  for (const { program } of model.routines) {
    forEachStep(program, (step) => {
      for (const { call, isSync } of callsOf(step)) if (!isSync) syncOnly.attempts[call] = 0;
    });
  }
  return syncOnly;
}

interface CycleVisits {
  /** Synchronous visits per user request, by station. */
  readonly sync: Float64Array;
  /** Requests to each resource, including async ones. */
  readonly all: Float64Array;
  readonly syncByStep: Traffic["arrivalsByStep"];
}

/** Counts the visits to each station that one request of the journey causes. */
export function computeCycleVisits(
  prepared: PreparedModel,
  journey: number,
  conditions: OutcomeProbabilities,
): CycleVisits {
  const { model, graph } = prepared;
  const isolatedModel: AnalysisModel = {
    ...model,
    journeys: model.journeys.map((entry, index) => ({ ...entry, ratePerSecond: index === journey ? 1 : 0 })),
  };
  const waited = solveTraffic(isolatedModel, graph, withoutAsyncCalls(model, conditions), 1);
  return {
    sync: waited.arrivals,
    all: solveTraffic(isolatedModel, graph, conditions, 1).arrivals,
    syncByStep: waited.arrivalsByStep,
  };
}

function isSequential(model: AnalysisModel, routine: number): boolean {
  const program = model.routines[routine]?.program;
  return program === undefined || !someStep(program, isFork);
}

interface IterationState {
  readonly prepared: PreparedModel;
  readonly evaluation: Evaluation;
  readonly openTraffic: Traffic;
  readonly visits: readonly CycleVisits[];
  readonly cycles: readonly number[];
  readonly bounds: readonly number[];
  readonly users: readonly number[];
  readonly waits: ReadonlyMap<number, StationWaits>;
  readonly nestedVisits: ReadonlyMap<HoldStep, Float64Array>;
}

/**
 * Returns the resources to solve for a fixed number of users: those that never reject and that fixed-rate traffic
 * doesn't saturate.
 */
function visitedStations(iterationState: IterationState): readonly VisitedStation[] {
  const { prepared, evaluation, openTraffic, visits, cycles, bounds, users, waits } = iterationState;
  const total = sumBy(users, (count) => count);
  const candidates = prepared.model.stations.flatMap((station, index) => {
    const isVisited = visits.some(({ sync }) => (sync[index] ?? 0) > 0);
    const state = evaluation.stations[index];
    const meanServiceMs = state?.meanServiceMs ?? 0;
    if (!isVisited || state === undefined || !Number.isFinite(meanServiceMs) || meanServiceMs <= 0) return [];
    if (station.patienceMs !== null) return [];
    const asyncPerMs = sumBy(
      visits,
      ({ sync, all }, classIndex) => (cycles[classIndex] ?? 0) * ((all[index] ?? 0) - (sync[index] ?? 0)),
    );
    const totalOpenPerMs = (openTraffic.arrivals[index] ?? 0) / 1000 + Math.max(0, asyncPerMs);
    // Open traffic delays no one behind a pool that's too small to fill the station.
    const isUncontended = prepared.workerPools.some(({ uncontended }) => uncontended.includes(index));
    const openPerMs = totalOpenPerMs < 1e-15 || isUncontended ? 0 : totalOpenPerMs;
    // A bounded queue never rejects if it fits all users and has no other traffic.
    const mayReject = station.queueLimit !== null && (openPerMs > 0 || total > station.servers + station.queueLimit);
    if (mayReject) return [];
    if (openPerMs * meanServiceMs >= sustainedServers(station) * (1 - 1e-9)) return [];
    return [{ index, station, state, openPerMs }];
  });
  return candidates.map(({ index, station, state, openPerMs }): VisitedStation => {
    const bound = bounds[index] ?? Number.POSITIVE_INFINITY;
    const blockedVisits = visitsWhileBlocked(iterationState, index);
    const waiting = sumBy(
      candidates,
      ({ index: other, state: { meanServiceMs } }) =>
        (blockedVisits?.[other] ?? 0) *
        ((waits.get(other)?.all.meanWaitMs ?? 0) + slowdownMs(waits, other, meanServiceMs)),
    );
    const isShared = station.discipline !== "first-come";
    const { scalability, servers: instanceServers } = station;
    return {
      index,
      queueGroups: queueGroupsOf(station),
      serviceMs: Math.max(state.meanServiceMs - waiting, 1e-6 * state.meanServiceMs),
      nestedVisits: blockedVisits === null ? null : candidates.map((other) => blockedVisits[other.index] ?? 0),
      serviceScv: prepared.stations[index]?.uniformDemand?.variability === 1 ? 1 : state.serviceScv,
      openPerMs,
      maxUsers: bound < total ? bound : null,
      needsApproximation: blockedVisits !== null || bound < total || isPooled(station) || isShared,
      contention: scalability === null ? null : { scalability, instanceServers },
    };
  });
}

/**
 * Returns the mean visits to other stations while one server of this station is blocked, or null if it never blocks.
 */
function visitsWhileBlocked(
  { prepared, visits, cycles, nestedVisits }: IterationState,
  index: number,
): Float64Array | null {
  const holds = prepared.stations[index]?.holds ?? [];
  if (holds.length === 0) return null;
  const sum = new Float64Array(prepared.model.stations.length);
  let totalRate = 0;
  for (const { step } of holds) {
    const rate = sumBy(
      visits,
      ({ syncByStep }, classIndex) => Math.max(cycles[classIndex] ?? 0, 1e-12) * (syncByStep.get(step) ?? 0),
    );
    totalRate += rate;
    nestedVisits.get(step)?.forEach((count, other) => {
      sum[other] = (sum[other] ?? 0) + rate * count;
    });
  }
  return totalRate > 0 ? sum.map((count) => count / totalRate) : sum;
}

function isPooled({ queues, dispatch }: Station): boolean {
  return queues > 1 && (dispatch === "least-connections" || dispatch === "round-robin" || dispatch === "power-of-two");
}

/** Returns the traffic that requests to these handlers wait for. */
export function awaitedTraffic(
  { model, graph, conditions }: PreparedModel,
  mix: readonly (readonly [routine: number, rate: number])[],
): Traffic {
  const journeys = mix.map(([routine, rate]) => ({ routine, ratePerSecond: rate, closed: null, latencyTargets: [] }));
  return solveTraffic({ ...model, journeys }, graph, withoutAsyncCalls(model, conditions), 1);
}
