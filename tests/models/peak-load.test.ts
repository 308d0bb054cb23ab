import { expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { planSimulation } from "#src/analysis/compile/simulation/simulation-plan.ts";
import { type DesignText, designOf, reportOf, serves } from "./design-reports.ts";

const daily = { pattern: "daily", peakFactor: 2, periodMs: 86_400_000 };

/** Two journeys to one database. With `daily` arrivals, the first peaks at twice its mean rate. */
function shop(arrivals: object | undefined, ratePerSecond: number, serviceMs = 4): DesignText {
  return {
    nodes: [
      ["people", "client"],
      ["api", "service", serves(serviceMs, 2)],
      ["table", "key-value-store", { recordBytes: 1000, storedBytes: 1e9, diskBytes: 1e12 }],
    ],
    edges: [
      ["people", "api", { payloadBytes: 10_000 }],
      ["api", "table"],
    ],
    journeys: [
      {
        ...{ id: "buy", source: "people", operation: "write", ratePerSecond, ...(arrivals && { arrivals }) },
        latencyTargets: [{ percentile: 99, ms: 100 }],
      },
      { id: "look", source: "people", ratePerSecond: 50 },
    ],
  };
}

it("rates, queueing delays, latencies, and load limits use the peak load", () => {
  const peak = reportOf(shop(daily, 100));
  const steady = reportOf(shop(undefined, 200));
  expect(peak.report.maxLoad).toBe(steady.report.maxLoad);
  expect(peak.report.maxLoadWithinTargets).toBe(steady.report.maxLoadWithinTargets);
  for (const id of ["buy", "look"]) {
    expect(peak.journey(id).offeredPerSecond).toBe(steady.journey(id).offeredPerSecond);
    expect(peak.journey(id).latencyMs).toEqual(steady.journey(id).latencyMs);
  }
  expect(peak.node("api").utilization).toBe(steady.node("api").utilization);
  expect(peak.node("api").waitMs).toEqual(steady.node("api").waitMs);
});

it("an SLO that's met at the mean load is missed if the peak overloads the design", () => {
  expect(reportOf(shop(undefined, 100, 8)).journey("buy").meetsTargets).toBe(true);
  expect(reportOf(shop(daily, 110, 8)).journey("buy")).toMatchObject({ saturated: true, meetsTargets: false });
});

it("cost and data growth use the mean load, even if the peak overloads the design", () => {
  const mean = reportOf(shop(undefined, 110, 8));
  const peak = reportOf(shop(daily, 110, 8));
  expect(peak.report.cost).toEqual(mean.report.cost);
  expect(peak.journey("buy").monthlyCost).toBe(mean.journey("buy").monthlyCost);
  expect(peak.report.data.growth.stores).toEqual(mean.report.data.growth.stores);
  expect(peak.report.data.growth.stores.length).toBeGreaterThan(0);
});

it("bursts count as the peak load only if they last at least a minute", () => {
  const bursty = (meanBurstMs: number) => ({ pattern: "bursty", burstFactor: 3, burstShare: 0.1, meanBurstMs });
  expect(reportOf(shop(bursty(60_000), 20)).journey("buy").offeredPerSecond).toBe(60);
  expect(reportOf(shop(bursty(1000), 20)).journey("buy").offeredPerSecond).toBe(20);
});

it("a simulation uses the mean rate, because its arrival pattern generates the peak", () => {
  const planned = planSimulation(designOf(shop(daily, 100)), catalog, {
    ...{ load: 1, seed: 1, durationMs: 1000, warmUpMs: 0, scenario: null },
  });
  if (!planned.ok) throw new Error("Failed to plan the simulation");
  expect(planned.value.plan.model.journeys.map(({ ratePerSecond }) => ratePerSecond)).toEqual([100, 50]);
});
