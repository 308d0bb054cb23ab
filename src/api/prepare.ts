import { catalog } from "#library/catalog.ts";
import { computeSensitivity } from "#src/core/assumptions/sensitivity/analyze-sensitivity.ts";
import { hasRanges } from "#src/core/assumptions/sensitivity/factors.ts";
import type { SensitivityResult } from "#src/core/assumptions/sensitivity/sensitivity-result.ts";
import { compareAllMeasurements, type MeasurementComparison } from "#src/core/calibration/compare-measurements.ts";
import { type PreparedAnalysis, prepareAnalysis } from "#src/core/compile/analyze.ts";
import { resolveNodes } from "#src/core/compile/resolve/resolved-design.ts";
import { applyScenario } from "#src/core/compile/scenario.ts";
import type { Design, Problem } from "#src/core/design/document.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import type { Circumstances } from "./types.ts";

/** Prepares a design for analysis, and applies the scenario if `scenarioId` is given. */
export function prepareWithScenario(design: Design, scenarioId?: string): Result<PreparedAnalysis, readonly Problem[]> {
  if (scenarioId === undefined) return prepareAnalysis(design, catalog);
  const scenario = design.scenarios.get(scenarioId);
  if (scenario === undefined) {
    const scenarioIds = [...design.scenarios.keys()];
    const expected = scenarioIds.length === 0 ? "a file that defines scenarios" : `one of ${scenarioIds.join(", ")}`;
    return fail([
      { code: "missing-reference", path: "$.scenarios", message: `scenario "${scenarioId}" not found`, expected },
    ]);
  }
  const nodes = resolveNodes(design, catalog);
  if (!nodes.ok) return nodes;
  const applied = applyScenario(design, scenario, catalog);
  return applied.ok ? prepareAnalysis(design, catalog, applied.value) : fail([applied.problem]);
}

/** Runs the sensitivity analysis over the design's input ranges. Returns null if the design has no ranges. */
export function analyzeInputRanges(
  design: Design,
  load: number,
  scenario: Circumstances["scenario"],
): Result<SensitivityResult | null, readonly Problem[]> {
  if (!hasRanges(design)) return succeed(null);
  return computeSensitivity(design, catalog, {
    load,
    whatIfEffects: design.scenarios.get(scenario ?? "")?.effects ?? [],
  });
}

/** Returns the `measurements` of an analysis, which a design without any omits. */
export function measurementsField(design: Design): { readonly measurements?: readonly MeasurementComparison[] } {
  const measurements = compareAllMeasurements(design, catalog);
  return measurements.length === 0 ? {} : { measurements };
}
