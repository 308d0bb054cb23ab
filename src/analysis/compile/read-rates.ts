import { findCallLoops } from "#src/core/engine/flow/call-loops.ts";
import { staticOutcomes } from "#src/core/engine/flow/load-independent-outcomes.ts";
import { buildRoutineGraph } from "#src/core/engine/flow/routine-graph.ts";
import { solveTraffic, type Traffic } from "#src/core/engine/flow/traffic-equations.ts";
import type { CompiledDesign } from "./compiled-design.ts";

/** Returns reads per second at 1× load, by node index, without computing any queueing. */
export function readRates({ model, unreachable }: CompiledDesign): readonly number[] {
  const rates = new Array<number>(model.nodeIds.length).fill(0);
  const visits = unqueuedTraffic(model)?.visits ?? [];
  model.routines.forEach(({ node, operation, calls = 1 }, index) => {
    if (operation === "read" && !unreachable.has(index))
      rates[node] = (rates[node] ?? 0) + calls * (visits[index] ?? 0);
  });
  return rates;
}

/** Returns null if there is an infinite call loop. The simulator reports that error later. */
export function unqueuedTraffic(model: CompiledDesign["model"]): Traffic | null {
  const graph = buildRoutineGraph(model);
  return findCallLoops(model, graph).ok ? solveTraffic(model, graph, staticOutcomes(model, graph), 1) : null;
}
