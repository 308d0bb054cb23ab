import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { simulatedTrace } from "#src/analysis/compile/simulation/simulation-series.ts";
import { planDesignRun, reportDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import { isDerivedId } from "#src/core/design/replica-set-id.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { allFeaturesDesign, retriedDesign } from "./all-features-design.ts";
import { type DesignText, designOf } from "./design-reports.ts";

function simulated(text: DesignText, load: number) {
  const options = { load, seed: 1, seconds: 5, warmUpSeconds: 1, scenario: null };
  const planned = planDesignRun(designOf(text), catalog, options);
  if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
  const run = new SimulationRun(planned.value.plan, 2);
  while (!run.advance(100_000));
  // Throws if requests aren't conserved or Little's law is violated.
  const { result } = run;
  const traces = result.records.flatMap((record) => record.traces);
  return {
    ...reportDesignRun(planned.value, result),
    traces: traces.map((trace) => simulatedTrace(planned.value.compiled, trace)),
  };
}

/** Simulates every model feature, both below and far above capacity. */
test.each([
  ["rich", 0.5, allFeaturesDesign],
  ["rich", 4, allFeaturesDesign],
  ["retried", 0.5, retriedDesign],
  ["retried", 4, retriedDesign],
] as const)("requests are conserved in the %s design at load %d", (_, load, text) => {
  const { report, comparison, traces } = simulated(text, load);
  expect(report.events).toBeGreaterThan(1000);
  for (const journey of report.journeys) {
    const failed = journey.errorRate * (journey.offeredPerSecond - journey.backlogGrowthPerSecond);
    expect(journey.completedPerSecond + failed).toBeCloseTo(
      journey.offeredPerSecond - journey.backlogGrowthPerSecond,
      6,
    );
    const causes = Object.values(journey.errorRateByCause).reduce((sum, ratio) => sum + ratio, 0);
    expect(causes).toBeCloseTo(journey.errorRate, 9);
    const { mean, p50, p90, p95 } = journey.latencyMs;
    if (p50.value === null || p90.value === null || p95.value === null) continue;
    expect(mean.value).toBeGreaterThan(0);
    expect(p50.value).toBeLessThanOrEqual(p90.value);
    expect(p90.value).toBeLessThanOrEqual(p95.value);
  }
  for (const node of report.nodes) {
    expect(node.utilization).toBeGreaterThanOrEqual(0);
    expect(node.utilization).toBeLessThanOrEqual(1 + 1e-9);
    expect(node.queueLength).toBeGreaterThanOrEqual(0);
  }
  expect(report.nodes.map(({ id }) => id).filter((id) => !isDerivedId(id))).toEqual(text.nodes.map(([id]) => id));
  expect(report.edges.filter(({ id }) => !isDerivedId(id))).toHaveLength(text.edges.length);
  expect(comparison.withoutTheory).toBeNull();
  expect(comparison.rows.length).toBeGreaterThan(20);
  expect(traces.length).toBeGreaterThan(0);
  for (const { spans } of traces) {
    for (const [index, span] of spans.entries()) expect(span.parent).toBeLessThan(index);
  }
});
