import { forEachStep, replaceSteps } from "#src/core/engine/flow/program-walk.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import type { CompiledDesign } from "../compiled-design.ts";

type Option = { readonly probability: number; readonly step: Program };

/** Limits the search for a router behind other routers, which also ends it in a call loop. */
const maxHops = 6;

/**
 * Makes every attempt of a retried call reach the same service, by moving a router's choice among different services to
 * the caller. Otherwise a retry could succeed at another service, as if it were a copy.
 */
export function withRetriedRoutesPinned(compiled: CompiledDesign): CompiledDesign {
  const { model, resolved } = compiled;
  const isRetried = (call: number): boolean => {
    const { retries = 0, proxy } = model.calls[call] ?? {};
    // A proxy with several targets retries at another one, and the simulator needs its calls as they are.
    return retries > 0 && (proxy === undefined || (proxy.retryOn === "any" && proxy.upstream.targets.length === 1));
  };
  if (!model.calls.some((_, call) => isRetried(call))) return compiled;
  const [calls, routines, callsOfEdge] = [[...model.calls], [...model.routines], [...compiled.callsOfEdge]];
  const optionsByCall = new Map<number, readonly Option[]>();

  /** Returns one variant of the call per service, or none if the call doesn't lead to such a choice. */
  function splitCall(call: number, hops: number): readonly Option[] {
    const known = optionsByCall.get(call);
    if (known !== undefined) return known;
    const site = model.calls[call];
    const callee = model.routines[site?.routine ?? -1];
    if (site === undefined || callee === undefined || hops === maxHops) return [];
    if (callee.edge === null && resolved.nodes[callee.node]?.kind.role !== "router") return [];
    const options = splitProgram(callee.program, hops).map(({ probability, step: program }): Option => {
      const variant = calls.push({ ...site, routine: routines.push({ ...callee, program }) - 1 }) - 1;
      const ofEdge = callsOfEdge[site.edge] ?? [];
      if (ofEdge.includes(call)) callsOfEdge[site.edge] = [...ofEdge, variant];
      return { probability, step: { op: "call", call: variant } };
    });
    optionsByCall.set(call, options);
    return options;
  }

  function splitProgram(program: Program, hops: number): readonly Option[] {
    const steps: Program[] = [];
    forEachStep(program, (step) => void steps.push(step));
    for (const step of steps) {
      const isServiceChoice = step.op === "route" && step.isByKey === true && step.policy === "by-journey";
      // Behind copies or repeated calls, there's more than one choice to make.
      if (!isServiceChoice && (step.op === "route" || step.op === "repeat")) return [];
      const options = isServiceChoice
        ? step.options.map((option) => ({ probability: option.fraction, step: option.step }))
        : step.op === "call"
          ? splitCall(step.call, hops + 1)
          : [];
      if (options.length > 0)
        return options.map((option) => ({
          ...option,
          step: replaceSteps(program, (each) => (each === step ? option.step : null)),
        }));
    }
    return [];
  }

  // The loop also visits the variants that it adds.
  for (const [index, routine] of routines.entries()) {
    const program = replaceSteps(routine.program, (step) => {
      const options = step.op === "call" && isRetried(step.call) ? splitCall(step.call, 0) : [];
      return options.length === 0 ? null : { op: "choice", options };
    });
    if (program !== routine.program) routines[index] = { ...routine, program };
  }
  return calls.length === model.calls.length
    ? compiled
    : { ...compiled, callsOfEdge, model: { ...model, calls, routines } };
}
