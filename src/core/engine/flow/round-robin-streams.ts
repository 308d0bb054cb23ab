import { mapValues, sumBy } from "#src/core/util/collections.ts";
import type { AnalysisModel, Program } from "../model/analysis-model.ts";
import { calledRoutine } from "../model/model-queries.ts";
import { callsOf, childSteps, forEachStep, usesStation } from "./program-walk.ts";
import type { Traffic } from "./traffic-equations.ts";

/** The requests that a round-robin router sends to one resource: every k-th request, not a random sample. */
export interface RoundRobinStream {
  readonly calls: readonly number[];
  /**
   * Fraction of the router's requests that this resource gets. It also equals variance / mean² of the time between
   * them.
   */
  readonly fraction: number;
}

/**
 * Finds the round-robin traffic into each resource, with one entry per router, because all journeys share a router's
 * rotation. Taking every k-th Poisson request evens out the gaps: their variance / mean² is 1/k (Erlang-k). With
 * unequal weights, the resource's traffic fraction replaces 1/k.
 */
export function roundRobinStreams(model: AnalysisModel): ReadonlyMap<number, readonly RoundRobinStream[]> {
  const byStation = new Map<number, Map<number, { calls: Set<number>; share: number }>>();
  for (const routine of model.routines) {
    forEachStep(routine.program, (step) => {
      if (step.op !== "route" || step.policy !== "round-robin") return;
      for (const { fraction, step: option } of step.options) {
        const call = onlyCall(option);
        const target = call === null ? undefined : calledRoutine(model, call);
        const station = target === undefined ? null : firstStation(target.program);
        if (call === null || station === null) continue;
        const byRouter = byStation.getOrInsertComputed(station, () => new Map());
        byRouter
          .getOrInsertComputed(routine.node, () => ({ calls: new Set<number>(), share: fraction }))
          .calls.add(call);
      }
    });
  }
  return mapValues(byStation, (byRouter) =>
    [...byRouter.values()].map(({ calls, share }) => ({ calls: [...calls], fraction: share })),
  );
}

/**
 * Returns variance / mean² of the time between a resource's arrivals. Traffic that no round-robin router sends counts as
 * Poisson, which gives 1. Merging moves the result toward 1, unless the resource is busy (Whitt 1983, equations 29–30).
 */
export function roundRobinArrivalScv(
  streams: readonly RoundRobinStream[],
  traffic: Traffic,
  station: number,
  utilization: number,
): number {
  const arrivals = traffic.arrivals[station] ?? 0;
  if (streams.length === 0 || arrivals <= 0) return 1;
  let [excess, squares, poissonFraction] = [0, 0, 1];
  for (const { calls, fraction } of streams) {
    const arrivalFraction = sumBy(calls, (call) => traffic.attempts[call] ?? 0) / arrivals;
    excess += arrivalFraction * (fraction - 1);
    squares += arrivalFraction ** 2;
    poissonFraction -= arrivalFraction;
  }
  const streamCount = 1 / (squares + Math.max(0, poissonFraction) ** 2);
  const slack = 1 - Math.min(1, utilization);
  return 1 + excess / (1 + 4 * slack * slack * Math.max(0, streamCount - 1));
}

/** Returns the call index if the routing option is a single call, or null otherwise. */
function onlyCall(option: Program): number | null {
  const steps = option.op === "sequence" ? option.steps : [option];
  const [step] = steps;
  if (steps.length !== 1 || step?.op !== "call") return null;
  return callsOf(step)[0]?.call ?? null;
}

/** Returns the resource that a request handler uses first, or null if it can start with another kind of step. */
function firstStation(program: Program): number | null {
  if (usesStation(program)) return program.station;
  if (program.op !== "sequence") return null;
  const [first] = childSteps(program);
  return first === undefined ? null : firstStation(first);
}
