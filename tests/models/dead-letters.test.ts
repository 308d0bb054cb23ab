import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { planDesignRun, reportDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { client, type DesignText, designOf, reportOf, serves } from "./design-reports.ts";

/** A queue with a dead-letter queue, in front of a firewall that rejects a fraction of the messages. */
function deadLetterDesign(ratePerSecond: number, blockedRatio: number, maxReceives: number | null): DesignText {
  return {
    nodes: [
      client,
      ["q", "queue", { ...serves(0.01), maxReceives, visibilityTimeoutMs: 50 }],
      ["gate", "firewall", { ...serves(0.1), blockedRatio }],
      ["w", "worker", serves(0.2)],
      ["dead", "dead-letter-queue", serves(0.1)],
      ["looks", "worker", serves(1)],
    ],
    edges: [
      ["client", "q"],
      ["q", "gate"],
      ["gate", "w"],
      ["q", "dead"],
      ["dead", "looks"],
    ],
    ratePerSecond,
    operation: "write",
  };
}

describe("a dead-letter queue", () => {
  it("gets 1 of 1,000 messages/s, and passes it to its consumer, if each of 3 attempts fails 10% of the time", () => {
    const { node } = reportOf(deadLetterDesign(1000, 0.1, 3));
    expect(node("gate").arrivalsPerSecond).toBeCloseTo(1110, 6);
    expect(node("w").arrivalsPerSecond).toBeCloseTo(999, 6);
    expect(node("dead").arrivalsPerSecond).toBeCloseTo(1, 9);
    expect(node("looks").arrivalsPerSecond).toBeCloseTo(1, 9);
    expect(node("gate").backlog?.deadLettersPerSecond).toBeCloseTo(1, 9);
  });

  it("gets nothing if redelivery is unlimited or nothing fails", () => {
    expect(reportOf(deadLetterDesign(1000, 0.1, null)).node("dead").arrivalsPerSecond).toBe(0);
    expect(reportOf(deadLetterDesign(1000, 0, 3)).node("dead").arrivalsPerSecond).toBe(0);
  });

  it("gets the expected rate in a simulation", () => {
    const seconds = 200;
    const options = { load: 1, seed: 5, seconds, warmUpSeconds: 2, scenario: null };
    const planned = planDesignRun(designOf(deadLetterDesign(100, 0.5, 3)), catalog, options);
    if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
    const run = new SimulationRun(planned.value.plan, 1);
    while (!run.advance(100_000));
    const { report } = reportDesignRun(planned.value, run.result);
    const arrivals = new Map(report.nodes.map(({ id, arrivalsPerSecond }) => [id, arrivalsPerSecond]));
    for (const [id, expected] of [
      ["gate", 175],
      ["w", 87.5],
      ["dead", 12.5],
      ["looks", 12.5],
    ] as const) {
      // Allow four standard deviations. Redeliveries are correlated, so assume twice the Poisson standard deviation.
      expect(Math.abs((arrivals.get(id) ?? 0) - expected), id).toBeLessThan(8 * Math.sqrt(expected / seconds));
    }
  });
});
