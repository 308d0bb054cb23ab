import { staticOutcomes } from "#src/core/engine/flow/load-independent-outcomes.ts";
import type { OutcomeProbabilities } from "#src/core/engine/flow/outcome-probabilities.ts";
import { callsOf, forEachStep, usesStation } from "#src/core/engine/flow/program-walk.ts";
import { buildRoutineGraph } from "#src/core/engine/flow/routine-graph.ts";
import { solveTraffic, type Traffic } from "#src/core/engine/flow/traffic-equations.ts";
import type { AnalysisModel, Limiter, Program } from "#src/core/engine/model/analysis-model.ts";
import { calledRoutine } from "#src/core/engine/model/model-queries.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { limitPerSecond } from "#src/core/engine/rate-limiting/rate-limiter.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { componentState } from "#src/core/results/component-state.ts";
import type { NodeDemand } from "#src/core/results/loads-report.ts";
import type { LimitBasis } from "#src/core/results/verdict-report.ts";
import { mapValues, maxBy } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { once } from "#src/core/util/once.ts";
import type { CompiledDesign } from "../compile-design.ts";
import { saturatedEdgeResourceOf } from "./edge-reports.ts";
import { operationRates } from "./operation-rates.ts";
import { type LoadIndependent, stationResultOf } from "./solved-design.ts";

/** Lazy, because the search for saturation loads is slow and only a saturated thread pool needs it. */
export type BlockingCauses = () => LoadIndependent["waitsFor"];

interface Arrivals {
  readonly arrivalsPerSecond: number;
  readonly capacityPerSecond: number | null;
  readonly offeredUtilization: number;
  readonly limitBasis?: LimitBasis | undefined;
  readonly readsPerSecond?: number | undefined;
}

/** Blocked callers and timeouts hold an overloaded resource just below 100% busy. */
const minCongestedUtilization = 0.95;
/** Each pass over the traffic settles one more rate limit in a chain. */
const maxChainedLimits = 3;
const rounding = 1e-9;

/** Returns the function that decides a node's displayed utilization, and whether it causes or suffers an overload. */
export function nodeDemands(
  compiled: CompiledDesign,
  solution: Solution,
  causes?: BlockingCauses,
): (node: number, arrivals: Arrivals) => NodeDemand {
  const admitted = admittedFractions(compiled, solution);
  // A node's own station is measured at its busiest instance.
  const stations = solution.stations.map((result, index) => {
    const node = compiled.model.stations[index]?.node ?? -1;
    return (compiled.stationOfNode[node] === index && stationResultOf(compiled, solution, node)) || result;
  });
  const demands = stations.map(({ offeredUtilization, arrivalsPerSecond, capacityPerSecond }, index) =>
    Math.max(offeredUtilization * (admitted?.stations[index] ?? 1) || 0, arrivalsPerSecond / capacityPerSecond || 0),
  );
  const blockers = findBlockers(compiled.model, stations, demands, causes);
  const blocking = new Set(blockers.values());
  const limitDemandOf = (node: number): number => {
    const limit = compiled.rateLimits.get(node);
    if (limit?.type !== "limiter") return demands[limit?.station ?? -1] ?? 0;
    return (solution.limiters[limit.limiter]?.offeredUtilization ?? 0) * (admitted?.limiters[limit.limiter] ?? 1);
  };
  const failingDeliveries = once(() => nodesBehindFailedDeliveries(compiled.model, solution));
  const demandedReads = once(
    () =>
      operationRates(
        compiled,
        demandedSolution(compiled, solution, () => true),
      ).reads,
  );
  return (node, { arrivalsPerSecond, capacityPerSecond, offeredUtilization, readsPerSecond, limitBasis }) => {
    const highest = Math.max(demands[compiled.stationOfNode[node] ?? -1] ?? 0, limitDemandOf(node));
    // Threads that never return have no capacity to divide by, but all of them are in use.
    const demand = Number.isFinite(highest) ? highest : 1;
    const isHeldBack = capacityPerSecond !== null && demand > offeredUtilization * (1 + rounding);
    const utilization = isHeldBack ? demand : offeredUtilization;
    const blockedBy = compiled.model.nodeIds[blockers.get(node) ?? -1];
    const isSaturated =
      stations[compiled.stationOfNode[node] ?? -1]?.saturated === true ||
      saturatedEdgeResourceOf(compiled, solution, node) !== null;
    const failsMessages = limitDemandOf(node) > 1 + rounding && failingDeliveries().has(node);
    return {
      state: componentState({
        utilization: limitBasis === undefined ? utilization : limitDemandOf(node),
        hasTraffic: arrivalsPerSecond + demand > 0,
        isDown: compiled.state.down.has(compiled.model.nodeIds[node] ?? ""),
        isBlocked: blockedBy !== undefined,
        fallsBehind: isSaturated || failsMessages || blocking.has(node),
        isSelfLimiting: blockedBy !== undefined || utilization <= 1 + 1e-6,
        limitBasis,
      }),
      demandPerSecond: Math.max(arrivalsPerSecond, isHeldBack ? demand * capacityPerSecond : 0),
      ...(isHeldBack && readsPerSecond !== undefined && { readDemandPerSecond: demandedReads()[node] ?? 0 }),
      demandUtilization: blockedBy === undefined ? utilization : Math.min(1, utilization),
      ...(limitDemandOf(node) > 1 + rounding && {
        exceedsRateLimit: true,
        ...(failingDeliveries().has(node) && { failsMessages: true }),
      }),
      ...(blockedBy === undefined ? blocking.has(node) && { blocksCallers: true } : { blockedBy }),
    };
  };
}

