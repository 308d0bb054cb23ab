import { expect, test, vi } from "vitest";
import { catalog } from "#library/catalog.ts";
import { refinedReport } from "#src/core/analysis/refined-report.ts";
import { isEstimate } from "#src/core/metrics/describe-refinement.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import { designOf, reportOf } from "../../../tests/models/design-reports.ts";
import { boundedQueueDesign } from "../../../tests/models/refinement/designs.ts";
import { createAnalysisLoop } from "./analysis-loop.ts";
import { createResponseDecoder } from "./report-patches.ts";

const request = {
  type: "analyse",
  revision: 1,
  design: designOf(boundedQueueDesign()),
  load: 1,
  withCurve: false,
} as const;

const labelOf = ({ exactness }: JourneyReport): string => (isEstimate(exactness) ? "estimate" : exactness.kind);

function startLoop() {
  const reports: AnalysisReport[] = [];
  const decode = createResponseDecoder();
  const { receive } = createAnalysisLoop({
    catalog,
    post(encoded) {
      const response = decode(structuredClone(encoded));
      if (response.type === "report") reports.push(response.report);
    },
    yieldToEventLoop: () => new Promise((resolve) => setImmediate(resolve)),
    nowMs: () => 0,
  });
  const labels = () => reports.map(({ load, journeys }) => `${load} ${journeys.map(labelOf)}`);
  const untilRefined = () => vi.waitUntil(() => labels().at(-1)?.endsWith("simulated"), { timeout: 150_000 });
  return { receive, reports, labels, untilRefined };
}

test("refines only the load that the slider settles on, and remembers the result", async () => {
  const { receive, reports, labels, untilRefined } = startLoop();
  await receive({ ...request, load: 0.9 });
  await receive({ type: "change-load", revision: 1, load: 1 });
  await untilRefined();
  const refined = reports.at(-1);
  for (const [index, load] of [0.01, 1].entries()) {
    await receive({ type: "change-load", revision: 1, load, pathsOf: ["j"] });
    await vi.waitUntil(() => reports.length > 4 + index, { timeout: 150_000, interval: 5 });
  }
  expect(labels()).toEqual([
    "0.9 approximation",
    "1 approximation",
    "1 estimate",
    "1 simulated",
    "0.01 approximation",
    "1 simulated",
  ]);

  const { analysis, report } = reportOf(boundedQueueDesign());
  const { journeys, nodes, verdict, loadLimit } = refinedReport({ analysis, catalog, report });
  expect(refined).toMatchObject({ nodes, verdict, loadLimit });
  expect(reports.at(-1)?.journeys).toMatchObject(journeys);
});

test("with refinesFirst, sends only the final report", async () => {
  const { receive, labels, untilRefined } = startLoop();
  await receive({ ...request, refinesFirst: true });
  await untilRefined();
  await receive({ ...request, revision: 2, load: 0.01, refinesFirst: true });
  await vi.waitUntil(() => labels().length > 1, { timeout: 150_000 });
  expect(labels()).toEqual(["1 simulated", "0.01 approximation"]);
});
