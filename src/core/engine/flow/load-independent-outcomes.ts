import type { AnalysisModel, Program } from "../model/analysis-model.ts";
import {
  copyOutcomes,
  idealOutcomes,
  meanAttempts,
  type OutcomeProbabilities,
  relaxToward,
} from "./outcome-probabilities.ts";
import { ProgramFlow } from "./program-flow.ts";
import { someStep } from "./program-walk.ts";
import { redeliver } from "./redelivery.ts";
import { isCallLoop, type RoutineGraph } from "./routine-graph.ts";

const MAX_ITERATIONS = 1000;
const TOLERANCE = 1e-13;

/**
 * Computes the failures that don't depend on load: `reject` steps, plus the retries and fallbacks that they cause.
 * Assumes unlimited capacity, so the result can be used to compute offered load.
 */
export function staticOutcomes(model: AnalysisModel, graph: RoutineGraph): OutcomeProbabilities {
  const outcomes = idealOutcomes(model);
  const isIdeal = !model.calls.some(({ delivery }) => delivery?.overrun);
  if (isIdeal && !model.routines.some((routine) => hasRejectStep(routine.program))) return outcomes;
  const callsTo: number[][] = model.routines.map(() => []);
  model.calls.forEach((call, index) => {
    callsTo[call.routine]?.push(index);
  });
  const flow = new ProgramFlow(outcomes);
  const updateOutcomes = (routine: number): void => {
    const program = model.routines[routine]?.program;
    if (program === undefined) return;
    const succeeded = flow.run(program, 1);
    const failed = flow.failed;
    for (const call of callsTo[routine] ?? []) {
      const site = model.calls[call];
      const retries = site === undefined || site.proxy?.retryOn === "timeout" ? 0 : site.retries;
      const redelivered = site?.delivery && redeliver(site.delivery, failed);
      const attempts = redelivered?.attempts ?? meanAttempts(failed, retries);
      outcomes.attempts[call] = attempts;
      outcomes.succeeded[call] = succeeded * attempts;
      outcomes.failed[call] = redelivered?.exhausted ?? failed ** (retries + 1);
    }
  };
  for (let index = graph.components.length - 1; index >= 0; index--) {
    const members = graph.components[index] ?? [];
    if (!isCallLoop(members, graph)) {
      members.forEach(updateOutcomes);
      continue;
    }
    // Solve call cycles by fixed-point iteration, starting from no failures.
    for (let round = 0; round < MAX_ITERATIONS; round++) {
      const before = copyOutcomes(outcomes);
      for (const routine of members) updateOutcomes(routine);
      if (relaxToward(before, outcomes, 0) < TOLERANCE) break;
    }
  }
  return outcomes;
}

function hasRejectStep(program: Program): boolean {
  return someStep(program, (step) => step.op === "reject" && step.probability > 0);
}