/** Returns the nodes where requests fail, if their callers also fail, all the way up to a broker. */
function nodesBehindFailedDeliveries(model: AnalysisModel, { routines }: Solution): ReadonlySet<number | undefined> {
  const fails = (routine: number): boolean => (routines[routine]?.failureRatio ?? 0) > rounding;
  const { syncCallees } = buildRoutineGraph(model);
  const consumers = model.calls.flatMap(({ delivery, routine }) => (delivery && fails(routine) ? routine : []));
  const reached = reachableFrom(consumers, (routine) => syncCallees[routine]?.filter(fails));
  return new Set([...reached].map((routine) => model.routines[routine]?.node));
}

const ratio = (rate = 0, total = 0): number => (total > 0 ? Math.min(1, rate / total) : 1);

/** Computes traffic as if every server had enough capacity. */
function demandSolver({ model, rateLimits }: CompiledDesign, solution: Solution) {
  const passed = solution.limiters.map(({ passedPerSecond, offeredPerSecond }) =>
    ratio(passedPerSecond, offeredPerSecond),
  );
  const shapers = [...rateLimits.values()].flatMap((limit) => (limit.type === "shaper" ? limit.station : []));
  const shapedAt = (station: number): number =>
    ratio(solution.stations[station]?.completedPerSecond, solution.stations[station]?.arrivalsPerSecond);
  const graph = once(() => buildRoutineGraph(model));
  const solve = (known?: OutcomeProbabilities): Traffic => {
    // A journey with a fixed number of users has a rate only in the solution.
    const journeys = model.journeys.map((journey, index) => ({
      ...journey,
      ratePerSecond: solution.journeys[index]?.offeredPerSecond ?? 0,
    }));
    return solveTraffic({ ...model, journeys }, graph(), staticOutcomes(model, graph(), known), 1);
  };
  const unlimited = once(() => solve());
  const admitsAll =
    !solution.limiters.some(isExceeded) &&
    [...passed, ...shapers.map(shapedAt)].every((fraction) => fraction > 1 - rounding);

  function limitedBy(applies: (limiter: Limiter) => boolean): Traffic {
    if (admitsAll) return unlimited();
    const outcomes = staticOutcomes(model, graph());
    for (const station of shapers) {
      outcomes.completed[station] = shapedAt(station);
      outcomes.rejected[station] = 1 - shapedAt(station);
    }
    // Behind a bottleneck, a limit admits more of its arrivals than it would of its demand.
    let limited = unlimited();
    for (let round = 0; round < Math.max(1, Math.min(passed.length, maxChainedLimits)); round++) {
      for (const [index, limiter] of model.limiters.entries())
        if (applies(limiter))
          outcomes.passed[index] = Math.min(
            passed[index] ?? 1,
            ratio(limitPerSecond(limiter), limited.limiterArrivals[index]),
          );
      limited = solve(outcomes);
    }
    return limited;
  }
  return { admitsAll, unlimited, limitedBy };
}

const isExceeded = ({ offeredUtilization }: Pick<Arrivals, "offeredUtilization">): boolean => offeredUtilization > 1;

/** Returns the fraction of each resource's traffic that the rate limits before it admit. Null if they admit all. */
function admittedFractions(compiled: CompiledDesign, solution: Solution) {
  const { admitsAll, unlimited, limitedBy } = demandSolver(compiled, solution);
  if (admitsAll) return null;
  const [all, limited] = [unlimited(), limitedBy(() => true)];
  return {
    stations: limited.arrivals.map((rate, index) => ratio(rate, all.arrivals[index])),
    limiters: solution.limiters.map((result, index) => {
      const fractionIn = ({ limiterArrivals }: Traffic) => ratio(limiterArrivals[index], all.limiterArrivals[index]);
      if (!isExceeded(result) || fractionIn(limited) > 1 - rounding) return fractionIn(limited);
      // A rejection cancels the caller's remaining calls, but they're still demand for this limit.
      return fractionIn(limitedBy(({ node }) => node !== compiled.model.limiters[index]?.node));
    }),
  };
}

