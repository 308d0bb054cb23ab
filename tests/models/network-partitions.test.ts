import { expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { planDesignRun, reportDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { client, designOf, serves } from "./design-reports.ts";

/** Partitions a service from its database. Returns a lookup of each metric's analytic and simulated values. */
function underPartition(call: object, seconds: number) {
  const design = designOf({
    nodes: [
      client,
      ["api", "service", serves(1, 100, { variability: 0, holdsWorkerWhileWaiting: false })],
      ["store", "service", serves(1, 1, { variability: 0 })],
      ["other", "service", serves(2, 1, { variability: 0 })],
    ],
    edges: [
      ["client", "api"],
      ["api", "store", call],
      ["api", "other", { condition: "fallback" }],
    ],
    ratePerSecond: 40,
    scenarios: [{ id: "s", effects: [{ type: "partition", target: "api-store" }] }],
  });
  const run = planDesignRun(design, catalog, { load: 1, seed: 3, seconds, warmUpSeconds: 200, scenario: "s" });
  if (!run.ok) throw new Error(JSON.stringify(run.problem));
  const simulation = new SimulationRun(run.value.plan, 4);
  while (!simulation.advance(1e6));
  const { rows } = reportDesignRun(run.value, simulation.result).comparison;
  return (metric: string) => {
    const row = rows.find((candidate) => candidate.part.id === "j" && candidate.figure === metric);
    return [row?.theory ?? Number.NaN, row?.measured.value ?? Number.NaN] as const;
  };
}

it("abandons a call across a partition at its timeout in both solvers", () => {
  const metric = underPartition({ timeoutMs: 300, retries: 1, backoffMs: 0 }, 50);
  for (const mean of metric("mean")) expect(Math.abs(mean - 603)).toBeLessThan(3);
  expect(metric("errorRate")).toEqual([0, 0]);
});

it("abandons a call with no timeout after the 127 s system timeout in both solvers", () => {
  const metric = underPartition({}, 50);
  for (const mean of metric("mean")) expect(Math.abs(mean - 127_003)).toBeLessThan(3);
});
