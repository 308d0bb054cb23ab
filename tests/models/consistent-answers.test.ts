import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { leadFixes } from "#src/analysis/advice/lead-fixes.ts";
import { answerQuestion } from "#src/analysis/advice/what-if/answer-question.ts";
import { overBudget } from "#src/analysis/metrics/cost-text.ts";
import { headlineTiles } from "#src/analysis/metrics/headline-tiles.ts";
import { formatLimitLoad, limitRows } from "#src/analysis/metrics/limit-rows.ts";
import { formatSlo } from "#src/analysis/metrics/text/format-verdict.ts";
import { describeConsequence, likelyOutages, outageLevelOf } from "#src/analysis/what-if/format-what-if.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { fixesTitle } from "#src/cli/analysis-summary.ts";
import { runToEnd } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { sortByImpact } from "#src/io/report/tables/outage-table.ts";
import { sketchFrom } from "../support/sketches.ts";
import { solve } from "../support/solved-state.ts";

const solveText = (text: string) => solve(sketchFrom(text));

function outagesOf(text: string) {
  const { design, analysis } = solveText(text);
  const result = whatIf(analysis, catalog, { load: 1 });
  const outages = likelyOutages(result);
  const describeAt = (index: number): string =>
    describeConsequence(design, required(outages[index], "outage")).join(" ");
  return { ...result, outages, describeAt };
}

describe("a cost that excludes something", () => {
  it("is the same in the tile and against the budget", () => {
    const sketch = sketchFrom(
      "users writes 1/s -> api x1\napi -> mailer: 100%\nmailer (external) $0.0113 per call\napi -> partner (external)",
    );
    const { design, report } = solve({ ...sketch, requirements: { ...sketch.requirements, monthlyBudget: 20_000 } });
    expect(report.cost.monthlyTotal).toBeGreaterThan(29_500);
    expect(headlineTiles(design, report, null).cost).toMatchObject({
      value: "$30,000",
      exclusion: "Plus transfer and Partner",
    });
    expect(report.verdict.slos.map((slo) => formatSlo(design, slo)).join()).toContain("$30,000");
    expect(overBudget(report)).toBe(10_000);
  });
});

describe("an outage", () => {
  it("is a single point of failure if it stalls a consumer's batches", () => {
    const { singlePoints, outages } = outagesOf(
      "sensors writes 900/s -> kafka -> loader (worker) x3\nloader -> mysql: batch 100",
    );
    expect(singlePoints).toContain("mysql");
    expect(outages.find(({ loss }) => loss.target === "mysql")?.fullestNext?.node).not.toBe("loader");
  });

  const zoned = `design (3 zones)
    users writes 1200/s p99 < 1s -> api x2 1000 rps each ~> sqs
    sqs -> worker x2 800 rps each
    admins reads 10/s -> alb -> gateway x2 -> reports service x3
    guests reads 10/s -> search service x3`;

  it("doesn't blame a consumer for the requests that fail at a service", () => {
    const { outages, describeAt } = outagesOf(zoned);
    const zone = outages.findIndex(({ loss, saturated }) => loss.scope === "zone" && saturated.length > 1);
    // The API is at 120%. The worker, at 150%, would fail a third.
    expect(describeAt(zone)).toContain("17% of writes from Users fail and 83% are slow.");
  });

  it("ranks above the tolerated ones if it causes brief errors", () => {
    const levels = sortByImpact(outagesOf(zoned).outages).map(outageLevelOf);
    expect(levels).toContain("brief");
    expect(levels.lastIndexOf("brief")).toBeLessThan(levels.indexOf("fine"));
  });

  it("fixes a consumer whose overload another consumer hides", () => {
    const state = solveText(`design (3 zones)
      staff writes 5/s -> forms api x3 ~> forms queue (sqs)
      forms queue -> parser (worker) x2 4 rps each ~> filing queue (sqs)
      filing queue -> filer (worker) x2 4.8 rps each
      sensors writes 1200/s -> ingest (service) x2 1000 rps each ~> events (kafka)
      events -> loader (worker) x6 1000 rps each -> mysql: 10%
      cameras writes 20/s -> ocr (service) x4 10 rps each`);
    const effects = [{ type: "down", target: "zone:1", forMs: 3_600_000 }] as const;
    const answer = runToEnd(answerQuestion(state, { type: "failure", effects }));
    expect(answer.ok && answer.value.fixes[0]?.edit.nodeSettings).toHaveProperty("filer");
    expect(answer.ok && answer.value.notes[0]).toMatch(/^Busiest affected component.*OCR reaches 67% utilization\.$/);
  });
});

it("bounds an unknown saturation point by the current load", () => {
  const { design, report } = solveText("users writes 1500/s -> rate limiter (rateLimitPerSecond=1000) -> api x3");
  const row = required(
    limitRows(design, report).find(({ id }) => id === "api"),
    "row",
  );
  expect(formatLimitLoad(report, row.today)).toMatch(/^over 1,500\sreq\/s$/);
  expect(formatLimitLoad(report, { load: 1, bound: "under now" })).toMatch(/^under 1,500\sreq\/s$/);
});

it("offers no choice and no max throughput if latency and availability fail at any load", () => {
  const state = solveText("users writes 10/s p99 < 5ms 99.99% availability -> api x3 -> s3");
  expect(headlineTiles(state.design, state.report, null).throughput.description).toMatch(/^No load meets/);
  expect(fixesTitle(leadFixes(state))).toBe("Fixes");
});