/**
 * Adds the traffic that overloaded servers and vendor quotas hold back, so that an overload doesn't lower the bill.
 * Other rate limits are deliberate, so they still apply.
 */
export function billedSolution(compiled: CompiledDesign, solution: Solution): Solution {
  if (!solution.stations.some(isExceeded) && !solution.limiters.some(isExceeded)) return solution;
  return demandedSolution(compiled, solution, ({ node }) => !("byOperation" in (compiled.rateLimits.get(node) ?? {})));
}

function demandedSolution(
  compiled: CompiledDesign,
  solution: Solution,
  applies: (limiter: Limiter) => boolean,
): Solution {
  const { visits, attempts, arrivals } = demandSolver(compiled, solution).limitedBy(applies);
  return {
    ...solution,
    routines: solution.routines.map((routine, index) => ({
      ...routine,
      visitsPerSecond: Math.max(routine.visitsPerSecond, visits[index] ?? 0),
    })),
    calls: solution.calls.map((call, index) => ({
      ...call,
      attemptsPerSecond: Math.max(call.attemptsPerSecond, attempts[index] ?? 0),
    })),
    stations: solution.stations.map((station, index) => {
      const value = station.utilization / (ratio(station.arrivalsPerSecond, arrivals[index]) || 1);
      if (value === station.utilization) return station;
      // A spread would compute the lazy accuracy, which is slow.
      return Object.create(Object.prototype, {
        ...Object.getOwnPropertyDescriptors(station),
        utilization: { value, enumerable: true },
      });
    }),
  };
}

/** Maps each node whose threads or connections run out while they wait to the node at the end of that wait. */
function findBlockers(
  model: AnalysisModel,
  stations: Solution["stations"],
  demands: readonly number[],
  causes: BlockingCauses | undefined,
): ReadonlyMap<number, number> {
  const demandOf = (station: number): number => demands[station] ?? 0;
  const nodeOf = (station: number): number => model.stations[station]?.node ?? -1;
  const full = new Set(stations.flatMap(({ saturated }, index) => (saturated || demandOf(index) >= 1 ? index : [])));
  const blockers = new Map<number, number>();
  if (full.size === 0) return blockers;
  const awaited = awaitedStations(model, full);
  const isCongested = (station: number): boolean =>
    stations[station]?.saturated === true ||
    (full.has(station) && (stations[station]?.utilization ?? 0) >= minCongestedUtilization);
  const roots = new Set(
    [...full].filter((station) => isCongested(station) && !awaited.get(station)?.some(isCongested)),
  );
  for (const [station, others] of awaited) {
    const node = nodeOf(station);
    const root = maxBy(
      others.filter((other) => roots.has(other)),
      demandOf,
    );
    if (root !== undefined && !awaited.has(root)) blockers.set(node, nodeOf(root));
    else {
      // A dependency's queue can use up its caller's threads before the dependency itself saturates.
      const mayQueue = stations[station]?.saturated && others.some((other) => demandOf(other) >= utilizationTarget);
      const cause = mayQueue ? causes?.().get(node)?.node : undefined;
      if (cause !== undefined || root !== undefined) blockers.set(node, cause ?? nodeOf(root ?? -1));
    }
  }
  // A node that's overloaded by its own work is a cause, even if its connections also wait.
  for (const station of full) if (!awaited.has(station) && isCongested(station)) blockers.delete(nodeOf(station));
  return new Map([...blockers].filter(([node, cause]) => node !== cause));
}

/** For each of these stations that blocks on calls, lists the stations that a request uses while it's blocked. */
function awaitedStations(model: AnalysisModel, stations: ReadonlySet<number>): ReadonlyMap<number, readonly number[]> {
  const bodies = new Map<number, Set<Program>>();
  for (const { program } of model.routines) {
    forEachStep(program, (step) => {
      if (step.op === "hold" && stations.has(step.station))
        bodies.set(step.station, (bodies.get(step.station) ?? new Set<Program>()).add(step.body));
    });
  }
  const stationsIn = (programs: Set<Program>): readonly number[] => {
    const found = new Set<number>();
    for (const program of programs) {
      forEachStep(program, (step) => {
        if (usesStation(step)) found.add(step.station);
        for (const { call, isSync } of callsOf(step)) {
          const callee = calledRoutine(model, call);
          if (isSync && callee !== undefined) programs.add(callee.program);
        }
      });
    }
    return [...found];
  };
  return mapValues(bodies, stationsIn);
}
