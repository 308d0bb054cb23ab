import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { baselineState } from "#src/analysis/compile/baseline-state.ts";
import { unqueuedTraffic } from "#src/analysis/compile/read-rates.ts";
import { applyEffects } from "#src/analysis/compile/scenario.ts";
import { simulationReport } from "#src/analysis/compile/simulation/simulation-report.ts";
import { planDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import type { Design } from "#src/core/design/document.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

/** Solves a sketch. `down` is the ID of a node that loses one instance. */
export function entitySketch(text: string, down?: string) {
  const scenario = down === undefined ? null : "outage";
  const effects = down === undefined ? [] : [{ type: "down", target: down, amount: 1 } as const];
  const design: Design = { ...sketchFrom(text), scenarios: new Map([["outage", { id: "outage", effects }]]) };
  const state = applyEffects(baselineState(design), effects, catalog);
  if (!state.ok) throw new Error(JSON.stringify(state.problem));
  const prepared = prepareAnalysis(design, catalog, down === undefined ? undefined : state.value);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  const { model, resolved } = prepared.value.compiled;
  return {
    get report() {
      return reportAt(prepared.value, 1);
    },
    visits() {
      const rates = unqueuedTraffic(model)?.visits ?? [];
      return model.routines.flatMap(({ node: index, edge, operation }, routine) => {
        const node = resolved.nodes[index];
        return node === undefined || edge !== null ? [] : { node, operation, rate: rates[routine] ?? 0 };
      });
    },
    simulate(seconds: number) {
      const options = { load: 1, seed: 1, seconds, warmUpSeconds: 1, scenario, tracedRequests: 0 };
      const planned = planDesignRun(design, catalog, options);
      if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
      const run = new SimulationRun(planned.value.plan, 1);
      while (!run.advance(1_000_000));
      return simulationReport(planned.value, run.result);
    },
  };
}
