import type { PreparedAnalysis } from "#src/analysis/compile/analyze.ts";
import { flushesOf } from "#src/analysis/compile/results/backlog-report.ts";
import { isTargetedBy } from "#src/analysis/compile/scenario.ts";
import { reachableFrom } from "#src/core/util/graph.ts";

/** Whether the response of any of the journeys can wait for a component, or for one that runs on it. */
export function waitsFor(analysis: PreparedAnalysis, journeys: readonly string[], id: string): boolean {
  const { model } = analysis.compiled;
  const starts = journeys.flatMap((journey) => model.journeys[model.journeyIds.indexOf(journey)]?.routine ?? []);
  return reaches(analysis, starts, id);
}

/** The same for the requests and messages that a node handles. A node waits for itself. */
export function nodeWaitsFor(analysis: PreparedAnalysis, caller: string, id: string): boolean {
  const { routines, calls, nodeIds } = analysis.compiled.model;
  const starts = routines.flatMap(({ node }, index) => (nodeIds[node] === caller ? index : []));
  // A consumer acknowledges its messages only after their batch is written.
  const flushes = calls.flatMap(({ routine }, call) =>
    starts.includes(routine) ? flushesOf(analysis.compiled, call) : [],
  );
  return reaches(analysis, [...starts, ...flushes.flatMap(({ call }) => calls[call]?.routine ?? [])], id);
}

function reaches({ compiled, prepared }: PreparedAnalysis, starts: readonly number[], id: string): boolean {
  const { model, resolved } = compiled;
  return [...reachableFrom(starts, (routine) => prepared.graph.syncCallees[routine] ?? [])].some((routine) => {
    const node = resolved.nodes[model.routines[routine]?.node ?? -1]?.node;
    return node !== undefined && isTargetedBy(resolved.design, node, id);
  });
}
