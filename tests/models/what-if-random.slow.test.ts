import * as fc from "fast-check";
import { expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { type PreparedAnalysis, prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { baselineState } from "#src/analysis/compile/baseline-state.ts";
import { applyEffects } from "#src/analysis/compile/scenario.ts";
import { offeredRateOf } from "#src/analysis/what-if/outcome-change.ts";
import { evaluateEffects } from "#src/analysis/what-if/variant.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import { randomDesign } from "./random-designs.ts";

function analysisOf(file: string): { readonly design: Design; readonly analysis: PreparedAnalysis } {
  const read = readDesignFile(file, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  const prepared = prepareAnalysis(read.value, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  return { design: read.value, analysis: prepared.value };
}

/** Returns each journey's throughput and each node's arrival rate. */
function flowsOf(analysis: PreparedAnalysis): ReadonlyMap<string, number> {
  const { model } = analysis.prepared;
  const solution = solveModel(analysis.prepared, 1, { details: false });
  const flows = new Map(
    solution.journeys.map(({ completedPerSecond }, index) => [model.journeyIds[index] ?? "", completedPerSecond]),
  );
  for (const [index, { arrivalsPerSecond }] of solution.stations.entries()) {
    const { node = -1, edge = 0 } = model.stations[index] ?? {};
    if (edge === null) flows.set(model.nodeIds[node] ?? "", arrivalsPerSecond);
  }
  return flows;
}

it("a design pruned for an effect has the same flows as the full design, and flows outside it are unchanged", async () => {
  await fc.assert(
    fc.property(randomDesign, fc.nat(20), ({ file }, chosen) => {
      const { design, analysis } = analysisOf(file);
      const nodes = [...design.nodes.keys()];
      const effects: readonly ScenarioEffect[] = [{ type: "down", target: nodes[chosen % nodes.length] ?? "" }];
      const applied = applyEffects(baselineState(design), effects, catalog);
      if (!applied.ok) throw new Error(applied.problem.message);
      const whole = prepareAnalysis(applied.value.design, catalog, applied.value);
      const pruned = evaluateEffects(analysis, catalog, effects, 1);
      if (!whole.ok || pruned === null) throw new Error("The analysis failed");
      const before = flowsOf(analysis);
      const prunedFlows = flowsOf(pruned.analysis);
      for (const [id, value] of flowsOf(whole.value)) {
        // The pruned design keeps its boundary nodes only for inference and sends them no traffic. Use their original
        // rates.
        const found = prunedFlows.get(id) ?? 0;
        expect(found > 0 || value === 0 ? found : before.get(id), id).toBeCloseTo(value, 6);
      }
    }),
    { seed: 20261218, numRuns: 60 },
  );
});

/** Returns the paths of numbers that are negative or not finite. */
function findInvalidNumbers(value: unknown, path = "$"): readonly string[] {
  if (typeof value === "number") return Number.isFinite(value) && value >= 0 ? [] : [`${path}: ${value}`];
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => findInvalidNumbers(inner, `${path}.${key}`));
}

it("every failure in any valid design has finite metrics and fails no more requests than are offered", async () => {
  await fc.assert(
    fc.property(randomDesign, ({ file }) => {
      const { analysis } = analysisOf(file);
      const found = whatIf(analysis, catalog, { load: 1, withSpared: true });
      expect(findInvalidNumbers(found)).toEqual([]);
      for (const { journeys } of found.consequences) {
        for (const { before, after } of journeys)
          expect(after.failedPerSecond + after.slowPerSecond).toBeLessThanOrEqual(offeredRateOf(before) * (1 + 1e-9));
      }
    }),
    { seed: 20261219, numRuns: 25 },
  );
});
