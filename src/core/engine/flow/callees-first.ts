import { postOrder } from "#src/core/util/graph.ts";
import type { AnalysisModel } from "../model/analysis-model.ts";
import { callsOf, forEachStep } from "./program-walk.ts";

/**
 * Lists the request handlers that `start` calls synchronously, directly or indirectly, followed by `start`. Callees
 * precede callers except in cycles. Iterative, so long call chains can't overflow the stack.
 * @param known handlers to skip, along with any reachable only through them
 */
export function calleesFirst(
  model: AnalysisModel,
  start: number,
  known?: ReadonlyMap<number, unknown>,
): readonly number[] {
  return postOrder([start], (routine) => syncCallees(model, routine).filter((callee) => known?.has(callee) !== true));
}

function syncCallees(model: AnalysisModel, routine: number): readonly number[] {
  const targets: number[] = [];
  const program = model.routines[routine]?.program;
  if (program === undefined) return targets;
  forEachStep(program, (step) => {
    for (const { call, isSync } of callsOf(step)) {
      const target = model.calls[call]?.routine;
      if (isSync && target !== undefined) targets.push(target);
    }
  });
  return targets;
}
