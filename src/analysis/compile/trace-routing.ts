import type { Design, Problem } from "#src/core/design/document.ts";
import { findCallLoops } from "#src/core/engine/flow/call-loops.ts";
import { staticOutcomes } from "#src/core/engine/flow/load-independent-outcomes.ts";
import { buildRoutineGraph } from "#src/core/engine/flow/routine-graph.ts";
import { traceJourney } from "#src/core/engine/solve/journeys/trace-journey.ts";
import type { RoutingReport } from "#src/core/results/journey-flow-report.ts";
import type { JourneySequence } from "#src/core/results/journey-sequence.ts";
import { findById } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { compileDesign } from "./compile-design.ts";
import { effectiveMode } from "./resolve/batches.ts";
import type { Catalog } from "./resolve/resolved-design.ts";
import { conditionReport } from "./results/edge-reports.ts";
import { flowReport } from "./results/journey-reports.ts";
import { unboundedLoopError } from "./unbounded-loops.ts";

type Routing = Result<RoutingReport, readonly Problem[]>;

/**
 * Returns where each journey's requests go while nothing is overloaded. It doesn't solve the queueing model, so it's fast
 * enough for the main thread, and its result doesn't depend on rates or instance counts.
 */
export const traceRouting = memoize((design: Design, catalog: Catalog): Routing => {
  const compiled = compileDesign(design, catalog);
  if (!compiled.ok) return compiled;
  const { model, resolved } = compiled.value;
  const loops = findCallLoops(model);
  if (!loops.ok) return fail([unboundedLoopError(resolved, loops.problem.nodeIds)]);
  const conditions = staticOutcomes(model, buildRoutineGraph(model));
  return succeed({
    journeys: model.journeyIds.map((id, index) => ({
      id,
      flow: flowReport(compiled.value, index, traceJourney(model, { conditions }, index)),
    })),
    edges: resolved.edges.map((edge) => ({
      id: edge.edge.id,
      mode: effectiveMode(compiled.value, edge),
      ...conditionReport(compiled.value, edge),
    })),
  });
});

/** Returns a journey's calls without latencies. Null if the design doesn't compile or has no such journey. */
export function traceSequence(design: Design, catalog: Catalog, journeyId: string): JourneySequence | null {
  const routing = traceRouting(design, catalog);
  const flow = routing.ok ? findById(routing.value.journeys, journeyId)?.flow : undefined;
  return flow?.sequence ?? null;
}

/** Returns the IDs of the batched connections that reports call async. Null if the design doesn't compile. */
export const findAsyncBatches = memoize((design: Design, catalog: Catalog): ReadonlySet<string> | null => {
  const compiled = compileDesign(design, catalog);
  if (!compiled.ok) return null;
  const { edges } = compiled.value.resolved;
  return new Set(edges.flatMap((edge) => (effectiveMode(compiled.value, edge) === edge.mode ? [] : edge.edge.id)));
});
