import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { bySeverity } from "#src/core/results/finding.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import { listedRisks } from "./listed-risks.ts";
import { otherRisks } from "./other-risks.ts";

test.each([
  ["users 90k/s -> api -> postgres", "structure.saturated"],
  ["users reads 100/s p99 < 1ms -> api -> postgres", "target.latency-missed"],
  ["users reads 100/s 99.9999% availability -> api -> postgres", "target.availability-missed"],
])("leaves out the problem that the lead sentence names for %s", (text, rule) => {
  const design = sketchFrom(text);
  const report = fullReportAt(solve(design).analysis, catalog, 1);
  const others = otherRisks(design, report, report.risks);
  expect(report.risks.map((risk) => risk.rule)).toContain(rule);
  expect(others.map((risk) => risk.rule)).not.toContain(rule);
  expect(others.some((risk) => risk.singlePointOfFailure)).toBe(true);
  expect(others).toEqual(others.toSorted(bySeverity));
});

test("keeps every risk of a healthy design", () => {
  const design = sketchFrom("users 100/s -> api -> postgres");
  const report = fullReportAt(solve(design).analysis, catalog, 1);
  expect(listedRisks(report.risks)).not.toEqual([]);
  expect(otherRisks(design, report, report.risks)).toEqual(listedRisks(report.risks));
});
