import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { summarizeCompletion } from "#src/analysis/metrics/simulation/completion-rate.ts";
import { planDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import { InteractiveRun } from "#src/core/engine/simulation/results/interactive-run.ts";
import { designOf } from "../design-reports.ts";
import { type RetriedService, retriedService, simulateRuns } from "./collapse-designs.ts";

const simulate = (service: RetriedService, seconds: number, runs: number) =>
  simulateRuns(designOf(retriedService(service)), { seconds, runs });

/** Stable for years on its own, but 70% × 2 attempts exceeds its capacity. */
const vulnerable = { utilization: 0.7, timeoutMs: 5000, retries: 1 };

describe("collapsed runs", () => {
  it("are counted, and the metrics cover the time before the collapse", () => {
    const design = designOf(retriedService({ utilization: 0.65, timeoutMs: 1000, retries: 1 }));
    const { report } = simulateRuns(design, { seconds: 200, runs: 8 });
    const { atSeconds = [], meanSeconds, node } = report.collapse ?? {};
    const times = atSeconds.filter((seconds) => seconds !== null);
    expect(node).toBe("api");
    expect(times.length).toBeGreaterThan(0);
    expect(times.length).toBeLessThan(8);
    const survived = (8 - times.length) * (report.warmUp.seconds + 200);
    expect(meanSeconds).toBeCloseTo(times.reduce((sum, seconds) => sum + seconds, survived) / times.length, 6);
    // The time series includes the storms, so the collapsed runs' share of the last requests fails.
    const last = report.series.slice(-5).flatMap(({ journeys }) => journeys);
    const failed = last.reduce((sum, { failedPerSecond }) => sum + failedPerSecond, 0) / 5;
    expect(Math.abs(failed / 6.5 - times.length / 8)).toBeLessThan(0.15);
    expect(report.journeys[0]?.errorRate).toBeLessThan(0.03);
    expect(report.journeys[0]?.completedPerSecond).toBeGreaterThan(6.2);
    expect(summarizeCompletion(design, report)).toMatch(
      /^\d of 8 runs collapsed, after \d+\ss to \d+\ss\. .*time before/,
    );
  });

  it("show no throughput if the design collapses at once", () => {
    const { report } = simulate({ utilization: 0.85, timeoutMs: 400, retries: 2, concurrency: 2 }, 100, 4);
    expect(report.collapse?.atSeconds).not.toContain(null);
    expect(report.collapse?.steadySeconds).toBeNull();
    expect(report.journeys[0]).toMatchObject({ completedPerSecond: 0, errorRate: 1 });
  });

  it.each([
    ["first attempts alone overload the service", { utilization: 1.3, timeoutMs: 500, retries: 1 }],
    ["the service has capacity for every retry", { utilization: 0.3, timeoutMs: 20, retries: 1 }],
  ])("are absent if %s", (_, service) => {
    const { report } = simulate(service, 100, 2);
    expect(report.journeys[0]?.errorRate).toBeGreaterThan(0.6);
    expect(report.collapse).toBeUndefined();
  });

  it("include a storm that outlasts its fault, but not one whose fault is still active", () => {
    const slow = { type: "slow", target: "api", amount: 20, atMs: 20_000 };
    const scenarios = [
      { id: "stall", effects: [{ ...slow, forMs: 20_000 }] },
      {
        id: "lasting",
        effects: [
          { ...slow, forMs: 20_000 },
          { ...slow, amount: 1.1 },
        ],
      },
    ];
    const design = designOf({ ...retriedService(vulnerable), scenarios });
    const { collapse, journeys } = simulateRuns(design, { seconds: 120, runs: 2, scenario: "stall" }).report;
    expect(collapse).toMatchObject({ meanSeconds: null, steadySeconds: null });
    for (const seconds of collapse?.atSeconds ?? []) expect(Math.abs((seconds ?? 0) - 26)).toBeLessThan(4);
    expect(journeys[0]?.errorRate).toBeGreaterThan(0.7);
    expect(simulateRuns(design, { seconds: 120, runs: 2, scenario: "lasting" }).report.collapse).toBeUndefined();
  });

  it("account for the faults that a user injects and ends", () => {
    const options = { load: 1, seed: 1, seconds: 300, warmUpSeconds: 0, scenario: null };
    const planned = planDesignRun(designOf(retriedService(vulnerable)), catalog, options);
    if (!planned.ok) throw new Error("The plan is invalid");
    const run = new InteractiveRun(planned.value.plan);
    const surge = { type: "traffic", journey: null, factor: 1.2, startMs: 0, endMs: null } as const;
    const collapseAt = (timeMs: number) => {
      run.advance(timeMs, Number.POSITIVE_INFINITY);
      return run.result.records[0]?.collapse;
    };
    expect(collapseAt(10_000)).toBeUndefined();
    run.disturb(surge);
    run.disturb({ type: "slow", node: 2, factor: 20, startMs: 0, endMs: 30_000 });
    expect(collapseAt(100_000)).toBeUndefined();
    run.recover(surge);
    expect(collapseAt(200_000)).toMatchObject({ node: 2 });
  });
});
