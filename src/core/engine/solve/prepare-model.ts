import { unique } from "#src/core/util/collections.ts";
import { type Result, succeed } from "#src/core/util/result.ts";
import { spend, WorkBudget } from "#src/core/util/work-budget.ts";
import { findCallLoops, type UnboundedCallLoop } from "../flow/call-loops.ts";
import { intentionalRejectionRates } from "../flow/intentional-rejections.ts";
import { staticOutcomes } from "../flow/load-independent-outcomes.ts";
import { callsOf, childSteps, forEachStep, usesStation } from "../flow/program-walk.ts";
import { consumerOf, overrunOf } from "../flow/redelivery.ts";
import { roundRobinStreams } from "../flow/round-robin-streams.ts";
import { buildRoutineGraph, type RoutineGraph } from "../flow/routine-graph.ts";
import { stronglyConnectedComponents } from "../flow/strongly-connected-components.ts";
import { solveTraffic } from "../flow/traffic-equations.ts";
import { distributionOfTime } from "../latency/service-time-distribution.ts";
import type { AnalysisModel, Program } from "../model/analysis-model.ts";
import { withUncontendedRates } from "./closed-journeys.ts";
import { Evaluation } from "./evaluation.ts";
import { findAutoscaledPools } from "./pools/autoscaled-pools.ts";
import { queuesBehindPools } from "./pools/queue-behind-pool.ts";
import { findPoolsAndSharedStations } from "./pools/shared-stations.ts";
import { outermostPools } from "./pools/worker-pools.ts";
import type { HoldStep, PreparedModel, SolveStep, StationUsage, WorkStep } from "./prepared-model.ts";

/** Compute cost of preparing one request handler or call, charged against the solver's work budget. */
const STEPS_TO_COMPILE = 10_000;
/** Work budget for finding worker pools, which takes more than cubic time in the depth of blocking calls. */
const STEPS_FOR_POOLS = 5e7;

/**
 * Precomputes the load-independent data of a model. Fails if a call loop is unbounded (each visit causes at least one
 * more).
 */
export function prepareModel(model: AnalysisModel): Result<PreparedModel, UnboundedCallLoop> {
  const graph = buildRoutineGraph(model);
  const loops = findCallLoops(model, graph);
  if (!loops.ok) return loops;
  const conditions = staticOutcomes(model, graph);
  const stations = collectStationUsage(model);
  const isBlockingStation = stations.map((usage) => usage.holds.length > 0);
  spend(STEPS_TO_COMPILE * (model.routines.length + model.calls.length));
  const routinesOfJourney: number[][] = model.journeys.map(() => []);
  const componentOf = new Int32Array(model.routines.length);
  for (const [component, members] of graph.components.entries()) {
    for (const routine of members) componentOf[routine] = component;
    for (const routine of members) routinesOfJourney[model.routines[routine]?.journey ?? -1]?.push(routine);
  }
  const steps = buildSolveSteps(model, graph, isBlockingStation);
  const loopOf = findSyncLoops(graph);
  const unthrottled = solveTraffic(model, graph, conditions, 1);
  // If the budget runs out, ignore the concurrency limits that pools impose on their callees, as for very large pools.
  const { pools, shared } = new WorkBudget(STEPS_FOR_POOLS).run(
    () => findPoolsAndSharedStations({ model, stations, steps, loopOf, unthrottled }),
    STEPS_TO_COMPILE * (model.routines.length + model.calls.length),
  ) ?? { pools: [], shared: new Map() };
  const prepared: PreparedModel = {
    model,
    graph,
    conditions,
    intentionalRejections: intentionalRejectionRates(model, graph),
    unthrottled,
    stations,
    nonBlockingStations: model.stations.flatMap((_, index) => (isBlockingStation[index] === true ? [] : [index])),
    steps,
    loopOf,
    componentOf,
    routinesOfJourney,
    closedWaits: new Map(),
    queueBehind: queuesBehindPools(model),
    autoscaledPools: findAutoscaledPools(model),
    workerPools: pools,
    outerPools: outermostPools(pools),
    sharedStations: shared,
    distributionOf: distributionOfTime,
  };
  const overrunning = withOverruns(prepared);
  return overrunning === null ? succeed(withUncontendedRates(prepared)) : prepareModel(overrunning);
}

/** Adds the copies that visibility timeouts start, from job times without queueing. Returns null if none are missing. */
function withOverruns(prepared: PreparedModel): AnalysisModel | null {
  const { model, unthrottled, conditions } = prepared;
  const isKnown = model.calls.some(({ delivery }) => delivery?.overrun);
  if (isKnown || !model.calls.some(({ delivery }) => delivery?.visibilityTimeoutMs)) return null;
  const { routines } = new Evaluation(prepared, unthrottled, conditions, 0).run();
  const calls = model.calls.map((site, call) => {
    const overrun = site.delivery && overrunOf(site.delivery, routines[consumerOf(model, call)]?.distribution);
    return site.delivery && overrun ? { ...site, delivery: { ...site.delivery, overrun } } : site;
  });
  return calls.some(({ delivery }) => delivery?.overrun) ? { ...model, calls } : null;
}

