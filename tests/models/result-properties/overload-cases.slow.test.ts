import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { leadFixes } from "#src/analysis/advice/lead-fixes.ts";
import { formatLead } from "#src/analysis/metrics/text/lead-sentence.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { otherRisks } from "#src/analysis/risks/other-risks.ts";
import { analysisJson } from "#src/api/json/analysis-json.ts";
import type { Design } from "#src/core/design/document.ts";
import { findById } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { reviewedDesigns } from "../../support/realistic/realistic-designs.ts";
import { sketchFrom } from "../../support/sketches.ts";
import { solve as solveState } from "../../support/solved-state.ts";
import { stressedSketch } from "./stressed-sketch.ts";
import { subjectOf, variantOf } from "./subject.ts";

function solve(design: Design) {
  const { analysis } = variantOf(design, 1);
  return { analysis, report: fullReportAt(analysis, catalog, 1) };
}

test("a connection's bytes in JSON are those that get past an overload, and views have the demand", () => {
  const state = solveState(sketchFrom("users reads 4000/s -> api x1\napi -> orders (postgres): 1 KB responses"));
  const sent = findById(analysisJson(state, state.report, state.design).edges, "api-to-orders");
  const demand = findById(state.report.edges, "api-to-orders");
  expect(Number(sent?.bytesPerSecond) / Number(demand?.bytesPerSecond)).toBeCloseTo(0.5);
});

test("the evidence of a quota has the demand, even behind an overload", () => {
  const { risks } = solve(sketchFrom("users writes 4000/s -> api x1\napi -> stripe: 10%")).report;
  expect(risks.find(({ rule }) => rule === "external.rate-limited")?.evidence).toMatchObject({
    callsPerSecond: expect.closeTo(400, 0),
    refusedPerSecond: expect.closeTo(300, 0),
    shareRefused: expect.closeTo(0.75),
  });
});

test.each([
  ["2ms", 1],
  ["2s", 0],
])("an overloaded journey with an SLO of %s has %i risks about it", (slo, count) => {
  const { risks } = solve(sketchFrom(`users 5000/s p99 < ${slo} -> api x2`)).report;
  expect(risks.filter(({ rule }) => rule === "target.latency-missed")).toHaveLength(count);
});

test("an overload that fails only part of a journey stands for its SLO", () => {
  const text = "users 5000/s p99 < 2s -> api x9\napi -> backend x1: 50%, timeout 1s";
  const { risks, verdict } = solve(sketchFrom(text)).report;
  expect(verdict.slos).toMatchObject([{ met: false, errorRate: expect.closeTo(0.5) }]);
  expect(risks.filter(({ rule }) => rule === "target.latency-missed")).toEqual([]);
});

const hotShard = "users writes 40000/s -> api -> mysql (4 shards, hot shard share: 50%, 1500/s each)";

test("a fix that adds shards and changes their key names both", () => {
  const titles = leadFixes(solveState(sketchFrom(hotShard))).map(({ title }) => title);
  expect(titles).toContainEqual(expect.stringMatching(/another shard key.* into \d+ shards/));
});

test("the hot shard of an overloaded database isn't among the risks that remain", () => {
  const design = sketchFrom(hotShard);
  const { report } = solve(design);
  const rulesOf = (risks: typeof report.risks) => risks.map(({ rule }) => rule);
  expect(rulesOf(report.risks)).toContain("structure.hot-shard");
  expect(rulesOf(otherRisks(design, report, report.risks))).not.toContain("structure.hot-shard");
});

test("explains an overload only if it's within the quota", () => {
  const { design, points } = subjectOf(sketchFrom(stressedSketch(4).replace(/\nstaff.*/, "")));
  const details = points.slice(1, 3).map(({ report }) => formatLead(design, report()));
  expect(details[0]).toMatch(/99\.5\/s, and bursts and retries exceed its limit of 100\./);
  expect(details[1]).toMatch(/^The backlog grows .* 199\/s, and its quota is 100\./);
});

test("solves a quota whose first rejection ends a long sequence of calls", () => {
  const design = required(findById(reviewedDesigns, "ci-platform"), "design").open();
  const report = variantOf(design, 8).report();
  expect(report.isUnsolved).toBeUndefined();
  expect(findById(report.nodes, "log-stream")?.completedPerSecond).toBeCloseTo(8000, 0);
});

test.each([14, 15])("a blocking consumer gets the capacity that other callers leave at %d× load", (load) => {
  const design = required(findById(reviewedDesigns, "rag-assistant"), "design").open();
  const report = fullReportAt(variantOf(design, 1).analysis, catalog, load);
  // The index handles 500 req/s. Chat sends 20 req/s at peak, and each of the chunker's jobs makes 10 calls.
  expect(findById(report.nodes, "chunker")?.completedPerSecond).toBeCloseTo((500 - 20 * load) / 10, 1);
  // Two simulations of 120 s at 15× give chat a mean latency of 3.39 s.
  const chat = required(findById(report.journeys, "employees-reads"), "journey");
  expect(chat.outcome?.okPerSecond).toBeCloseTo(chat.offeredPerSecond, 3);
  expect((chat.latencyMs?.mean ?? 0) / 3390).toBeCloseTo(1, 1);
});
