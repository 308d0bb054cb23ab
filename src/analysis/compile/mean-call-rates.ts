import type { Design } from "#src/core/design/document.ts";
import { staticOutcomes } from "#src/core/engine/flow/load-independent-outcomes.ts";
import { buildRoutineGraph } from "#src/core/engine/flow/routine-graph.ts";
import { solveTraffic } from "#src/core/engine/flow/traffic-equations.ts";
import { calledRoutine } from "#src/core/engine/model/model-queries.ts";
import { compileDesign } from "./compile-design.ts";
import { peakFactorOf } from "./peak-rates.ts";
import { payloadsOf } from "./resolve/batches.ts";
import type { Catalog } from "./resolve/resolved-design.ts";

/**
 * Returns a lookup of each edge's mean payloads per second if nothing is overloaded. It doesn't need the queueing
 * solver. The rates are 0 if the design doesn't compile.
 */
export function meanCallRates(design: Design, catalog: Catalog): (edgeId: string) => Record<"read" | "write", number> {
  const compiled = compileDesign(design, catalog);
  if (!compiled.ok) return () => ({ read: 0, write: 0 });
  const { model, resolved, callsOfEdge } = compiled.value;
  const graph = buildRoutineGraph(model);
  const { attempts } = solveTraffic(model, graph, staticOutcomes(model, graph), 1 / peakFactorOf(design));
  return (edgeId) => {
    const rates = { read: 0, write: 0 };
    for (const { index } of resolved.edges.filter(({ edge }) => edge.id === edgeId)) {
      for (const call of callsOfEdge[index] ?? []) {
        const routine = calledRoutine(model, call);
        rates[routine?.operation ?? "read"] += payloadsOf(routine) * (attempts[call] ?? 0);
      }
    }
    return rates;
  };
}