function collectStationUsage(model: AnalysisModel): readonly StationUsage[] {
  const works: WorkStep[][] = model.stations.map(() => []);
  const holds: { step: HoldStep; routine: number }[][] = model.stations.map(() => []);
  const seen = new Set<Program>();
  model.routines.forEach((routine, index) => {
    forEachStep(routine.program, (step) => {
      if (!usesStation(step) || seen.has(step)) return;
      seen.add(step);
      if (model.stations[step.station] === undefined) throw new Error(`Station ${step.station} is not in the model`);
      if (step.op === "work") works[step.station]?.push(step);
      else holds[step.station]?.push({ step, routine: index });
    });
  });
  const streams = roundRobinStreams(model);
  return model.stations.map((station, index) => {
    const own = works[index] ?? [];
    const [first] = own;
    const hasShape = [...own, ...(holds[index] ?? []).map(({ step }) => step.body)].some(startsWithShape);
    const hasUniformDemand =
      first !== undefined &&
      // A batch's time isn't that of its requests, so only the station's solution describes it.
      (!hasShape || station.batch !== undefined) &&
      (holds[index] ?? []).length === 0 &&
      own.every(
        ({ demand }) => demand.meanMs === first.demand.meanMs && demand.variability === first.demand.variability,
      );
    return {
      works: own,
      holds: holds[index] ?? [],
      uniformDemand: hasUniformDemand ? first.demand : null,
      hasShape,
      roundRobin: streams.get(index) ?? [],
    };
  });
}

/** A blocked server's own service time is the first step that it runs. */
function startsWithShape(step: Program | undefined): boolean {
  if (step?.op === "sequence") return startsWithShape(step.steps[0]);
  return (step?.op === "work" ? step.demand : step?.op === "delay" ? step.time : undefined)?.shape !== undefined;
}

/**
 * Builds the evaluation order. A request handler depends on its stations and synchronous callees. A blocking station
 * depends on everything that runs while its server is blocked.
 */
function buildSolveSteps(
  model: AnalysisModel,
  graph: RoutineGraph,
  isBlockingStation: readonly boolean[],
): readonly SolveStep[] {
  const first = model.routines.length;
  const needs: Set<number>[] = [...model.routines, ...model.stations].map(() => new Set<number>());
  const collect = (program: Program, into: readonly Set<number>[]): void => {
    let inside = into;
    if (usesStation(program)) {
      for (const set of into) set.add(first + program.station);
      const station = needs[first + program.station];
      if (program.op === "hold" && station !== undefined) inside = [...into, station];
    }
    for (const { call, isSync } of callsOf(program)) {
      const target = model.calls[call]?.routine;
      if (isSync && target !== undefined) for (const set of into) set.add(target);
    }
    for (const step of childSteps(program)) collect(step, inside);
  };
  model.routines.forEach((routine, index) => {
    const own = needs[index];
    if (own !== undefined) collect(routine.program, [own]);
  });
  const position = new Int32Array(model.routines.length);
  let nextPosition = 0;
  for (const members of graph.components) {
    // Reverse each group of handlers that call each other, because it lists its deepest callee first.
    for (const routine of members.toReversed()) position[routine] = nextPosition++;
  }
  const isNonBlocking = (vertex: number): boolean => vertex >= first && isBlockingStation[vertex - first] !== true;
  const successors = needs.map((set) => [...set]);
  const stepOf = new Int32Array(successors.length).fill(-1);
  const steps: SolveStep[] = [];
  for (const members of stronglyConnectedComponents(successors)) {
    const [only] = members;
    if (only === undefined || (members.length === 1 && isNonBlocking(only))) continue;
    for (const member of members) stepOf[member] = steps.length;
    const routines = members.filter((member) => member < first);
    // Sort callees first within a cycle too, so that each iteration propagates changes as far as possible.
    routines.sort((a, b) => (position[b] ?? 0) - (position[a] ?? 0));
    const needed =
      members.length === 1 ? (successors[only] ?? []) : unique(members.flatMap((member) => successors[member] ?? []));
    const mutual = members.length > 1 || needed.includes(only);
    const dependencies = needed
      .map((vertex) => stepOf[vertex] ?? -1)
      .filter((step) => step >= 0 && step < steps.length);
    const program = mutual ? undefined : model.routines[only]?.program;
    const isBlocking = (vertex: number): boolean => vertex >= first && !isNonBlocking(vertex);
    steps.push({
      routines,
      blockingStations: members.filter((member) => member >= first).map((member) => member - first),
      nonBlockingStations: needed.filter(isNonBlocking).map((vertex) => vertex - first),
      dependencies: dependencies.length > 1 ? unique(dependencies) : dependencies,
      isCyclic: mutual,
      cacheableCalls: program === undefined || needed.some(isBlocking) ? null : cacheableCallsOf(program),
    });
  }
  return steps;
}

/**
 * Returns a request handler's synchronous calls, or null if its result can't be cached. Rate limiters and priorities
 * prevent caching because they depend directly on request rates.
 */
function cacheableCallsOf(program: Program): SolveStep["cacheableCalls"] {
  const calls: number[] = [];
  let isCacheable = true;
  forEachStep(program, (step) => {
    if (step.op === "limit" || (step.op === "work" && step.lane !== undefined)) isCacheable = false;
    for (const { call, isSync } of callsOf(step)) if (isSync) calls.push(call);
  });
  return isCacheable ? calls : null;
}

function findSyncLoops(graph: RoutineGraph): Int32Array {
  const loopOf = new Int32Array(graph.syncCallees.length).fill(-1);
  stronglyConnectedComponents(graph.syncCallees).forEach((members, loop) => {
    const [only] = members;
    if (only === undefined || (members.length === 1 && !(graph.syncCallees[only] ?? []).includes(only))) return;
    for (const routine of members) loopOf[routine] = loop;
  });
  return loopOf;
}
