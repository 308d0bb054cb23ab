import type { Problem } from "#src/core/design/document.ts";
import { journeyPhrase } from "#src/core/design/names.ts";
import { staticOutcomes } from "#src/core/engine/flow/load-independent-outcomes.ts";
import { callsOf, forEachStep } from "#src/core/engine/flow/program-walk.ts";
import { buildRoutineGraph, isCallLoop, type RoutineGraph } from "#src/core/engine/flow/routine-graph.ts";
import { callMultiplicities, isLoopGainBelowOne } from "#src/core/engine/flow/visit-ratios.ts";
import type { AnalysisModel } from "#src/core/engine/model/analysis-model.ts";
import { lookUpAll } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { once } from "#src/core/util/once.ts";
import type { CompiledDesign } from "./compiled-design.ts";
import { nameOf } from "./resolve/display-names.ts";
import { listedCallPath } from "./resolve/edge-errors.ts";
import { Loops } from "./resolve/loops.ts";
import type { ResolvedDesign } from "./resolve/resolved-design.ts";

/**
 * Compiles a design so that each infinite call loop runs only one round, as if the edges that close it had `endsLoop`
 * set. The result lists those edges in `unboundedLoops`.
 */
export function linkOneRound(resolved: ResolvedDesign, link: (loops: Loops) => CompiledDesign): CompiledDesign {
  const loops = new Loops(resolved);
  const compiled = link(loops);
  const closing = loops.hasCycle ? new Set(closingHops(compiled.model).map(({ edge }) => edge)) : new Set<number>();
  if (closing.size === 0) return compiled;
  const byLoop = Map.groupBy(
    resolved.edges.filter(({ index }) => closing.has(index)),
    ({ source }) => loops.loopAt(source),
  );
  return { ...link(new Loops(resolved, closing)), unboundedLoops: [...byLoop.values()] };
}

/** A call between two nodes. For a replica read, `target` is the replica rather than the edge's target. */
interface Hop {
  readonly edge: number;
  readonly target: number;
}

/** Returns an error for the first listed call that leads back to the start of an infinite loop, or null. */
export function findEndlessRoute({ model, resolved }: CompiledDesign): Problem | null {
  for (const [index, journey] of [...resolved.design.journeys.values()].entries()) {
    if (journey.route === undefined) continue;
    for (const hop of closingHops(model, index)) {
      const edge = resolved.edges[hop.edge];
      const callIndex = edge?.journeyCalls?.get(journey.id)?.[0]?.callIndex;
      if (edge === undefined || callIndex === undefined) continue;
      const [caller, target] = [nameOf(edge.source), nameOf(edge.target)];
      return {
        code: "unbounded-call-loop",
        path: listedCallPath(resolved.design, journey.id, edge.source.node.id, callIndex),
        message: `The route of ${journeyPhrase(resolved.design, journey.id)} never ends: ${caller} calls ${target}, which leads back to ${caller}.`,
        expected: `a route without this call, a lower percentage, or the "Ends a loop" setting on its connection`,
      };
    }
  }
  return null;
}

/**
 * Returns the calls that lead back to the start of an infinite call loop (back edges in a depth-first search).
 * @param journey The index of the only journey to check. Defaults to all journeys.
 */
function closingHops(model: AnalysisModel, journey?: number): readonly Hop[] {
  const graph = buildRoutineGraph(model);
  const hopsFrom = unboundedHops(model, graph, journey);
  const closing: Hop[] = [];
  if (hopsFrom.size === 0) return closing;
  const byDistance = reachableFrom(
    model.journeys.filter((_, index) => index === (journey ?? index)).map(({ routine }) => routine),
    (routine) => graph.callees[routine],
  );
  const nextHop = new Map<number, number>();
  const finished = new Set<number>();
  for (const routine of byDistance) {
    const root = model.routines[routine]?.node ?? -1;
    const path = finished.has(root) ? [] : [root];
    for (let node = path.at(-1); node !== undefined; node = path.at(-1)) {
      const index = nextHop.get(node) ?? 0;
      const hop = hopsFrom.get(node)?.[index];
      nextHop.set(node, index + 1);
      if (hop === undefined) {
        finished.add(node);
        path.pop();
      } else if (!nextHop.has(hop.target)) path.push(hop.target);
      else if (!finished.has(hop.target)) closing.push(hop);
    }
  }
  return closing;
}

/**
 * Returns, by calling node, the calls that are part of an infinite loop: one where each round triggers at least one
 * more on average.
 */
function unboundedHops(
  model: AnalysisModel,
  graph: RoutineGraph,
  journey?: number,
): ReadonlyMap<number, readonly Hop[]> {
  const conditions = once(() => staticOutcomes(model, graph));
  const hopsFrom = new Map<number, Hop[]>();
  for (const members of graph.components) {
    if (!isCallLoop(members, graph)) continue;
    if (journey !== undefined && model.routines[members[0] ?? -1]?.journey !== journey) continue;
    if (isLoopGainBelowOne(members, callMultiplicities(model, members, conditions()))) continue;
    const inside = new Set(members);
    for (const caller of members.flatMap((member) => model.routines[member] ?? [])) {
      const hops = hopsFrom.getOrInsertComputed(caller.node, () => []);
      forEachStep(caller.program, (step) => {
        for (const { edge, routine } of callsOf(step).flatMap(({ call }) => model.calls[call] ?? [])) {
          const callee = model.routines[routine];
          if (inside.has(routine) && callee?.edge === null) hops.push({ edge, target: callee.node });
        }
      });
    }
  }
  return hopsFrom;
}

/** @param loop Node IDs in call order. The last node calls the first. */
export function unboundedLoopError(resolved: ResolvedDesign, loop: readonly string[]): Problem {
  const nodes = lookUpAll(resolved.nodeById, loop);
  const names = nodes.map(nameOf);
  return {
    code: "unbounded-call-loop",
    path: `$.nodes[${nodes[0]?.index ?? 0}]`,
    message: `The loop ${[...names, names[0]].join(" → ")} never ends, because each round makes at least as many calls as the previous one.`,
    expected: `the "Ends a loop" setting on the connection from ${names.at(-1)} to ${names[0]}`,
  };
}
