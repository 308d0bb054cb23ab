import { catalog } from "#library/catalog.ts";
import { type PreparedAnalysis, prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { checkSavedQuestion } from "#src/analysis/compile/check-saved-question.ts";
import { resolveNodes } from "#src/analysis/compile/resolve/resolved-design.ts";
import { applyScenario, findScenario } from "#src/analysis/compile/scenario.ts";
import type { Design, Problem, Scenario } from "#src/core/design/document.ts";
import { formatMultiple } from "#src/core/util/format.ts";
import { fail, type Result } from "#src/core/util/result.ts";

/** Prepares a design for analysis, and applies the scenario if `scenarioId` is given. */
export function prepareWithScenario(design: Design, scenarioId?: string): Result<PreparedAnalysis, readonly Problem[]> {
  if (scenarioId === undefined) return prepareAnalysis(design, catalog);
  const scenario = findValidScenario(design, scenarioId);
  if (!scenario.ok) return scenario;
  const applied = applyScenario(design, scenario.value, catalog);
  return applied.ok ? prepareAnalysis(design, catalog, applied.value) : fail([applied.problem]);
}

export function findValidScenario(design: Design, id: string): Result<Scenario, readonly Problem[]> {
  const scenario = findScenario(design, id);
  if (!scenario.ok) return fail([scenario.problem]);
  const nodes = resolveNodes(design, catalog);
  if (!nodes.ok) return nodes;
  const problem = checkSavedQuestion(design, catalog, scenario.value);
  return problem === null ? scenario : fail([problem]);
}

/** Names what a summary describes: "Shop at 2× peak load, scenario: Sale". */
export function formatSubject({ name, scenarios }: Design, load: number, scenario?: string | null): string {
  const applied = scenario == null ? "" : `, scenario: ${scenarios.get(scenario)?.name ?? scenario}`;
  return `${name} at ${formatMultiple(load)} peak load${applied}`;
}
