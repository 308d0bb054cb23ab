import { describe, expect, test } from "vitest";
import { liveStateAt } from "#src/analysis/metrics/simulation/live-state.ts";
import { journeyPoint, nodePoint, seriesPoint } from "#tests/support/series-points.ts";
import { failurePeriods } from "./failure-periods.ts";
import { fitAxis, referenceLabelAnchor, splitLine } from "./live-chart.tsx";
import {
  backlogChart,
  busiestOf,
  busyChart,
  latencyChart,
  overloadToChart,
  successChart,
  worstJourneyTraffic,
} from "./live-chart-data.ts";

const alerts = ({ samples }: ReturnType<typeof successChart>) => samples.map(({ isAlert }) => isAlert);

describe("live charts", () => {
  test("successful requests turn red if requests pile up without failing", () => {
    const points = [1000, 1000, 300].map((completedPerSecond, second) =>
      seriesPoint(second, { journeys: [journeyPoint("read", { completedPerSecond })] }),
    );
    expect(successChart(points)).toMatchObject({ valueText: "300", note: "req/s, 1,000 offered" });
    expect(alerts(successChart(points))).toEqual([false, false, true]);
  });

  test("a stall whose requests complete in the next interval isn't red", () => {
    const points = [1000, 1000, 500, 1500].map((completedPerSecond, second) =>
      seriesPoint(second, { journeys: [journeyPoint("read", { completedPerSecond })] }),
    );
    expect(alerts(successChart(points))).not.toContain(true);
    expect(alerts(latencyChart(points, { id: "read", name: null, sloMs: null }))).not.toContain(true);
  });

  test.each([
    ["is noisy", [95, 90, 110], [95, 90, 110], { value: 110, isBelow: false }],
    ["drops", [110, 110, 30], [110, 110, 30], { value: 110, isBelow: false }],
    ["exceeds the throughput", [100, 100, 100], [80, 80, 80], { value: 100, isBelow: false }],
    ["is below the throughput", [70, 70, 70], [110, 110, 110], { value: 70, isBelow: true }],
  ])("the offered load's label clears both lines if the load %s", (_, offered, successful, anchor) => {
    // The label covers the last 28 of 100 samples, so the idle start doesn't move it.
    const stretch = (values: readonly number[]) =>
      [...Array<number>(6).fill(0), values[0] ?? 0, ...values].flatMap((value) => Array<number>(10).fill(value));
    const reference = { label: "Offered", values: stretch(offered) };
    const samples = stretch(successful).map((value) => ({ value, isAlert: false }));
    expect(referenceLabelAnchor({ reference, samples }, 100, 132)).toEqual(anchor);
  });

  test("latency turns red above the SLO, and if no request succeeds", () => {
    const failing = { completedPerSecond: 0, failedPerSecond: 1000, latencyMs: { mean: null, p50: null, p99: null } };
    const points = [{}, { latencyMs: { mean: 5, p50: 4, p99: 300 } }, failing].map((overrides, second) =>
      seriesPoint(second, { journeys: [journeyPoint("read", overrides)] }),
    );
    const chart = latencyChart(points, { id: "read", name: null, sloMs: 200 });
    expect(alerts(chart)).toEqual([false, true, true]);
    expect(chart.note).toBe("(none succeed)");
  });

  test("latency at 30 req/s turns red only if it stays above the SLO", () => {
    const rates = { offeredPerSecond: 30, completedPerSecond: 30 };
    const points = [300, 20, 300, 300, 300, 300, 300].map((p99, second) =>
      seriesPoint(second, { journeys: [journeyPoint("read", { ...rates, latencyMs: { mean: 5, p50: 4, p99 } })] }),
    );
    expect(alerts(latencyChart(points, { id: "read", name: null, sloMs: 200 })).indexOf(true)).toBe(6);
  });

  test("a journey that was down stays charted after it recovers", () => {
    const points = [{ completedPerSecond: 0, failedPerSecond: 1000 }, {}, {}, {}].map((overrides, second) =>
      seriesPoint(second, { journeys: [journeyPoint("read", overrides)] }),
    );
    expect(worstJourneyTraffic(points).get("read")?.outcome?.failedPerSecond).toBe(1000);
  });

  test("the busy chart stops at 100% and uses a database's replicas if they're busier", () => {
    const nodes = [nodePoint("db", { utilization: 0.4 }), nodePoint("db/replicas", { offeredUtilization: 2.98 })];
    expect(busyChart([seriesPoint(0, { nodes })], "db", "DB").valueText).toBe("100%");
  });

  test("the busiest component is charted if there's no bottleneck", () => {
    const [idle, api, replicas] = [
      { id: "client", demandUtilization: 0 },
      { id: "api", demandUtilization: 0.05 },
      { id: "db/replicas", demandUtilization: 0.1 },
    ];
    expect([busiestOf([idle, api, replicas]), busiestOf([idle])]).toEqual(["db", null]);
  });

  test("the backlog chart turns red once a queue is a backlog", () => {
    const points = [3, 5000].map((queueLength, second) =>
      seriesPoint(second, { nodes: [nodePoint("api"), nodePoint("worker", { queueLength })] }),
    );
    const chart = backlogChart(points, "worker", "Worker");
    expect([chart.title, chart.valueText, alerts(chart)]).toEqual(["Worker backlog", "5,000", [false, true]]);
  });

  test.each([
    [9000, "api"],
    [0, "worker"],
  ])("if the charted API has %d queued, an overloaded worker leaves the chart on %s", (queueLength, id) => {
    const nodes = [
      nodePoint("api", { queueLength }),
      nodePoint("worker", { offeredUtilization: 50, queueLength: 200 }),
    ];
    expect(overloadToChart(liveStateAt([seriesPoint(0, { nodes })], [], 1000), "api")).toBe(id);
  });

  test("a line splits at gaps and color changes", () => {
    const samples = [1, 1, 5, null, 2].map((value) => ({ value, isAlert: value === 5 }));
    expect(splitLine(samples).map(({ isAlert, vertices }) => [isAlert, vertices.join(" ")])).toEqual([
      [false, "-1,1 0,1 1,1"],
      [true, "1,1 2,5"],
      [false, "3,2 4,2"],
    ]);
  });

  test("the value axis has round ticks, even without data", () => {
    expect(fitAxis([20_500]).ticks).toEqual([0, 10_000, 20_000]);
    expect(fitAxis([0.69, 1]).ticks).toEqual([0, 0.5, 1]);
    expect(fitAxis([]).max).toBe(1);
  });

  test("a failover ends the outage that's marked on the timeline", () => {
    const failover = { atSeconds: 25, type: "took-over", node: "db", edge: null, amount: 0 } as const;
    const effects = [
      { type: "down", target: "db", atMs: 10_000 },
      { type: "traffic", amount: 2, atMs: 5000, forMs: 1000 },
    ] as const;
    expect(failurePeriods(effects, [failover])).toEqual([
      { startMs: 5000, endMs: 6000, label: "2× traffic" },
      { startMs: 10_000, endMs: 25_000, label: "outage" },
    ]);
  });
});
