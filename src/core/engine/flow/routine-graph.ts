import type { AnalysisModel } from "../model/analysis-model.ts";
import { callsOf, forEachStep } from "./program-walk.ts";
import { stronglyConnectedComponents } from "./strongly-connected-components.ts";

/** The call graph of the request handlers (routines), with an order for computing their request rates. */
export interface RoutineGraph {
  /** Distinct sync and async callees of each request handler. */
  readonly callees: readonly (readonly number[])[];
  /** Distinct sync callees of each request handler. */
  readonly syncCallees: readonly (readonly number[])[];
  /** Request handlers grouped by call cycle (strongly connected components), with callers before callees. */
  readonly components: readonly (readonly number[])[];
}

export function buildRoutineGraph(model: AnalysisModel): RoutineGraph {
  const callees: number[][] = [];
  const syncCallees: number[][] = [];
  for (const routine of model.routines) {
    const allTargets = new Set<number>();
    const syncTargets = new Set<number>();
    forEachStep(routine.program, (step) => {
      for (const { call, isSync: isSyncCall } of callsOf(step)) {
        const target = model.calls[call]?.routine;
        if (target === undefined) throw new Error(`Call ${call} is not in the model`);
        allTargets.add(target);
        if (isSyncCall) syncTargets.add(target);
      }
    });
    callees.push([...allTargets]);
    syncCallees.push([...syncTargets]);
  }
  return { callees, syncCallees, components: [...stronglyConnectedComponents(callees)].reverse() };
}

/** Whether the request handlers of one of `graph.components` call each other. */
export function isCallLoop(members: readonly number[], graph: RoutineGraph): boolean {
  return members.length > 1 || members.some((routine) => graph.callees[routine]?.includes(routine));
}
