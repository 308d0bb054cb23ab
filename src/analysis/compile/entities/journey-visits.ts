import { isStoreRole } from "#src/core/component-api/visit-context.ts";
import { callsOf, childSteps } from "#src/core/engine/flow/program-walk.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import { unique } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { required } from "#src/core/util/required.ts";
import type { CompiledDesign } from "../compiled-design.ts";
import type { ResolvedEdge, ResolvedNode } from "../resolve/resolved-design.ts";

/** A call that a journey makes if nothing fails. */
export interface Visit {
  readonly journey: number;
  readonly call: number;
  readonly edge: ResolvedEdge;
  readonly routine: number;
  /** Null if the call only enters the caller's side of the edge, such as a connection pool. */
  readonly node: ResolvedNode | null;
  readonly isWrite: boolean;
  readonly isSync: boolean;
  /** True if every call from the client to here is sync. */
  readonly isAwaited: boolean;
  readonly previous: Visit | null;
}

/** Whether a node keeps records. A proxy or CDN with a hit ratio of 0 doesn't. */
export function keepsData({ kind, hitRatio }: ResolvedNode): boolean {
  return isStoreRole(kind.role) || (kind.role === "cache" && hitRatio !== 0);
}

/** Lists the calls that a program makes if nothing fails. */
export function normalCalls(program: Program): ReturnType<typeof callsOf> {
  if (program.op === "send") return [{ call: program.call, isSync: false }];
  return [...callsOf(program), ...normalSteps(program).flatMap(normalCalls)];
}

export function normalSteps(program: Program): readonly Program[] {
  if (program.op === "fallback") return [program.attempt];
  // A shard that a skewed key leaves idle still gets its own keys.
  if (program.op !== "route" || program.isByKey) return childSteps(program);
  return program.options.flatMap(({ fraction, step }) => (fraction > 0 ? step : []));
}

/** Lists each journey's calls, by journey index. Those behind fewer async calls come first. */
export const journeyVisits = memoize((compiled: CompiledDesign): readonly (readonly Visit[])[] =>
  compiled.model.journeys.map(({ routine }, journey) => traceJourney(compiled, journey, routine)),
);

/** Groups all journeys' calls by the node that they reach. */
export const visitsByNode = memoize(
  (compiled: CompiledDesign): ReadonlyMap<ResolvedNode | null, readonly Visit[]> =>
    Map.groupBy(journeyVisits(compiled).flat(), ({ node }) => node),
);

function traceJourney(compiled: CompiledDesign, journey: number, entry: number): readonly Visit[] {
  const { model, resolved, unreachable } = compiled;
  const callsFrom = (caller: number, previous: Visit | null): readonly Visit[] =>
    normalCalls(required(model.routines[caller], "routine").program).flatMap(({ call, isSync }) => {
      const { edge, routine } = required(model.calls[call], "call");
      if (unreachable.has(routine)) return [];
      return {
        journey,
        call,
        edge: required(resolved.edges[edge], "edge"),
        routine,
        node: nodeOfRoutine(compiled, routine),
        isWrite: model.routines[routine]?.operation === "write",
        isSync,
        isAwaited: isSync && previous?.isAwaited !== false,
        previous,
      };
    });
  const visits: Visit[] = [];
  const expanded = new Set([entry]);
  const first = callsFrom(entry, null);
  let [current, later] = [first.filter(({ isSync }) => isSync), first.filter(({ isSync }) => !isSync)];
  while (current.length + later.length > 0) {
    // The loop also reaches the sync calls that it appends.
    for (const visit of current) {
      visits.push(visit);
      if (expanded.has(visit.routine)) continue;
      expanded.add(visit.routine);
      for (const next of callsFrom(visit.routine, visit)) (next.isSync ? current : later).push(next);
    }
    [current, later] = [later, []];
  }
  return visits;
}

export function nodeOfRoutine({ model, resolved }: CompiledDesign, index: number): ResolvedNode | null {
  const routine = model.routines[index];
  return routine?.edge === null ? (resolved.nodes[routine.node] ?? null) : null;
}

/** Lists the calls from the client to a visit. */
export function pathTo(visit: Visit): readonly Visit[] {
  const path: Visit[] = [];
  for (let step: Visit | null = visit; step !== null; step = step.previous) path.push(step);
  return path.reverse();
}

/**
 * Returns the first stores and caches that these calls read, following sync calls through other nodes. If there are
 * none, it returns the nodes where the calls end, such as an external API.
 */
export function dataNodesRead(compiled: CompiledDesign, calls: readonly number[]): readonly ResolvedNode[] {
  const { model } = compiled;
  const calleeOf = (call: number): number => model.calls[call]?.routine ?? -1;
  const ends: ResolvedNode[] = [];
  reachableFrom(calls.map(calleeOf), (routine) => {
    const { program, operation } = required(model.routines[routine], "routine");
    const node = nodeOfRoutine(compiled, routine);
    const next = node !== null && keepsData(node) ? [] : normalCalls(program).filter(({ isSync }) => isSync);
    if (node !== null && next.length === 0 && operation !== "write") ends.push(node);
    return next.map(({ call }) => calleeOf(call));
  });
  return unique(ends.some(keepsData) ? ends.filter(keepsData) : ends);
}
