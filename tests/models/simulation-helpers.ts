import { expect } from "vitest";
import { catalog } from "#library/catalog.ts";
import { simulationReport } from "#src/analysis/compile/simulation/simulation-report.ts";
import { planDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { type DesignText, designOf, named } from "./design-reports.ts";

/** Runs one seeded simulation and returns its report, with the same ID lookups as `reportOf`. */
export function simulated(
  text: DesignText,
  seconds: number,
  { warmUpSeconds = 0, scenario }: { warmUpSeconds?: number; scenario?: string } = {},
) {
  const options = { load: 1, seed: 1, seconds, warmUpSeconds, scenario: scenario ?? null, tracedRequests: 0 };
  const planned = planDesignRun(designOf(text), catalog, options);
  if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
  const run = new SimulationRun(planned.value.plan, 1);
  while (!run.advance(1_000_000));
  const report = simulationReport(planned.value, run.result);
  return {
    report,
    node: (id: string) => named(report.nodes, id),
    edge: (id: string) => named(report.edges, id),
    journey: (id = "j") => named(report.journeys, id),
  };
}

/** Asserts a maximum relative error. Simulation tests allow about four standard errors for their run length. */
export function expectNear(
  actual: number | null | undefined,
  expected: number | null | undefined,
  tolerance = 1e-6,
): void {
  const error = Math.abs((actual ?? Number.NaN) / (expected ?? Number.NaN) - 1);
  expect(error, `got ${actual}, expected ${expected}`).toBeLessThanOrEqual(tolerance);
}
