import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { loadCurve } from "#src/analysis/compile/analyze.ts";
import { curveOf } from "#src/analysis/metrics/correct-curve.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import type { AnalysisReport, JourneyReport, LoadCurvePoint } from "#src/core/results/analysis-report.ts";
import { runToEnd } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { analyzeFile, clientApiStore } from "#tests/support/editor/report.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { describeAccuracy } from "./latency-percentiles.tsx";
import { findKneeLoad } from "./load-curve-section.tsx";
import { describeChartScope, loadThresholds } from "./load-thresholds.ts";

const { design, report } = analyzeFile(clientApiStore(400, 100));

function journeyOf(from: AnalysisReport): JourneyReport {
  const [journey] = from.journeys;
  if (journey === undefined) throw new Error("The report has no journey");
  return journey;
}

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
  const thresholds = loadThresholds({ design, report, journey: journeyOf(report) }, 2);
  expect(thresholds.map(({ label, detail }) => `${label}: ${detail}`)).toEqual([
    "Knee: latency starts to climb",
    "Max throughput: latency SLO of order",
    "Saturation: Orders API",
  ]);
  expect(thresholds.at(-1)?.load).toBeCloseTo(4, 2);
});

test("a journey has only the thresholds of components that it waits for", () => {
  const sketch = sketchFrom(`users reads 100/s -> shop api x1 900/s each: timeout 500ms, 2 retries
staff writes 80/s -> blog api x1 800/s each -> queue -> worker -> twilio`);
  const solved = required(evaluateVariant({ design: sketch, catalog }), "variant").report();
  const details = solved.journeys.map((journey) =>
    loadThresholds({ design: sketch, report: solved, journey }, null).map(({ detail }) => detail),
  );
  expect(details).toEqual([["if Shop API stalls briefly", "Shop API"], ["Blog API"]]);
});

test("the chart names a component that saturates earlier, if the journey doesn't wait for it", () => {
  const notes = ["200/s", "2000/s"].map((capacity) => {
    const sketch = sketchFrom(`users writes 100/s -> api x1 800/s each -> queue -> worker x1 ${capacity} each`);
    const solved = required(evaluateVariant({ design: sketch, catalog }), "variant").report();
    return describeChartScope({ design: sketch, report: solved, journey: required(solved.journeys[0], "journey") });
  });
  expect(notes).toEqual([expect.stringMatching(/waits for\. Worker saturates earlier, at 200\sreq\/s\.$/), ""]);
});

describe("two journeys that share no component", () => {
  const sketch = sketchFrom("users reads 100/s -> shop api x1 200/s each; staff reads 100/s -> blog api x1 800/s each");
  const variant = required(evaluateVariant({ design: sketch, catalog }), "variant");
  const solved = variant.report();
  const curve = runToEnd(loadCurve(variant.analysis));

  test("each have a curve up to their own saturation point", () => {
    const limits = solved.journeys.map((journey) => {
      const limit = loadThresholds({ design: sketch, report: solved, journey }, null).at(-1)?.load ?? 0;
      const lastStable = curveOf(curve, journey.id).findLast(({ journeys }) => journeys[0]?.p99 !== null);
      expect(lastStable?.load).toBeCloseTo(0.995 * limit);
      return Math.round(limit);
    });
    expect(limits).toEqual([2, 8]);
  });
});
