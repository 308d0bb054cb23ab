import { ProgramFlow, skipProbability } from "#src/core/engine/flow/program-flow.ts";
import { childSteps, firstSyncCallOf } from "#src/core/engine/flow/program-walk.ts";
import { solveLoop } from "#src/core/engine/flow/visit-ratios.ts";
import { constantDistribution } from "#src/core/engine/latency/basic-distributions.ts";
import { criticalPathFractions, type ParallelBranch } from "#src/core/engine/latency/critical-path-fractions.ts";
import type { AnalysisModel, Program } from "#src/core/engine/model/analysis-model.ts";
import type {
  CallOverhead,
  CallTime,
  HandlerTime,
  HandlerTimes,
  NodeLatency,
} from "#src/core/engine/model/solution.ts";
import { ascending, sum } from "#src/core/util/collections.ts";
import { instantSuccess } from "../outcome.ts";
import type { PreparedModel } from "../prepared-model.ts";
import { steadyStateDistribution } from "../solution-results.ts";
import type { SolvedFlows } from "../solve-flows.ts";
import { componentsOf } from "./latency-breakdown.ts";
import { alternativesOf, fallbackProbability } from "./trace-journey.ts";

/** How often something runs per request, and how many times its mean latency counts toward the request's. */
interface Weight {
  readonly runs: number;
  readonly counted: number;
}

type TimedBranch = ParallelBranch & { readonly meanMs: number };

const noWeight: Weight = { runs: 0, counted: 0 };
/** A parallel branch is hidden if its fraction of the wait is below this multiple of the largest one. */
const minBranchRatio = 0.02;

/** Computes each handler's times on first use. */
export function handlerTimes(prepared: PreparedModel, flows: SolvedFlows): HandlerTimes {
  const handlers = new Map<number, HandlerTime>();
  return {
    ofHandler: (routine) => handlers.getOrInsertComputed(routine, () => splitHandler(prepared, flows, routine)),
    ofCall: (call) => splitCall(prepared.model, flows.evaluation, call),
    isBounded: (routine) => steadyStateDistribution(flows.evaluation.routines[routine] ?? instantSuccess) !== null,
  };
}

/**
 * Splits a journey's mean latency among nodes, so the shares add up to the mean. A node gets its own time, plus the
 * network time, retries, and connection waits of calls to it. Of parallel branches, each gets the waits in which it
 * finishes last. Requires a finite mean.
 */
export function attributeLatency(
  prepared: PreparedModel,
  times: HandlerTimes,
  journey: number,
): ReadonlyMap<number, NodeLatency> {
  const { model } = prepared;
  const weights = new Map<number, Weight>([[model.journeys[journey]?.routine ?? -1, { runs: 1, counted: 1 }]]);
  const byNode = new Map<number, NodeLatency>();
  const charge = (routine: number, { runs, counted }: Weight, ms: number, visits: number): void => {
    const node = targetNodeOf(prepared, routine);
    const before = byNode.get(node) ?? { visits: 0, addedMs: 0, ownMs: 0 };
    byNode.set(node, {
      visits: before.visits + visits,
      addedMs: before.addedMs + counted * ms,
      ownMs: before.ownMs + runs * ms,
    });
  };
  for (const members of componentsOf(prepared, new Set(prepared.routinesOfJourney[journey]))) {
    if (!members.some((member) => weights.has(member))) continue;
    const handlers = members.map(times.ofHandler);
    const inside = new Set(members);
    const solve = (key: keyof Weight): readonly number[] => {
      const inflow = members.map((member) => weights.get(member)?.[key] ?? 0);
      const loop = members.flatMap((from, index) =>
        (handlers[index]?.calls ?? [])
          .filter(({ routine }) => inside.has(routine))
          .map((call) => ({ from, to: call.routine, mean: calleeWeight(call)[key] })),
      );
      return solveLoop(members, loop, inflow);
    };
    const hasLoop = handlers.some(({ calls }) => calls.some(({ routine }) => inside.has(routine)));
    const [allRuns, allCounted] = hasLoop ? [solve("runs"), solve("counted")] : [];
    for (const [index, member] of members.entries()) {
      const inflow = weights.get(member) ?? noWeight;
      const weight = hasLoop ? { runs: allRuns?.[index] ?? 0, counted: allCounted?.[index] ?? 0 } : inflow;
      const handler = handlers[index];
      if (weight.runs === 0 || handler === undefined) continue;
      charge(member, weight, handler.ownMs, model.routines[member]?.edge === null ? weight.runs : 0);
      for (const call of handler.calls) {
        charge(call.routine, product(weight, call), call.overheadMs, 0);
        if (inside.has(call.routine)) continue;
        const added = product(weight, calleeWeight(call));
        const { runs, counted } = weights.get(call.routine) ?? noWeight;
        weights.set(call.routine, { runs: runs + added.runs, counted: counted + added.counted });
      }
    }
  }
  return byNode;
}

function product(first: Weight, second: Weight): Weight {
  return { runs: first.runs * second.runs, counted: first.counted * second.counted };
}

function scaled({ runs, counted }: Weight, factor: number): Weight {
  return { runs: runs * factor, counted: counted * factor };
}

function calleeWeight({ runs, counted, calleeFraction, isVisit }: CallTime): Weight {
  return { runs: isVisit ? runs : 0, counted: counted * calleeFraction };
}

/** Returns a handler's node. For a handler that models a connection, returns the node at the other end. */
export function targetNodeOf(prepared: PreparedModel, index: number): number {
  const routine = prepared.model.routines[index];
  if (routine === undefined) return -1;
  const site = routine.edge === null ? undefined : prepared.model.calls[firstSyncCallOf(routine.program) ?? -1];
  return site === undefined ? routine.node : targetNodeOf(prepared, site.routine);
}

