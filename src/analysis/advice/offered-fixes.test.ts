import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { offeredFixes, withOfferedFixes } from "./offered-fixes.ts";

/** Returns whether the edit is offered as a fix. The design sends 50 req/s through a service to a 20 ms database. */
function isOffered(edit: DesignEdit, targets: object = {}): boolean {
  const file = {
    ...{ format: "plimsoll", version: 1 },
    journeys: [{ id: "j", source: "client", ratePerSecond: 50, ...targets }],
    nodes: [
      { id: "client", kind: "client" },
      { id: "api", kind: "service" },
      { id: "db", kind: "relational-database", settings: { concurrency: 4, capacityPerSecond: 200 } },
    ],
    edges: [
      { id: "ask", source: "client", target: "api" },
      { id: "read", source: "api", target: "db" },
    ],
  };
  const read = readDesignFile(JSON.stringify(file), kindDirectory);
  const prepared = read.ok ? prepareAnalysis(read.value, catalog) : read;
  if (!read.ok || !prepared.ok) throw new Error(JSON.stringify(prepared));
  const fullReport = fullReportAt(prepared.value, catalog, 1);
  const report = {
    ...fullReport,
    risks: fullReport.risks.slice(0, 1).map(({ singlePointOfFailure: _outage, metric: _metric, ...risk }) => ({
      ...risk,
      rule: "test.resolved-by-any-edit",
      category: "configuration" as const,
      fix: { title: "Do it", edit },
    })),
  };
  const offered = offeredFixes({ design: read.value, catalog, whatIfEffects: [], analysis: prepared.value, report });
  return withOfferedFixes(report, offered).risks[0]?.fix != null;
}

const addLatency = (networkMs: number) => ({ edgeSettings: { read: { networkMs } } });

test("offers a timeout only if it fails almost no requests", () => {
  expect(isOffered({ edgeSettings: { read: { timeoutMs: 500 } } })).toBe(true);
  expect(isOffered({ edgeSettings: { read: { timeoutMs: 50 } } })).toBe(false);
});

test("doesn't offer a fix that violates a met SLO, even if another SLO is already missed", () => {
  const latencyTargets = [
    { percentile: 50, ms: 40 },
    { percentile: 99, ms: 10 },
  ];
  expect(isOffered(addLatency(5), { latencyTargets })).toBe(true);
  expect(isOffered(addLatency(30), { latencyTargets })).toBe(false);
});

test("doesn't offer a fix that adds noticeable latency, unless the SLO allows it", () => {
  expect(isOffered(addLatency(30))).toBe(true);
  expect(isOffered(addLatency(300))).toBe(false);
  expect(isOffered(addLatency(300), { latencyTargets: [{ percentile: 99, ms: 1000 }] })).toBe(true);
});

test("doesn't offer a fix that makes the design unsolvable", () => {
  expect(isOffered({ nodeSettings: { nowhere: { instances: 2 } } })).toBe(false);
});
