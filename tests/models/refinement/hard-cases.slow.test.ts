import { writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { refinedReport } from "#src/analysis/report/refined-report.ts";
import { once } from "#src/core/util/once.ts";
import { isFullSize, sampleOf } from "../../support/sample-size.ts";
import { roundErrors } from "../accuracy/measure-accuracy.ts";
import { type AccuracyRow, formatErrorPercent } from "../accuracy/published/model-accuracy-row.ts";
import { hardCaseAccuracy } from "../accuracy/published/model-accuracy-table.ts";
import { summarizeErrors } from "../accuracy/summarize-errors.ts";
import { reportOf } from "../design-reports.ts";
import { findReportViolations } from "../report-invariants.ts";
import { compareWithExpected, hardCases, type MetricError, tolerancePercent } from "./hard-cases.ts";

const cases = hardCases.map((hardCase) => ({
  ...hardCase,
  results: once(() => {
    const { analysis, report } = reportOf(hardCase.design);
    const refined = refinedReport({ analysis, catalog, report });
    return { refined, before: compareWithExpected(hardCase, report), after: compareWithExpected(hardCase, refined) };
  }),
}));

test.each(sampleOf(cases, 5))("every reported metric is within 5% of the reference: $name", ({ results }) => {
  const { refined, after } = results();
  expect(after.filter(({ isClose }) => !isClose)).toEqual([]);
  expect(findReportViolations(refined)).toEqual([]);
});

const groups = {
  a: ["Blocking thread pools", "A pool limits the queues behind it"],
  c: ["Queues after constant or highly variable service", "Arrivals aren't Poisson"],
  d: ["Bounded queues", "A full queue cuts off peaks"],
  e: ["Timeouts with retries", "Retries arrive while the queue is long"],
  f: ["Quorums", "Replicas are slow at the same time"],
  g: ["Repeated calls to one component", "The delays of one request are correlated"],
  p: ["Daily peaks and long bursts", "The peak differs from the mean"],
  r: ["Retry storm threshold", "Retries outlast an outage"],
} as const;

function describeMisses(errors: readonly MetricError[]): string {
  const misses = errors.filter(({ isClose }) => !isClose);
  if (misses.length === 0) return "none";
  const { worstErrorPercent, worstCase } = summarizeErrors(misses);
  return `${misses.length}, by up to ${formatErrorPercent(worstErrorPercent)} (${worstCase})`;
}

function measureRows(ids: readonly string[] = Object.keys(groups)): readonly AccuracyRow[] {
  const measured = Object.entries(groups).filter(([id]) => ids.includes(id));
  const rows = measured.map(([id, [model, cause]]): AccuracyRow => {
    const results = cases.filter(({ group }) => group === id).map((each) => each.results());
    const [before, after] = [results.flatMap((each) => each.before), results.flatMap((each) => each.after)];
    const simulated = results.filter(({ refined }) =>
      refined.journeys.some(({ exactness }) => exactness.kind === "simulated"),
    );
    return {
      model: `${model} (${simulated.length} of ${results.length} designs refined)`,
      exactness: "approximation",
      figure: "latency, queueing delay, utilization, and limits",
      against: "independent simulator (±2.5%) or theory",
      ...summarizeErrors(after),
      tolerancePercent,
      breaksWhere: `${cause}. Metrics outside the tolerance: ${describeMisses(after)}. Without refinement: ${describeMisses(before)}.`,
    };
  });
  return roundErrors([{ subject: "", rows }])[0]?.rows ?? [];
}

if (isFullSize) {
  test("the model accuracy page matches the hard cases (to update it, run `npm run fidelity`)", () => {
    const rows = measureRows();
    if (process.env["PLIMSOLL_FIDELITY"] !== "write") expect(hardCaseAccuracy.rows).toEqual(rows);
    else
      writeFileSync(new URL("../accuracy/published/hard-cases.json", import.meta.url), JSON.stringify(rows, null, 2));
  });
} else {
  test("the model accuracy page matches the hard cases that need no simulation", () => {
    const rows = measureRows(["p", "r"]);
    expect(rows).toHaveLength(2);
    expect(hardCaseAccuracy.rows).toEqual(expect.arrayContaining([...rows]));
  });
}
