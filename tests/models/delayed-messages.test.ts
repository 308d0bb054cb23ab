import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { planDesignRun, reportDesignRun } from "#src/core/metrics/simulation/simulate-design.ts";
import { client, type DesignText, designOf, reportOf, serves } from "./design-reports.ts";

/** A queue whose delivery delay is longer than its visibility timeout. */
const delayed: DesignText = {
  nodes: [
    client,
    ["q", "queue", { ...serves(0.01), deliveryDelayMs: 3000, visibilityTimeoutMs: 1000 }],
    ["w", "worker", serves(10, 1, { variability: 0 })],
  ],
  edges: [
    ["client", "q"],
    ["q", "w", { networkMs: 0 }],
  ],
  ratePerSecond: 5,
  operation: "write",
};

test("a message with a 3 s delivery delay completes 3 s later, is delivered once, and doesn't block the sender", () => {
  const planned = planDesignRun(designOf(delayed), catalog, {
    load: 1,
    seed: 5,
    seconds: 200,
    warmUpSeconds: 10,
    scenario: null,
  });
  if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
  const run = new SimulationRun(planned.value.plan, 1);
  while (!run.advance(100_000));
  const { report } = reportDesignRun(planned.value, run.result, null);
  const worker = report.nodes.find(({ id }) => id === "w");
  // Constant service times at 5% utilization add 0.26 ms of queueing delay.
  expect(Math.abs((worker?.messages?.ageMs?.mean?.value ?? 0) - 3010.3)).toBeLessThan(0.5);
  expect(worker?.messages?.redeliveredPerSecond).toBe(0);
  expect(report.journeys[0]?.latencyMs.mean?.value).toBeLessThan(50);

  const { node, report: analyzed } = reportOf(delayed);
  expect(node("w").arrivalsPerSecond).toBeCloseTo(5, 9);
  expect(analyzed.journeys[0]?.latencyMs.mean).toBeLessThan(50);
});