function splitCall(model: AnalysisModel, evaluation: SolvedFlows["evaluation"], call: number): CallOverhead {
  const { routine = -1, networkMs = 0 } = model.calls[call] ?? {};
  const calleeMs = evaluation.routines[routine]?.distribution?.meanMs ?? 0;
  const attemptMs = networkMs + calleeMs;
  const callMs = evaluation.calls[call]?.outcome.distribution?.meanMs ?? attemptMs;
  const calleeFraction = callMs < attemptMs ? callMs / attemptMs : 1;
  return { overheadMs: callMs - calleeFraction * calleeMs, calleeFraction };
}

/** Splits the wait for a join among its branches, and leaves out those that almost never finish last. */
function joinFractions(branches: readonly TimedBranch[], needed: number | null): ReadonlyMap<TimedBranch, number> {
  const timed = branches.filter(({ meanMs }) => meanMs > 0);
  if (needed !== null && needed < timed.length) {
    // A quorum waits for the last response that it needs, not for the slowest.
    const fastestFirst = timed.reverse().sort(ascending(({ meanMs }) => meanMs));
    return new Map(fastestFirst.slice(needed - 1, needed).map((branch) => [branch, 1]));
  }
  const fractions = criticalPathFractions(timed);
  const cutoff = minBranchRatio * Math.max(...fractions);
  const counted = fractions.map((fraction) => (fraction < cutoff ? 0 : fraction));
  const total = sum(counted);
  return new Map(timed.map((branch, index) => [branch, (counted[index] ?? 0) / total]));
}

function splitHandler({ model }: PreparedModel, { evaluation, conditions }: SolvedFlows, routine: number): HandlerTime {
  const flow = new ProgramFlow(conditions);
  const calls: CallTime[] = [];
  const meanOfRoutine = (index: number): number => evaluation.routines[index]?.distribution?.meanMs ?? 0;
  const meanOfStep = (step: Program): number => evaluation.outcomeOf(step, routine).distribution?.meanMs ?? 0;

  function addCall(call: number, { runs, counted }: Weight): void {
    const site = model.calls[call];
    if (site === undefined) return;
    const { overheadMs, calleeFraction } = splitCall(model, evaluation, call);
    calls.push({ runs, counted, call, routine: site.routine, overheadMs, calleeFraction, isVisit: true });
  }

  function collectParallel(program: Program & { readonly op: "parallel" }, weight: Weight): void {
    if (firstSyncCallOf(program) === undefined) return;
    const branches = program.branches.map((branch) => {
      const probability = 1 - skipProbability(branch);
      const step = probability < 1 && branch.op === "repeat" ? branch.step : branch;
      const distribution = evaluation.outcomeOf(step, routine).distribution ?? constantDistribution(0);
      return { step, probability, distribution, meanMs: probability * distribution.meanMs };
    });
    const fractions = joinFractions(branches, program.needed);
    const joinMs = meanOfStep(program);
    for (const branch of branches) {
      const { runs, counted } = scaled(weight, branch.probability);
      const ms = (fractions.get(branch) ?? 0) * joinMs;
      collect(branch.step, { runs, counted: ms > 0 ? (counted * ms) / branch.meanMs : 0 });
    }
  }

  function collectFallback(program: Program & { readonly op: "fallback" }, weight: Weight): void {
    const direct = flow.run(program.attempt, 1);
    const second = fallbackProbability(flow, program.attempt) * flow.run(program.otherwise, 1);
    const fraction = second === 0 ? 0 : second / (direct + second);
    collect(program.attempt, scaled(weight, 1 - fraction));
    collect(program.otherwise, scaled(weight, fraction));
    const call = fraction === 0 ? -1 : (firstSyncCallOf(program.attempt) ?? -1);
    const site = model.calls[call];
    if (site === undefined) return;
    const overheadMs = evaluation.outcomeOf(program.attempt, routine).failureDistribution?.meanMs ?? 0;
    calls.push({
      ...scaled(weight, fraction),
      call,
      routine: site.routine,
      overheadMs,
      calleeFraction: 0,
      isVisit: false,
    });
  }

  function collect(program: Program, weight: Weight): void {
    if (weight.runs === 0) return;
    if (program.op === "call") addCall(program.call, weight);
    else if (program.op === "parallel") collectParallel(program, weight);
    else if (program.op === "fallback") collectFallback(program, weight);
    else if (program.op === "repeat") collect(program.step, scaled(weight, program.meanCalls));
    else if (program.op === "choice" || program.op === "route" || program.op === "lookup") {
      const options = alternativesOf(program).map(({ probability, step }) => ({
        step,
        successes: probability * flow.run(step, 1),
      }));
      const total = options.reduce((sum, { successes }) => sum + successes, 0);
      if (total > 0) for (const { step, successes } of options) collect(step, scaled(weight, successes / total));
    } else for (const step of childSteps(program)) collect(step, weight);
  }

  const program = model.routines[routine]?.program;
  if (program !== undefined) collect(program, { runs: 1, counted: 1 });
  const totalMs = meanOfRoutine(routine);
  const callsMs = calls.reduce(
    (sum, call) => sum + call.counted * (call.overheadMs + call.calleeFraction * meanOfRoutine(call.routine)),
    0,
  );
  if (callsMs <= totalMs) return { meanMs: totalMs, ownMs: totalMs - callsMs, calls };
  // The solver's approximations can put the calls slightly above the total.
  return {
    meanMs: totalMs,
    ownMs: 0,
    calls: calls.map((call) => ({ ...call, counted: (call.counted * totalMs) / callsMs })),
  };
}
