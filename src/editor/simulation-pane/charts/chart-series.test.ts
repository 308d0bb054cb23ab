import { describe, expect, test } from "vitest";
import type { SeriesPoint } from "#src/core/results/simulation-report.ts";
import { nodePoint } from "#tests/support/series-points.ts";
import { errorSeries, latencySeries, nodeSeries, TimeGrid, throughputSeries, truncateName } from "./chart-series.ts";

function point(second: number, overrides: Partial<SeriesPoint["journeys"][number]> = {}, queueLength = 0): SeriesPoint {
  return {
    second,
    isWarmUp: false,
    journeys: [
      {
        id: "j",
        offeredPerSecond: 100,
        completedPerSecond: 90,
        failedPerSecond: 10,
        failedPerSecondByCause: { timeout: 8, down: 2 },
        latencyMs: { mean: 5, p50: 4, p99: 20 + second },
        ...overrides,
      },
    ],
    nodes: [
      nodePoint("a", { queueLength, utilization: 0.5, servers: 4 }),
      nodePoint("cache", { utilization: 0.1, servers: 2, hitRatio: 0.8 }),
      nodePoint("client", { servers: 0 }),
    ],
    edges: [],
  };
}

describe("simulation chart series", () => {
  test("share an x-axis with those of an earlier run", () => {
    const points = [0, 1, 2].map((second) => point(second));
    const earlier = [0, 1].map((second) => point(second, { completedPerSecond: 50 }));
    const { x, series } = throughputSeries({ points, earlier }, "j");
    expect(x).toEqual([0, 1, 2]);
    expect(series.map(({ label, values }) => [label, values])).toEqual([
      ["completed", [90, 90, 90]],
      ["offered", [100, 100, 100]],
      ["earlier run", [50, 50, null]],
    ]);
  });

  test("omit missing values, and downsample percentiles by taking the maximum", () => {
    const points = Array.from({ length: 600 }, (_, second) => point(second));
    const { x, series } = latencySeries({ points, earlier: null }, "j", 22);
    expect(x.length).toBe(200);
    expect(x.slice(0, 3)).toEqual([0, 3, 6]);
    expect(series.map(({ label }) => label)).toEqual(["p99", "p50", "analytic p99"]);
    expect(series[0]?.values.slice(0, 2)).toEqual([22, 25]);
    expect(series[1]?.values[0]).toBe(4);
    const withoutLatency = point(0, { latencyMs: { mean: null, p50: null, p99: null } });
    expect(latencySeries({ points: [withoutLatency], earlier: null }, "j", null).series[0]?.values).toEqual([null]);
  });

  test("use a subsecond step if the points do", () => {
    const grid = new TimeGrid([0, 0.1, 0.2, 0.30000000000000004].map((second) => point(second)));
    expect(grid.x.length).toBe(4);
    const points = [0, 0.1, 0.2, 0.30000000000000004].map((second, index) => point(second, {}, index));
    expect(grid.values(points, ({ nodes }) => nodes[0]?.queueLength ?? null)).toEqual([0, 1, 2, 3]);
  });

  test("list the error causes that occurred, with the most frequent first and highlighted", () => {
    const { series } = errorSeries({ points: [point(0), point(1)], earlier: null }, "j");
    expect(series.map(({ label, tone }) => [label, tone])).toEqual([
      ["timed out", "over"],
      ["component down", "ink"],
    ]);
    expect(series[0]?.values).toEqual([8, 8]);
    const withoutErrors = point(0, { failedPerSecond: 0, failedPerSecondByCause: {} });
    expect(errorSeries({ points: [withoutErrors], earlier: null }, "j").series).toEqual([]);
  });

  test("include the nodes with the highest values, and omit idle nodes", () => {
    const points = [point(0, {}, 3), point(1, {}, 7)];
    const nameOf = (id: string) => `Node ${id}`;
    expect(nodeSeries(points, "queueLength", nameOf).series.map(({ label }) => label)).toEqual(["Node a"]);
    expect(nodeSeries(points, "utilization", nameOf).series.map(({ label }) => label)).toEqual([
      "Node a",
      "Node cache",
    ]);
    expect(nodeSeries(points, "hitRatio", nameOf).series[0]?.values).toEqual([0.8, 0.8]);
  });

  test("have long names truncated", () => {
    expect(truncateName("Link cache")).toBe("Link cache");
    expect(truncateName("A very long name of a node")).toBe("A very long na…");
  });
});
