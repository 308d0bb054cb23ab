import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { formatInstancesNeeded } from "#src/analysis/metrics/definitions/node-metrics.ts";
import { formatMaxThroughput } from "#src/analysis/metrics/headline-metrics.ts";
import { formatLead } from "#src/analysis/metrics/text/lead-sentence.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { findById } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";

function analyze(text: string) {
  const design = sketchFrom(text);
  const report = fullReportAt(solve(design).analysis, catalog, 1);
  return { report, lead: formatLead(design, report) };
}

test("adds the count of the fix to the instances for 70% only if it's higher", () => {
  const countsAt = (rate: number) => {
    const { report } = analyze(`users reads ${rate}/s -> api x2 (1000 rps each)`);
    const fix = report.risks.find(({ fix }) => fix?.title.includes("instances of API"))?.fix?.title;
    return [formatInstancesNeeded(required(findById(report.nodes, "api"), "API")), fix?.match(/\d+/)?.[0]];
  };
  expect(countsAt(1300)).toEqual(["2 (3 recommended)", "3"]);
  expect(countsAt(2700)).toEqual(["4", "4"]);
});

test("names a saturation above 100× the load, at the rate that a higher load finds", () => {
  const limit = formatMaxThroughput(analyze("users reads 5000/s -> api -> postgres").report);
  const { lead } = analyze("users reads 200/s -> api -> postgres");
  expect(lead).toContain("PostgreSQL is the first limit, at 160× this load.");
  expect(limit).toMatch(/^32,000\s/);
});

test("names the limit of today's instances if a guessed machine would still grow", () => {
  expect(analyze("users reads 0.5/s -> lb -> api -> postgres").lead).toMatch(
    /API is the first limit, .*, unless it scales\./,
  );
});
