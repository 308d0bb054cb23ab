import { describe, expect, test } from "vitest";
import type { SeriesPoint, SimulationLogEntry } from "#src/core/results/simulation-report.ts";
import { liveStateAt, pointAt } from "./live-state.ts";

const point = (second: number, utilization: number): SeriesPoint => ({
  second,
  isWarmUp: false,
  journeys: [],
  nodes: [
    { id: "a", utilization, queueLength: second, servers: 4, hitRatio: null },
    { id: "b", utilization: 0.5, queueLength: 0, servers: 2, hitRatio: null },
  ],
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
  test("pointAt returns the sample that contains the given time", () => {
    expect(pointAt(points, -5)?.second).toBe(0);
    expect(pointAt(points, 999)?.second).toBe(0);
    expect(pointAt(points, 1000)?.second).toBe(1);
    expect(pointAt(points, 60_000)?.second).toBe(2);
    expect(pointAt([], 0)).toBeNull();
    expect(liveStateAt([], [], 0).nodes.size).toBe(0);
  });

  test("liveStateAt reuses unchanged objects", () => {
    const first = liveStateAt(points, [], 500);
    expect(liveStateAt(points, [], 800, first)).toBe(first);
    const second = liveStateAt(points, [], 1500, first);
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
});
