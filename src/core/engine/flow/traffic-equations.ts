import { addTo } from "#src/core/util/collections.ts";
import type { AnalysisModel, Program } from "../model/analysis-model.ts";
import type { OutcomeProbabilities } from "./outcome-probabilities.ts";
import { ProgramFlow } from "./program-flow.ts";
import type { RoutineGraph } from "./routine-graph.ts";
import { callMultiplicities, solveLoop } from "./visit-ratios.ts";

/** A model's request rates per second at one load. */
export interface Traffic {
  /** Request rate into each request handler. */
  readonly visits: Float64Array;
  /** Attempt rate per call. */
  readonly attempts: Float64Array;
  /** Request rate per resource, including rejected requests. */
  readonly arrivals: Float64Array;
  readonly limiterArrivals: Float64Array;
  /** Request rate of each handler step that uses a resource. A reused step object gets the sum of all its uses. */
  readonly arrivalsByStep: ReadonlyMap<Program, number>;
}

/**
 * Computes the request rates throughout the model for the given outcome probabilities (the traffic equations, Jackson
 * 1957). Handlers are processed in one pass, callers first. Call cycles are solved by Gaussian elimination.
 */
export function solveTraffic(
  model: AnalysisModel,
  graph: RoutineGraph,
  outcomes: OutcomeProbabilities,
  load: number,
): Traffic {
  const visits = new Float64Array(model.routines.length);
  const attempts = new Float64Array(model.calls.length);
  const arrivals = new Float64Array(model.stations.length);
  const limiterArrivals = new Float64Array(model.limiters.length);
  const arrivalsByStep = new Map<Program, number>();
  for (const journey of model.journeys) {
    visits[journey.routine] = (visits[journey.routine] ?? 0) + journey.ratePerSecond * load;
  }
  let cycleMembers: ReadonlySet<number> | null = null;
  const flow = new ProgramFlow(outcomes, {
    call: (call, rate) => {
      attempts[call] = (attempts[call] ?? 0) + rate;
      const target = model.calls[call]?.routine ?? -1;
      if (cycleMembers === null || !cycleMembers.has(target)) visits[target] = (visits[target] ?? 0) + rate;
    },
    arrive: (step, rate) => {
      arrivals[step.station] = (arrivals[step.station] ?? 0) + rate;
      addTo(arrivalsByStep, step, rate);
    },
    checkLimiter: (limiter, rate) => {
      limiterArrivals[limiter] = (limiterArrivals[limiter] ?? 0) + rate;
    },
  });
  for (const members of graph.components) {
    const [first] = members;
    if (first === undefined) continue;
    cycleMembers = null;
    if (members.length > 1 || (graph.callees[first] ?? []).includes(first)) {
      cycleMembers = new Set(members);
      const inflow = members.map((routine) => visits[routine] ?? 0);
      const solved = solveLoop(members, callMultiplicities(model, members, outcomes), inflow);
      members.forEach((routine, index) => {
        visits[routine] = solved[index] ?? 0;
      });
    }
    for (const routine of members) {
      const program = model.routines[routine]?.program;
      if (program !== undefined) flow.run(program, visits[routine] ?? 0);
    }
  }
  return { visits, attempts, arrivals, limiterArrivals, arrivalsByStep };
}
