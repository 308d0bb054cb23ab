import { describe, expect, test } from "vitest";
import type { AnalysisReport, JourneyReport, LoadCurvePoint } from "#src/core/results/analysis-report.ts";
import { locateProblem } from "#src/editor/shared/problem-location.ts";
import { analyzeFile, clientApiStore } from "#tests/support/editor/report.ts";
import { describeAccuracy } from "./describe-accuracy.ts";
import { findKneeLoad } from "../performance/find-knee-load.ts";
import { formatEvidenceLabel, formatEvidenceValue } from "../risks/format-evidence.ts";
import { findPathEdges } from "../performance/path-edges.ts";
import { waterfallHops } from "../performance/waterfall-hops.ts";
import { findWorstSlo } from "../journeys/worst-slo.ts";

const { design, report } = analyzeFile(clientApiStore(400, 100));

function journeyOf(from: AnalysisReport): JourneyReport {
  const [journey] = from.journeys;
  if (journey === undefined) throw new Error("The report has no journey");
  return journey;
}

describe("waterfallHops", () => {
  test("follows the calls, omits a zero-latency source, and sums to the mean latency", () => {
    const hops = waterfallHops(design, journeyOf(report));
    expect(hops.map(({ id, depth }) => [id, depth])).toEqual([
      ["api", 0],
      ["db", 1],
    ]);
    const [api, db] = hops;
    expect(db?.startMs).toBeCloseTo((api?.networkMs ?? 0) + (api?.waitingMs ?? 0) + (api?.serviceMs ?? 0), 9);
    const total = hops.reduce((sum, hop) => sum + hop.networkMs + hop.waitingMs + hop.serviceMs, 0);
    expect(total / (journeyOf(report).latencyMs.mean ?? 0)).toBeCloseTo(1, 6);
  });

  test("starts calls with the same order in parallel, and the next call after the slowest", () => {
    const file = clientApiStore(400, 100);
    const fanOut = analyzeFile({
      ...file,
      nodes: [
        { id: "users", kind: "client" },
        { id: "api", kind: "service" },
        { id: "quick", kind: "service", settings: { latencyMs: 8 } },
        { id: "slow", kind: "service", settings: { latencyMs: 90 } },
        { id: "last", kind: "service" },
      ],
      edges: [
        { id: "e0", source: "users", target: "api" },
        { id: "e1", source: "api", target: "quick", settings: { order: 1 } },
        { id: "e2", source: "api", target: "slow", settings: { order: 1 } },
        { id: "e3", source: "api", target: "last", settings: { order: 2 } },
      ],
    });
    const starts = new Map(waterfallHops(fanOut.design, journeyOf(fanOut.report)).map((hop) => [hop.id, hop.startMs]));
    expect(starts.get("quick")).toBe(starts.get("slow"));
    expect((starts.get("last") ?? 0) - (starts.get("slow") ?? 0)).toBeGreaterThan(90);
  });
});

describe("findKneeLoad", () => {
  const point = (load: number, completedPerSecond: number, p99: number | null): LoadCurvePoint => ({
    load,
    journeys: [{ id: "order", completedPerSecond, p50: p99, p99 }],
  });

  test("finds the knee of an M/M/1 queue at half capacity, where ρ (1 − ρ) peaks", () => {
    // A single-server queue (M/M/1) has a p99 latency of ln 100 / (capacity − arrival rate). The capacity is 100.
    const curve = Array.from({ length: 99 }, (_, index) => {
      const rate = index + 1;
      return point(rate / 100, rate, Math.log(100) / (100 - rate));
    });
    expect(findKneeLoad(curve, "order")).toBeCloseTo(0.5, 9);
  });

  test("returns null if throughput over latency is still rising, or if latencies are missing", () => {
    expect(findKneeLoad([point(1, 10, 5), point(2, 20, 5)], "order")).toBeNull();
    expect(findKneeLoad([point(1, 10, null)], "order")).toBeNull();
    expect(findKneeLoad([point(1, 10, 5), point(2, 11, 9)], "other")).toBeNull();
  });
});

test("findWorstSlo returns the SLO with the worst latency ratio, and ranks a saturated one first", () => {
  const journey = journeyOf(report);
  const target = (ms: number, actualMs: number | null) => ({ percentile: 99, ms, actualMs, met: false });
  expect(findWorstSlo({ ...journey, targets: [] })).toBeNull();
  expect(findWorstSlo({ ...journey, targets: [target(100, 50), target(10, 9)] })?.ms).toBe(10);
  expect(findWorstSlo({ ...journey, targets: [target(10, 90), target(100, null)] })?.ms).toBe(100);
});

test("locateProblem resolves a JSON path by index, and returns null if no record matches", () => {
  expect(locateProblem(design, "$.nodes[1].settings.instances")).toEqual({ table: "nodes", id: "api" });
  expect(locateProblem(design, "$.edges[0]")).toEqual({ table: "edges", id: "users-api" });
  expect(locateProblem(design, "$.journeys[0].source")).toEqual({ table: "journeys", id: "order" });
  expect(locateProblem(design, "$.nodes[9]")).toBeNull();
  expect(locateProblem(design, "$.requirements")).toBeNull();
});

test("findPathEdges returns the edges between a path's nodes, in the path's direction only", () => {
  expect(findPathEdges(design, ["users", "api"])).toEqual(["users-api"]);
  expect(findPathEdges(design, ["users", "api", "db"])).toEqual(["users-api", "api-db"]);
  expect(findPathEdges(design, ["db", "api"])).toEqual([]);
});

test.each([
  ["arrivalsPerSecond", 1200, "Arrivals", "1,200/s"],
  ["waitMsP99", 12, "Wait p99", "12 ms"],
  ["utilization", 0.78, "Utilization", "78%"],
  ["availability", 0.9995, "Availability", "99.95%"],
  ["headroom", 1.28, "Headroom", "1.28×"],
  ["journeysLost", 2, "Journeys lost", "2"],
  ["policy", "hash", "Policy", "hash"],
  ["capacityPerSecond", null, "Capacity", "–"],
  ["capacityLost", 0.125, "Capacity lost", "12.5%"],
  ["memoryNeededBytes", 120_000, "Memory needed", "120 kB"],
  ["monthlyCost", 1480, "Monthly cost", "$1,480"],
])("formats the evidence %s = %s as %s %s", (name, value, label, text) => {
  expect(formatEvidenceLabel(name)).toBe(label);
  expect(formatEvidenceValue(name, value).replaceAll(/[\u00a0\u202f]/g, " ")).toBe(text);
});

test("describeAccuracy mentions each latency model once", () => {
  const text = describeAccuracy(report);
  expect(text).toContain(journeyOf(report).exactness.model);
  expect(describeAccuracy({ ...report, journeys: [journeyOf(report), journeyOf(report)] })).toBe(text);
  expect(describeAccuracy({ ...report, journeys: [] })).toBe("");
});
