import type { PreparedAnalysis } from "#src/analysis/compile/analyze.ts";
import { flushesOf } from "#src/analysis/compile/results/backlog-report.ts";
import { targetIdsOf } from "#src/analysis/compile/scenario.ts";
import { reachableFrom } from "#src/core/util/graph.ts";

/** Whether the response of any of the journeys can wait for a component, or for one that runs on it. */
export function waitsFor(analysis: PreparedAnalysis, journeys: readonly string[], id: string): boolean {
  return awaitedIds(analysis, journeys).has(id);
}

/** Returns every ID for which `waitsFor` holds. */
export function awaitedIds(analysis: PreparedAnalysis, journeys: readonly string[]): ReadonlySet<string> {
  const { model } = analysis.compiled;
  const starts = journeys.flatMap((journey) => model.journeys[model.journeyIds.indexOf(journey)]?.routine ?? []);
  return reachedIds(analysis, starts);
}

/** The same for the requests and messages that a node handles. A node waits for itself. */
export function nodeWaitsFor(analysis: PreparedAnalysis, caller: string, id: string): boolean {
  const { routines, calls, nodeIds } = analysis.compiled.model;
  const starts = routines.flatMap(({ node }, index) => (nodeIds[node] === caller ? index : []));
  // A consumer acknowledges its messages only after their batch is written.
  const flushes = calls.flatMap(({ routine }, call) =>
    starts.includes(routine) ? flushesOf(analysis.compiled, call) : [],
  );
  return reachedIds(analysis, [...starts, ...flushes.flatMap(({ call }) => calls[call]?.routine ?? [])]).has(id);
}

function reachedIds({ compiled, prepared }: PreparedAnalysis, starts: readonly number[]): ReadonlySet<string> {
  const { model, resolved } = compiled;
  const routines = reachableFrom(starts, (routine) => prepared.graph.syncCallees[routine] ?? []);
  const nodes = [...routines].flatMap((routine) => resolved.nodes[model.routines[routine]?.node ?? -1]?.node ?? []);
  return new Set(nodes.flatMap((node) => targetIdsOf(resolved.design, node)));
}
