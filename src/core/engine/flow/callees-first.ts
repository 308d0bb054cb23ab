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
  const ordered: number[] = [];
  const seen = new Set<number>([start]);
  const path = [{ routine: start, targets: syncCallees(model, start), next: 0 }];
  for (let frame = path.at(-1); frame !== undefined; frame = path.at(-1)) {
    const target = frame.targets[frame.next];
    if (target === undefined) {
      ordered.push(frame.routine);
      path.pop();
      continue;
    }
    frame.next += 1;
    if (seen.has(target) || known?.has(target) === true) continue;
    seen.add(target);
    path.push({ routine: target, targets: syncCallees(model, target), next: 0 });
  }
  return ordered;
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
