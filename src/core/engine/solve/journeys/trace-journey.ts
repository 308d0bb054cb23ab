import { ProgramFlow } from "#src/core/engine/flow/program-flow.ts";
import { childSteps } from "#src/core/engine/flow/program-walk.ts";
import type { AnalysisModel, Program } from "#src/core/engine/model/analysis-model.ts";
import type { JourneyFlow, JourneyTrace } from "#src/core/engine/model/solution.ts";
import type { SolvedFlows } from "../solve-flows.ts";

/** A fallback that fewer requests than this use isn't part of the journey. */
const MIN_FALLBACK_PROBABILITY = 1e-4;

export function fallbackProbability(flow: ProgramFlow, attempt: Program): number {
  flow.run(attempt, 1);
  return flow.failed >= MIN_FALLBACK_PROBABILITY ? flow.failed : 0;
}

/** Yields each synchronous call with its position, and receives the first free position after that call. */
type Walk = Generator<{ readonly routine: number; readonly position: number }, number, number>;

/** Traces that hold at every load, by journey. Only the use of a fallback depends on the load. */
const fixedTraces = new WeakMap<AnalysisModel, Map<number, JourneyTrace>>();

/** Returns a journey's flow without latencies. */
export function traceJourney(
  model: AnalysisModel,
  { conditions }: Pick<SolvedFlows, "conditions">,
  journey: number,
): JourneyFlow {
  const flow = new ProgramFlow(conditions);
  return {
    ...followBranches(model, flow, journey),
    latencyByNode: null,
    times: null,
    fallbackProbability: (attempt) => fallbackProbability(flow, attempt),
  };
}

/** Follows every branch that carries traffic. It uses its own stack, so long call chains can't overflow. */
function followBranches(model: AnalysisModel, flow: ProgramFlow, journey: number): JourneyTrace {
  const traces = fixedTraces.getOrInsertComputed(model, () => new Map());
  const fixed = traces.get(journey);
  if (fixed !== undefined) return fixed;
  const positions = new Map<number, number>();
  const nodes = new Set<number>();
  const edges = new Set<number>();
  const endByRoutine = new Map<number, number>();
  const asyncRoutines = new Set<number>();
  let isSync = true;
  let hasFallback = false;

  function* walkCall(call: number, position: number, isAwaited: boolean): Walk {
    const site = model.calls[call];
    if (site === undefined) return position;
    edges.add(site.edge);
    if (isAwaited) return yield { routine: site.routine, position };
    asyncRoutines.add(site.routine);
    return position;
  }

  function* walkBranches(branches: readonly Program[], position: number): Walk {
    let end = position;
    for (const branch of branches) end = Math.max(end, yield* walk(branch, position));
    return end;
  }

  function* walk(program: Program, position: number): Walk {
    switch (program.op) {
      case "call":
      case "send":
        return yield* walkCall(program.call, position, program.op === "call");
      case "parallel":
      case "choice":
      case "route":
      case "lookup":
        return yield* walkBranches(usedBranches(program), position);
      case "fallback": {
        hasFallback = true;
        const end = yield* walk(program.attempt, position);
        return fallbackProbability(flow, program.attempt) > 0 ? yield* walk(program.otherwise, end) : end;
      }
      default: {
        if (program.op === "repeat" && program.meanCalls === 0) return position;
        let end = position;
        for (const step of childSteps(program)) end = yield* walk(step, end);
        return end;
      }
    }
  }

  function* walkRoutine(index: number, position: number): Walk {
    const known = endByRoutine.get(index);
    const routine = model.routines[index];
    if (known !== undefined || routine === undefined) return Math.max(position, known ?? 0);
    nodes.add(routine.node);
    // A handler that models a connection isn't a visit to a node.
    if (isSync && routine.edge === null && !positions.has(routine.node)) positions.set(routine.node, position);
    const start = Math.max(position, (positions.get(routine.node) ?? 0) + 1);
    // Mark the handler first, so that a call loop ends here.
    endByRoutine.set(index, start);
    const end = yield* walk(routine.program, start);
    endByRoutine.set(index, end);
    return end;
  }

  function run(routine: number): void {
    const stack = [walkRoutine(routine, 0)];
    let returned = 0;
    for (let top = stack.at(-1); top !== undefined; top = stack.at(-1)) {
      const step = top.next(returned);
      if (step.done === true) {
        returned = step.value;
        stack.pop();
      } else stack.push(walkRoutine(step.value.routine, step.value.position));
    }
  }

  run(model.journeys[journey]?.routine ?? -1);
  isSync = false;
  // Set iteration also visits the handlers that are added during the loop.
  for (const routine of asyncRoutines) run(routine);
  const trace = { positions, nodes, edges };
  if (!hasFallback) traces.set(journey, trace);
  return trace;
}

/** Returns each alternative of a branching step with its probability. A cache lookup's alternatives include the call. */
export function alternativesOf(
  program: Program & { readonly op: "choice" | "route" | "lookup" },
): readonly { readonly probability: number; readonly step: Program }[] {
  if (program.op === "choice") return program.options;
  if (program.op === "route") return program.options.map(({ fraction, step }) => ({ probability: fraction, step }));
  const after = (call: number, step: Program): Program => ({ op: "sequence", steps: [{ op: "call", call }, step] });
  return [
    { probability: program.hitRatio, step: after(program.callOnHit, program.hit) },
    { probability: 1 - program.hitRatio, step: after(program.callOnMiss, program.miss) },
  ];
}

function usedBranches(
  program: Program & { readonly op: "parallel" | "choice" | "route" | "lookup" },
): readonly Program[] {
  if (program.op === "parallel") return program.branches;
  return alternativesOf(program).flatMap(({ probability, step }) => (probability > 0 ? [step] : []));
}
