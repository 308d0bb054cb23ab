import { expect, test } from "vitest";
import type { Measured, SimulationReport } from "#src/core/results/simulation-report.ts";
import type { SolverReport } from "#src/core/results/solver-report.ts";
import { compareWithAnalyticModel } from "./compare-with-analytic-model.ts";

const approximate = { kind: "approximation", model: "Rule of thumb", source: "", typicalErrorPercent: 10 } as const;
const exact = { kind: "exact", model: "M/M/1", source: "", typicalErrorPercent: null } as const;
const unmeasured: Measured = { value: null, halfWidth95: null, reason: "Too short." };

/** Compares a journey's analytic mean latency, `mean`, with a simulated 100 ± 2 ms from eight replications. */
function rowsFor(mean: number | null, exactness: typeof approximate | typeof exact, halfWidth95 = 2) {
  const analytic = {
    journeys: [
      {
        id: "j",
        offeredPerSecond: 50,
        completedPerSecond: 50,
        errorRate: 0,
        latencyMs: { mean, p50: 71.0005, p90: null, p95: null, p99: 400, p999: null },
        exactness,
      },
    ],
    nodes: [],
    edges: [{ id: "e", callsPerSecond: 0 }],
  };
  const measured = {
    replications: 8,
    seconds: 10,
    journeys: [
      {
        id: "j",
        offeredPerSecond: 50.1,
        completedPerSecond: 50.1,
        errorRate: 0,
        intervals: { offeredPerSecond: 0.3, completedPerSecond: 0.3, errorRate: 0 },
        latencyMs: {
          mean: { value: 100, halfWidth95 },
          p50: { value: 71, halfWidth95: 0 },
          p90: unmeasured,
          p95: unmeasured,
          p99: unmeasured,
          p999: unmeasured,
        },
      },
    ],
    nodes: [],
    edges: [{ id: "e", callsPerSecond: 0, intervals: { callsPerSecond: 0 } }],
  };
  return compareWithAnalyticModel(analytic as unknown as SolverReport, measured as unknown as SimulationReport);
}

const verdictOnMean = (mean: number | null, exactness: typeof approximate | typeof exact) =>
  rowsFor(mean, exactness).find(({ figure }) => figure === "mean")?.verdict;

test("agrees within a metric's confidence interval, or within the wider joint interval", () => {
  expect(verdictOnMean(101.9, exact)).toBe("within-interval");
  expect(verdictOnMean(98.1, exact)).toBe("within-interval");
  // Comparing five metrics widens the confidence interval by 3.4995 / 2.3646, the ratio of Student's t at 99% and 95%
  // (7 degrees of freedom).
  expect(verdictOnMean(102.9, exact)).toBe("within-joint-interval");
  expect(verdictOnMean(103, exact)).toBe("off");
});

test("widens the interval by an approximation's typical error", () => {
  expect(verdictOnMean(112, approximate)).toBe("within-stated-error");
  expect(verdictOnMean(112, exact)).toBe("off");
  expect(verdictOnMean(115, approximate)).toBe("off");
});

test("gives no verdict if either value is missing", () => {
  expect(verdictOnMean(null, exact)).toBe("unknown");
  const rows = rowsFor(100, exact);
  expect(rows.find(({ figure }) => figure === "p99")).toMatchObject({
    verdict: "unknown",
    theory: 400,
  });
});

test("gives no verdict if the interval is wider than the value, unless the prediction is far outside it", () => {
  const verdictAt = (mean: number) => rowsFor(mean, exact, 220).find(({ figure }) => figure === "mean")?.verdict;
  expect(verdictAt(0.5)).toBe("unknown");
  expect(verdictAt(1000)).toBe("off");
});

test("deterministic metrics agree if they're within a microsecond", () => {
  const rows = rowsFor(100, exact);
  expect(rows.find(({ figure }) => figure === "p50")?.verdict).toBe("within-interval");
  expect(rows.find(({ figure }) => figure === "errorRate")?.verdict).toBe("within-interval");
  expect(rows.filter(({ part }) => part.type === "edge")).toEqual([]);
});

test("zero observed events agree only with a low predicted rate", () => {
  const rejected = (analytic: number): string | undefined => {
    const exactness = exact;
    const waits = { mean: 0, p99: 0 };
    const node = { id: "n", arrivalsPerSecond: 50, capacityPerSecond: 100, utilization: 0.5, queueLength: 0 };
    const none = { value: 0, halfWidth95: 0 };
    const intervals = { arrivalsPerSecond: 1, utilization: 0.01, queueLength: 0, rejectedPerSecond: 0 };
    const rows = compareWithAnalyticModel(
      {
        journeys: [],
        edges: [],
        nodes: [{ ...node, rejectedPerSecond: analytic, waitMs: waits, residenceMs: waits, exactness }],
      } as unknown as SolverReport,
      {
        seconds: 10,
        replications: 8,
        journeys: [],
        edges: [],
        nodes: [
          {
            ...node,
            rejectedPerSecond: 0,
            waitMs: { mean: none, p99: none },
            residenceMs: { mean: none, p99: none },
            intervals,
            cache: null,
          },
        ],
      } as unknown as SimulationReport,
    );
    return rows.find(({ figure }) => figure === "rejectedPerSecond")?.verdict;
  };
  // By the rule of three, no events in 80 s bounds the rate at 3/80 per second with 95% confidence.
  expect(rejected(0.037)).toBe("within-interval");
  expect(rejected(0.038)).toBe("off");
});
