import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { explainMetric } from "#src/analysis/metrics/definitions/explain-metric.ts";
import { formatLeadWithCaveats } from "#src/analysis/metrics/text/answer-caveats.ts";
import { solveWithoutRisks } from "#src/api/solved-state.ts";
import { placementTable } from "#src/io/report/tables/placement-table.ts";
import { sketchFrom } from "../support/sketches.ts";

const solveText = (text: string) => solveWithoutRisks(sketchFrom(text), {}, { pathsOf: [], isBrief: true });

const sharedIndex = (readsPerSecond: number): string => `agents reads ${readsPerSecond}/s -> search x6 (elasticsearch)
  writers writes 160/s ~> jobs (queue) -> indexer x4 (worker) -> search`;

const behindApi = (apiCapacity: number, workerCapacity: number): string =>
  `users writes 1000/s -> api (service) x1 ${apiCapacity} rps each ~> sqs -> loader (worker) x1 ${workerCapacity} rps each`;

test("leads with slow requests if a consumer loses its turn and almost none fail", () => {
  const { design, report } = solveText(sharedIndex(2400));
  expect(formatLeadWithCaveats(design, report)).toMatch(
    /^[^.]*(\.\d+%)?[^.]* requests are slow\. .* grows by 160\smessages\/s, because Search/,
  );
});

test("explains a saturation load by the caller that blocks first", () => {
  const { design, report } = solveText(sharedIndex(1600));
  for (const id of ["search", "indexer"]) {
    const explanation = explainMetric({ design, report, catalog }, { of: "breaking-load", id, figure: "load" });
    expect(explanation?.substituted).toMatch(/^At [\d.]+×, Indexer saturates by waiting for Search$/);
    expect(explanation?.exactness.kind).toBe("approximation");
  }
});

test("counts only the messages that arrive in a backlog if an overload holds back messages", () => {
  const { design, report } = solveText(behindApi(500, 100));
  expect(formatLeadWithCaveats(design, report)).toMatch(/grows by 400\smessages\/s\.$/);
});

test.each([
  [500, /Demand is 1,000\sreq\/s, but only 500\sreq\/s get past an overload upstream/, "approximation"],
  [5000, /below capacity$/, "exact"],
])("explains a service's backlog growth by the traffic that reaches it (capacity %d)", (capacity, formula, kind) => {
  const { design, report } = solveText(
    `users reads 1000/s -> api (service) x1 ${capacity} rps each -> accounts (service) x1 100 rps each`,
  );
  const metric = { of: "work", id: "accounts", figure: "backlogGrowthPerSecond" } as const;
  const explanation = explainMetric({ design, report, catalog }, metric);
  expect(explanation?.formula).toMatch(formula);
  expect(explanation?.exactness.kind).toBe(kind);
});

test.each([
  [500, true],
  [5000, false],
])("labels a staleness only if an overload holds back messages (capacity %d)", (capacity, isLabeled) => {
  const { design, report } = solveText(`${behindApi(capacity, 5000)} -> s3`);
  const table = JSON.stringify(placementTable(design, report.data));
  expect(table.includes("through Loader while an overload upstream holds back messages")).toBe(isLabeled);
});

test("lists an overload that affects only another journey", () => {
  const { design, report } = solveText(`journey Buy: 5000/s p99 < 1s { users -> api (service) x1 1000 rps each }
    journey Find: 200/s p99 < 1s { agents -> portal (service) x1 100 rps each }`);
  expect(formatLeadWithCaveats(design, report)).toMatch(
    /Overloaded: API, 5,000\/s against a capacity of 1,000; Portal, 200\/s against a capacity of 100\./,
  );
});
