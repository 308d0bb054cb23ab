import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/core/compile/analyze.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { costsByResource } from "./cost-text.ts";
import { doubledCostTile } from "./metric-tile.ts";

test("costs by resource add up to the total, including the costs that the user entered", () => {
  const file = {
    format: "plimsoll",
    version: 1,
    journeys: [{ id: "j", source: "client", ratePerSecond: 100 }],
    nodes: [
      { id: "client", kind: "client" },
      { id: "web", kind: "service" },
      { id: "api", kind: "service" },
      { id: "db", kind: "relational-database", monthlyCost: 9000 },
    ],
    edges: ["client-web", "web-api", "api-db"].map((id) => ({ source: id.split("-")[0], target: id.split("-")[1] })),
  };
  const read = readDesignFile(JSON.stringify(file), kindDirectory);
  const analysis = read.ok ? prepareAnalysis(read.value, catalog) : read;
  if (!analysis.ok) throw new Error(JSON.stringify(analysis));
  const report = reportAt(analysis.value, 1);
  const costs = costsByResource(report);
  expect(costs[0]).toMatchObject({ resource: null, monthlyCost: 9000 });
  expect(costs.find(({ resource }) => resource === "machine-cpu")?.lines.map(({ id }) => id)).toEqual(["web", "api"]);
  expect(costs.reduce((sum, { monthlyCost }) => sum + monthlyCost, 0)).toBeCloseTo(report.cost.monthlyTotal ?? 0, 6);
});

test("the cost of doubling the load is the difference between the unrounded totals", () => {
  const cost = { digits: 2, monthlyTotal: 2939, doubledMonthlyTotal: 3079 };
  expect(doubledCostTile({ cost, verdict: { overloaded: false } } as AnalysisReport).detail).toBe(
    "$140 more per month",
  );
});

test.each([
  [10, "At 2× traffic", false],
  [500, "Resized for 2× traffic", true],
])("the cost at twice %i req/s says whether it includes fixing an overload", (rate, label, isOverloaded) => {
  const analysis = prepareAnalysis(sketchFrom(`users ${rate}/s -> api x1 (capacity 100/s)`), catalog);
  const tile = doubledCostTile(reportAt(analysis.ok ? analysis.value : expect.unreachable(), 1));
  expect([tile.label, tile.detail.includes("today's overload")]).toEqual([label, isOverloaded]);
});

test("the cost at twice the load separates the instances that an overload already needs", () => {
  const costOf = (instances: number) => {
    const analysis = prepareAnalysis(sketchFrom(`users 700/s -> api x${instances} (capacity 100/s)`), catalog);
    return reportAt(analysis.ok ? analysis.value : expect.unreachable(), 1);
  };
  const [overloaded, sized] = [costOf(1), costOf(10)];
  expect(overloaded.cost.catchUpMonthlyCost).toBeCloseTo(
    Number(sized.cost.monthlyTotal) - Number(overloaded.cost.monthlyTotal),
  );
  expect(doubledCostTile(overloaded).detail).toContain("today's overload needs $");
  expect(doubledCostTile(sized).detail).not.toContain("overload");
});
