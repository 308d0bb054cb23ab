import type { AnalysisModel, Program } from "../model/analysis-model.ts";
import { staticOutcomes } from "./load-independent-outcomes.ts";
import { ProgramFlow } from "./program-flow.ts";
import { someStep } from "./program-walk.ts";
import type { RoutineGraph } from "./routine-graph.ts";

/**
 * Returns the fraction of each journey's requests that are rejected by design, including the effect of the resulting
 * retries and fallbacks. Ignores all other failures and doesn't depend on load.
 */
export function intentionalRejectionRates(model: AnalysisModel, graph: RoutineGraph): Float64Array {
  const fractions = new Float64Array(model.journeys.length);
  if (!model.routines.some(({ program }) => hasIntentionalReject(program))) return fractions;
  const routines = model.routines.map((routine) => ({ ...routine, program: withoutFailures(routine.program) }));
  const flow = new ProgramFlow(staticOutcomes({ ...model, routines }, graph));
  model.journeys.forEach(({ routine }, journey) => {
    const program = routines[routine]?.program;
    if (program === undefined) return;
    flow.run(program, 1);
    fractions[journey] = Math.min(1, flow.failed);
  });
  return fractions;
}

function hasIntentionalReject(program: Program): boolean {
  return someStep(program, (step) => step.op === "reject" && step.isIntentional === true);
}

/** Disables unintentional `reject` steps. They model component errors and occur only in sequences and `hold` bodies. */
function withoutFailures(program: Program): Program {
  if (program.op === "reject") return program.isIntentional === true ? program : { ...program, probability: 0 };
  if (program.op === "hold") return { ...program, body: withoutFailures(program.body) };
  if (program.op !== "sequence") return program;
  return { ...program, steps: program.steps.map(withoutFailures) };
}
