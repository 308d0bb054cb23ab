import { catalog } from "#library/catalog.ts";
import { reportAt } from "#src/analysis/compile/analyze.ts";
import { analysisWithEffects } from "#src/analysis/what-if/scenario-analysis.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";

export function solve(design: Design, load = 1, whatIfEffects: readonly ScenarioEffect[] = []) {
  const analysis = analysisWithEffects(design, catalog, whatIfEffects);
  if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
  const report = reportAt(analysis.value, load, { pathsOf: [] });
  return { design, catalog, whatIfEffects, analysis: analysis.value, report };
}
