import type { SimulationReport } from "#src/core/results/simulation-report.ts";
import type { SimulationComparison } from "./simulation-comparison.ts";

/** Serializes the report and its analytic comparison, with each row's model name. */
export function simulationResultsJson(report: SimulationReport, comparison: SimulationComparison): string {
  const rows = comparison.rows.map(({ exactness, ...row }) => ({ ...row, model: exactness?.model ?? null }));
  return JSON.stringify({ ...report, comparison: { ...comparison, rows } }, null, 2);
}
