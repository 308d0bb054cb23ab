import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { planDesignRun, reportDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import { likelyRanges } from "#src/analysis/uncertainty/likely-ranges.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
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

function simulate(text: DesignText) {
  const planned = planDesignRun(designOf(text), catalog, {
    load: 1,
    seed: 5,
    seconds: 200,
    warmUpSeconds: 10,
    scenario: null,
  });
  if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
  const run = new SimulationRun(planned.value.plan, 1);
  while (!run.advance(100_000));
  return reportDesignRun(planned.value, run.result).report;
}

test("a message with a 3 s delivery delay completes 3 s later, is delivered once, and doesn't block the sender", () => {
  const report = simulate(delayed);
  const worker = report.nodes.find(({ id }) => id === "w");
  // Constant service times at 5% utilization add 0.26 ms of queueing delay.
  expect(Math.abs((worker?.messages?.meanAgeMs.value ?? 0) - 3010.3)).toBeLessThan(0.5);
  expect(worker?.messages?.redeliveredPerSecond).toBe(0);
  expect(report.journeys[0]?.latencyMs.mean?.value).toBeLessThan(50);

  const { node, report: analyzed } = reportOf(delayed);
  expect(node("w").arrivalsPerSecond).toBeCloseTo(5, 9);
  expect(analyzed.journeys[0]?.latencyMs.mean).toBeLessThan(50);
});

test.each([0, 1, 2])("the dispatch rate of Cloud Tasks limits its %i consumers, but not its producer", (count) => {
  const workers = ["a", "b"].slice(0, count);
  const text: DesignText = {
    nodes: [
      client,
      ["q", "queue", { productId: "google-cloud-tasks", capacityPerSecond: 10 }],
      ...workers.map((id) => [id, "worker", serves(10)] as const),
    ],
    edges: [["client", "q"], ...workers.map((id) => ["q", id] as const)],
    ratePerSecond: 25,
    operation: "write",
  };
  const [{ node, report, analysis }, simulated] = [reportOf(text), simulate(text)];
  expect(report.journeys[0]?.completedPerSecond).toBeCloseTo(25, 6);
  expect(report.journeys[0]?.latencyMs.mean).toBeCloseTo(30, 3);
  expect(simulated.journeys[0]?.latencyMs.mean?.value).toBeCloseTo(30, 3);
  expect(node("q").backlogGrowthPerSecond).toBeCloseTo(15, 6);
  expect(likelyRanges({ design: designOf(text), catalog, analysis, report, whatIfEffects: [] }).overloadChance).toBe(0);
  for (const id of workers) {
    expect(node(id).arrivalsPerSecond).toBeCloseTo(10 / count, 6);
    // At least 1,000 Poisson deliveries are expected, so 10% is three standard deviations.
    const rate = Number(simulated.nodes.find((each) => each.id === id)?.arrivalsPerSecond);
    expect(Math.abs((rate * count) / 10 - 1)).toBeLessThan(0.1);
  }
});
