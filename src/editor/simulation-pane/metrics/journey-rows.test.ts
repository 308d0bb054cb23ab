import { expect, test } from "vitest";
import type { SeriesPoint } from "#src/core/results/simulation-report.ts";
import { initialSimulationState, type SimulationRun } from "#src/editor/session/simulation-controller.ts";
import { journeyRows } from "./journey-rows.ts";

function point(second: number, completed: number, failed: number, p99: number | null, offered = 1000): SeriesPoint {
  const latencyMs = { mean: p99, p50: p99, p99 };
  const one = { id: "order", offeredPerSecond: offered, completedPerSecond: completed, failedPerSecond: failed };
  return {
    second,
    isWarmUp: false,
    journeys: [{ ...one, failedPerSecondByCause: {}, latencyMs }],
    nodes: [],
    edges: [],
  };
}

function running(...points: readonly SeriesPoint[]): SimulationRun {
  return { ...initialSimulationState.current, report: null, points } as SimulationRun;
}

test("compares completed with offered requests over the last two seconds of a live run", () => {
  const rows = journeyRows(running(point(0, 0, 1000, null), point(1, 300, 0, 20), point(2, 200, 0, 35)));
  expect(rows).toMatchObject([{ id: "order", fraction: 0.25, status: "falling-behind", latency: "p99 35\u00a0ms" }]);
});

test("reports no percentage if no requests arrived", () => {
  expect(journeyRows(running())).toEqual([]);
  expect(journeyRows(running(point(0, 0, 0, null, 0)))).toMatchObject([
    { fraction: null, status: "ok", latency: null },
  ]);
});
