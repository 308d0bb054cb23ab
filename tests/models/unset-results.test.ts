import { expect, test } from "vitest";
import { solveWithoutRisks } from "#src/api/solved-state.ts";
import { sloSection } from "#src/io/report/sections/slos.ts";
import { placementTable } from "#src/io/report/tables/placement-table.ts";
import { writeText } from "#src/io/report/write-text.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const solve = (text: string) => solveWithoutRisks(sketchFrom(text), {}, { pathsOf: [], isBrief: true });

test.each([
  ["users 100/s -> api", false],
  ["users 100/s p99 < 500ms -> api", true],
])("the journey table of %s has SLO columns only if there's an SLO", (text, hasSlos) => {
  const table = writeText(sloSection(solve(text), false)).join("\n");
  expect(table).toContain("Traffic");
  expect(table.includes("SLO")).toBe(hasSlos);
});

test.each([
  ["cache", /–$/],
  ["cache (strategy: cache-aside)", /About \d/],
])("shows the staleness of %s only if the user configured it", (cache, staleness) => {
  const { design, report } = solve(`users reads 900/s writes 100/s -> api -> ${cache}, db (postgres, 2 replicas)`);
  const lines = writeText(placementTable(design, report.data));
  expect(lines.find((line) => line.startsWith("Cache"))).toMatch(staleness);
});
