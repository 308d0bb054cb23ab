import { expect, test } from "vitest";
import { formatMaxThroughput } from "#src/analysis/metrics/headline-metrics.ts";
import { journeyLimitOf, limitRows } from "#src/analysis/metrics/limit-rows.ts";
import { solveWithoutRisks } from "#src/api/solved-state.ts";
import { limitTable } from "#src/io/report/tables/limit-table.ts";
import { writeText } from "#src/io/report/write-text.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const solve = (text: string, load = 1) => solveWithoutRisks(sketchFrom(text), { load }, { pathsOf: [], isBrief: true });

function cellsOf(...args: Parameters<typeof limitTable>): readonly (readonly string[])[] {
  return writeText(limitTable(...args)).map((line) => line.split(/ {2,}/).map((cell) => cell.replace(/\s/g, " ")));
}

test("has one column of rates if every count is fixed", () => {
  expect(cellsOf(solve("users 100/s -> web x1 800/s each -> api x1 200/s each"), 3)).toEqual([
    ["Limit", "Total traffic"],
    ["API (First limit)", "200 req/s"],
    ["Web", "800 req/s"],
  ]);
});

const autoSized = "users 100/s -> web 200/s each -> api x1 3000/s each -> orders x1 5000/s each";

test("keeps today's lowest limit in a short table, after the first limit with scaling", () => {
  expect(cellsOf(solve(autoSized), 1)).toEqual([
    ["Limit", "With today's instances", "With scaling"],
    ["API (First limit with scaling)", "3,000 req/s", "Same"],
    ["Web", "400 req/s", "Scales"],
  ]);
});

test("starts with today's limit if today's instances are overloaded", () => {
  expect(cellsOf(solve(autoSized, 5), 1)[1]).toEqual(["Web (First limit)", "400 req/s", "Scales"]);
});

test.each([
  "users 100/s p99 < 400ms -> api x1 400/s each",
  "users 100/s p99 < 500ms -> web -> api x1 400/s each",
  "users 1000/s 10% writes -> api -> postgres",
  "users 100/s -> api",
])("has one first limit, at max throughput, in %s", (text) => {
  const state = solve(text);
  const marked = cellsOf(state, 9).filter(([name]) => name?.includes("First limit"));
  expect(marked).toEqual([expect.arrayContaining([formatMaxThroughput(state.report).replace(/\s/g, " ")])]);
});

test("lists the limit of a charted journey, which ignores what's behind a queue", () => {
  const state = solve("users writes 100/s -> api x1 800/s each -> queue -> worker x1 200/s each");
  const { design, report } = state;
  expect(report.journeys.map((journey) => journeyLimitOf(limitRows(design, report), journey)?.name)).toEqual(["API"]);
  expect(cellsOf(state, 1, report.journeys).map(([name]) => name)).toEqual(["Limit", "Worker (First limit)", "API"]);
});
