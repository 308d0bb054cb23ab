import { expect, test } from "vitest";
import { runTotals } from "#src/core/compile/simulation/run-totals.ts";
import type {
  Measured,
  SimulatedJourney,
  SimulatedNode,
  SimulationReport,
} from "#src/core/results/simulation-report.ts";
import { compareRuns } from "./compare-runs.ts";

const measured = (value: number | null, halfWidth95: number | null = 1): Measured => ({ value, halfWidth95 });

function journey(p99: Measured, errorRate = 0): SimulatedJourney {
  const other = measured(5);
  return {
    id: "j",
    offeredPerSecond: 100,
    completedPerSecond: 100 * (1 - errorRate),
    errorRate,
    errorRateByCause: {},
    latencyMs: { mean: other, p50: other, p90: other, p95: other, p99, p999: other },
    backlogGrowthPerSecond: 0,
    targets: [],
    observations: 1000,
    intervals: { offeredPerSecond: 1, completedPerSecond: 1, errorRate: 0.001 },
  };
}

function node(utilization: number, halfWidth: number | null, servers: number | null = 4): SimulatedNode {
  const half = halfWidth;
  return {
    id: servers === null ? "client" : "api",
    arrivalsPerSecond: 1,
    completedPerSecond: 1,
    utilization,
    queueLength: 2,
    servers,
    waitMs: { mean: measured(1), p99: measured(1) },
    residenceMs: { mean: measured(1), p99: measured(1) },
    rejectedPerSecond: 0,
    rejectedPerSecondByCause: {},
    abandonedPerSecond: 0,
    cache: null,
    copies: null,
    messages: null,
    rateLimit: null,
    intervals: {
      arrivalsPerSecond: half,
      completedPerSecond: half,
      utilization: half,
      queueLength: half,
      rejectedPerSecond: half,
    },
  };
}

function report(journeys: readonly SimulatedJourney[], nodes: readonly SimulatedNode[] = []): SimulationReport {
  return {
    format: "plimsoll-simulation",
    version: 1,
    load: 1,
    seed: 1,
    seconds: 10,
    replications: 5,
    scenario: null,
    warmUp: { seconds: 0, how: "none", inWords: "" },
    journeys,
    nodes,
    edges: [],
    events: 1,
    eventsPerSecond: null,
    totals: { ...runTotals([], 0), deadLetters: 0, lostMessages: 0 },
    secondsPerPoint: 1,
    series: [],
    happenings: [],
  };
}

test("compareRuns reports a difference only if the confidence intervals don't overlap", () => {
  const rows = compareRuns(report([journey(measured(100, 5))]), report([journey(measured(120, 6), 0.2)]));
  const row = (metric: string) => rows.find((each) => each.metric === metric);
  expect(row("p99")).toMatchObject({ difference: 20, verdict: "apart", unit: "ms" });
  expect(row("p50")).toMatchObject({ difference: 0, verdict: "overlap" });
  expect(row("error rate")).toMatchObject({ difference: 0.2, verdict: "apart", unit: "ratio" });
  expect(row("throughput")).toMatchObject({ difference: -20, verdict: "apart" });
});

test("compareRuns returns an unknown verdict if a value or an interval is missing", () => {
  const rows = compareRuns(
    report([journey(measured(null))], [node(0.5, null), node(0, 1, null)]),
    report([journey(measured(120))], [node(0.9, 0.01), node(0, 1, null)]),
  );
  expect(rows.find(({ metric }) => metric === "p99")).toMatchObject({ difference: null, verdict: "unknown" });
  expect(rows.find(({ metric }) => metric === "utilization")).toMatchObject({ verdict: "unknown" });
  expect(rows.some(({ subject }) => subject.id === "client")).toBe(false);
});
