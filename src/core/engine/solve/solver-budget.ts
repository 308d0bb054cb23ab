import { WorkBudget } from "#src/core/util/work-budget.ts";
import type { Solution } from "../model/solution.ts";
import type { PreparedModel } from "./prepared-model.ts";
import { offeredLoadSolution, solveModel } from "./solve-model.ts";

/** The work budget that each analysis stage gets regardless of design size, in abstract compute steps. */
const BASE_STEPS = 1e8;
/** Additional steps per request handler and per call, so that the budget grows linearly with the design. */
const STEPS_PER_ITEM = 2e5;
/** Maximum budget for any stage: about a minute of computation. */
const MAX_STEPS = 5e9;

/** Returns the part of the solver's work budget that grows with the model's size. */
export function stepsForModel({ model }: PreparedModel): number {
  return STEPS_PER_ITEM * (model.routines.length + model.calls.length);
}

/** Returns one journey's part of the solver's work budget (`stepsForModel`). */
export function stepsForJourney({ routinesOfJourney, graph }: PreparedModel, journey: number): number {
  const routines = routinesOfJourney[journey] ?? [];
  return STEPS_PER_ITEM * routines.reduce((sum, routine) => sum + 1 + (graph.callees[routine]?.length ?? 0), 0);
}

/** Returns the budget for a stage that costs about as much as `solutions` solutions of the model. */
export function stageBudget(prepared: PreparedModel, solutions = 1): WorkBudget {
  return new WorkBudget(Math.min(MAX_STEPS, BASE_STEPS + solutions * stepsForModel(prepared)));
}

/** Returns the base budget for several tasks to share. Each task adds its own size-dependent allowance. */
export function sharedBudget(): WorkBudget {
  return new WorkBudget(BASE_STEPS);
}

export interface BoundedSolution {
  readonly solution: Solution;
  /** With "means", only latency means and variances are accurate. With "loads", the solution has only offered loads. */
  readonly detail: "distributions" | "means" | "loads";
}

/** Solves the model in as much detail as the budget allows. */
export function solveWithinBudget(prepared: PreparedModel, load: number): BoundedSolution {
  const solution = stageBudget(prepared).run(() => solveModel(prepared, load));
  return solution === undefined ? solveCoarsely(prepared, load) : { solution, detail: "distributions" };
}

/**
 * Forces evaluation of the journeys' lazy latency distributions. Returns a coarser solution if that exceeds the budget.
 */
export function withJourneyMeans(prepared: PreparedModel, bounded: BoundedSolution): BoundedSolution {
  const { journeys, load } = bounded.solution;
  if (bounded.detail !== "distributions") return bounded;
  const means = stageBudget(prepared).run(() => journeys.map(({ distribution }) => distribution?.meanMs));
  return means === undefined ? solveCoarsely(prepared, load) : bounded;
}

function solveCoarsely(prepared: PreparedModel, load: number): BoundedSolution {
  const coarse: PreparedModel = { ...prepared, usesMoments: true };
  const solution = stageBudget(prepared).run(() => solveModel(coarse, load));
  return solution === undefined
    ? { solution: { ...offeredLoadSolution(coarse, load), warnings: [] }, detail: "loads" }
    : { solution, detail: "means" };
}
