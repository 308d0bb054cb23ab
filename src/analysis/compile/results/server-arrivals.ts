import { forEachStep } from "#src/core/engine/flow/program-walk.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import type { CompiledDesign } from "../compile-design.ts";

function serves(program: Program | undefined): boolean {
  return program?.op === "work" || program?.op === "hold" || (program?.op === "sequence" && serves(program.steps[0]));
}

function hasStep({ model }: CompiledDesign, node: number, test: (step: Program) => boolean): boolean {
  let isFound = false;
  for (const routine of model.routines)
    if (routine.node === node)
      forEachStep(routine.program, (step) => {
        isFound ||= test(step);
      });
  return isFound;
}

/** Whether a request goes to several of the node's replicas or shards in parallel. */
export function fansOutToInstances(compiled: CompiledDesign, node: number): boolean {
  return hasStep(compiled, node, (step) => step.op === "parallel" && step.branches.some(serves));
}

/** Whether only some requests reach the node's servers, as with DNS records that resolvers cache. */
export function skipsServers(compiled: CompiledDesign, node: number): boolean {
  const isServed = ({ step }: { readonly step: Program }): boolean => serves(step);
  return hasStep(
    compiled,
    node,
    (step) => step.op === "choice" && step.options.some(isServed) && !step.options.every(isServed),
  );
}
