import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/core/compile/analyze.ts";
import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport, JourneyReport, LoadCurvePoint } from "#src/core/results/analysis-report.ts";
import { analyzeFile, clientApiStore } from "#tests/support/editor/report.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { describeAccuracy } from "./latency-percentiles.tsx";
import { findKneeLoad } from "./load-curve-section.tsx";
import { loadThresholds } from "./load-thresholds.ts";
import { waterfallHops } from "./waterfall-hops.ts";

const { design, report } = analyzeFile(clientApiStore(400, 100));

function journeyOf(from: AnalysisReport): JourneyReport {
  const [journey] = from.journeys;
  if (journey === undefined) throw new Error("The report has no journey");
  return journey;
}

describe("waterfallHops", () => {
  function hopsOf(subject: Design) {
    const analysis = prepareAnalysis(subject, catalog);
    if (!analysis.ok) throw new Error("The design doesn't compile");
    return waterfallHops(journeyOf(reportAt(analysis.value, 1, { withFlows: true, pathsOf: [] })));
  }

  test("follows the calls, omits a zero-latency source, and sums to the mean latency", () => {
    const hops = hopsOf(design);
    expect(hops.map(({ id, depth }) => [id, depth])).toEqual([
      ["api", 0],
      ["db", 1],
    ]);
    const [api, db] = hops;
    expect(db?.startMs).toBeCloseTo((api?.networkMs ?? 0) + (api?.waitingMs ?? 0) + (api?.serviceMs ?? 0), 9);
    const total = hops.reduce((sum, hop) => sum + hop.networkMs + hop.waitingMs + hop.serviceMs, 0);
    expect(total / (journeyOf(report).latencyMs.mean ?? 0)).toBeCloseTo(1, 6);
  });

  test("starts the services behind a gateway together, and a cache miss after the cache", () => {
    const sketch = sketchFrom("users 100 reads/s -> api gateway -> menu, orders\nmenu -> redis, postgres");
    const hops = hopsOf(sketch);
    const [menu, cache, database, orders] = hops.slice(-4);
    expect(hops.filter(({ alternativeTo }) => alternativeTo !== null)).toEqual([orders]);
    expect(orders?.startMs).toBe(menu?.startMs);
    expect(database?.startMs).toBeGreaterThan(cache?.startMs ?? Number.NaN);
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
    const starts = new Map(hopsOf(fanOut.design).map((hop) => [hop.id, hop.startMs]));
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

test("describeAccuracy mentions each latency model once", () => {
  const text = describeAccuracy(design, report);
  expect(text).toContain(journeyOf(report).exactness.model);
  expect(describeAccuracy(design, { ...report, journeys: [journeyOf(report), journeyOf(report)] })).toBe(text);
  expect(describeAccuracy(design, { ...report, journeys: [] })).toBe("");
});

test("loadThresholds lists the knee, the latency SLO's limit, and saturation in order of load", () => {
  const thresholds = loadThresholds(design, report, 2);
  expect(thresholds.map(({ label, detail }) => `${label}: ${detail}`)).toEqual([
    "Knee: latency starts to outgrow throughput",
    "Max throughput: latency SLO of order",
    "Saturation: Orders API",
  ]);
  expect(thresholds.at(-1)?.load).toBeCloseTo(4, 2);
});
