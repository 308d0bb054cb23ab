import { describe, expect, test } from "vitest";
import type { SeriesPoint, SimulationLogEntry } from "#src/core/results/simulation-report.ts";
import { journeyPoint, nodePoint, seriesPoint } from "#tests/support/series-points.ts";
import { liveStateAt, pointAt } from "./live-state.ts";

const point = (second: number, utilization: number): SeriesPoint =>
  seriesPoint(second, {
    nodes: [nodePoint("a", { utilization, hitRatio: 0.8 }), nodePoint("b", { utilization: 0.5 })],
  });
const points = [point(0, 0.1), point(1, 0.2), point(2, 0.3)];
const logEntry = (atSeconds: number, overrides: Partial<SimulationLogEntry>): SimulationLogEntry => ({
  atSeconds,
  type: "down",
  node: null,
  edge: null,
  amount: 0,
  ...overrides,
});

describe("live simulation state", () => {
  test("pointAt returns the last interval that is complete", () => {
    expect(pointAt(points, -5)?.second).toBe(0);
    expect(pointAt(points, 1999)?.second).toBe(0);
    expect(pointAt(points, 2000)?.second).toBe(1);
    expect(pointAt(points, 60_000)?.second).toBe(2);
    expect(pointAt([], 0)).toBeNull();
    expect(liveStateAt([], [], 0).nodes.size).toBe(0);
  });

  test("liveStateAt reuses unchanged objects", () => {
    const first = liveStateAt(points, [], 500);
    expect(liveStateAt(points, [], 800, first)).toBe(first);
    const second = liveStateAt(points, [], 2500, first);
    expect(second.nodes.get("a")).not.toBe(first.nodes.get("a"));
    expect(second.nodes.get("b")).toBe(first.nodes.get("b"));
    expect(second.cutEdges).toBe(first.cutEdges);
  });

  test("liveStateAt tracks outages and partitions up to the given time", () => {
    const events = [
      logEntry(0.5, { node: "a" }),
      logEntry(0.7, { node: "b", amount: 1 }),
      logEntry(0.9, { type: "partition", edge: "e" }),
      logEntry(1.5, { type: "up", node: "a" }),
      logEntry(1.8, { type: "ended", edge: "e" }),
    ];
    expect(liveStateAt(points, events, 400).nodes.get("a")?.isDown).toBe(false);
    const duringOutage = liveStateAt(points, events, 1000);
    expect(duringOutage.nodes.get("a")?.isDown).toBe(true);
    expect(duringOutage.nodes.get("b")?.isDown).toBe(false);
    expect([...duringOutage.cutEdges]).toEqual(["e"]);
    const recovered = liveStateAt(points, events, 2000);
    expect(recovered.nodes.get("a")?.isDown).toBe(false);
    expect(recovered.cutEdges.size).toBe(0);
  });

  test("reports no hits or utilization for a failed cache, even if the last interval had them", () => {
    expect(liveStateAt(points, [logEntry(0.5, { node: "a" })], 3000).nodes.get("a")).toMatchObject({
      downForSeconds: 2,
      hitRatio: 0,
      offeredUtilization: null,
      instancesUp: 0,
    });
  });

  test("adds a replica set's reads to its database, but not its replicated writes", () => {
    const nodes = [
      nodePoint("db", { arrivalsPerSecond: 100, utilization: 0.2 }),
      nodePoint("db/replicas", { arrivalsPerSecond: 1000, utilization: 0.6 }),
    ];
    const edges = [{ id: "db/replication", callsPerSecond: 100 }];
    const live = liveStateAt([seriesPoint(0, { nodes, edges })], [logEntry(0, { node: "db" })], 1000);
    expect(live.nodes.get("db")).toMatchObject({ arrivalsPerSecond: 1000, offeredUtilization: 0.6, isDown: false });
  });

  test("flags requests that pile up without failing", () => {
    const run = [1000, 1000, 400, 400].map((completedPerSecond, second) =>
      seriesPoint(second, { journeys: [journeyPoint("read", { completedPerSecond })] }),
    );
    expect(liveStateAt(run, [], 2000).total).toMatchObject({ status: "ok", outcome: { okPerSecond: 1000 } });
    expect(liveStateAt(run, [], 4000).total).toMatchObject({
      status: "falling-behind",
      outcome: { failedPerSecond: 600 },
    });
  });

  test.each([
    ["keeps the analyzed bottleneck while nothing is overloaded", "busy", 0.9, 0.6, "db"],
    ["moves the bottleneck to an overloaded component", "overloaded", 1.2, 0.6, "api"],
    ["blames the overloaded dependency instead of the caller that it blocks", "blocked", 5, 3, "db"],
  ] as const)("%s", (_name, state, api, db, expected) => {
    const nodes = [nodePoint("api", { state, offeredUtilization: api }), nodePoint("db", { offeredUtilization: db })];
    const live = liveStateAt([seriesPoint(0, { nodes })], [], 1000, undefined, "db");
    expect(live.bottleneck).toBe(expected);
  });
});
