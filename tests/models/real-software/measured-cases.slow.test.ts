import { beforeAll, expect, test } from "vitest";
import { checkGeneratedSections } from "#tests/docs/pages.ts";
import blindPredictions from "./blind-predictions.json";
import { compareCase, compareMetrics, measuredCases } from "./compare-case.ts";
import { formatCpuTimeTable } from "./cpu-time-table.ts";
import { type CaseResult, formatComparisonTable } from "./format-comparison-table.ts";

/** docs/reference/measurements.md explains each of these. */
const knownMisses: Readonly<Record<string, readonly string[]>> = {
  "haproxy-retry": ["journeys[j].errorRate", "nodes[api].waitMs.mean"],
  "nginx-retry": ["journeys[j].errorRate", "nodes[api].waitMs.mean"],
  "pgbouncer-session": ["mean", "p50", "p95", "p99"].map((name) => `journeys[j].latencyMs.${name}`),
  "redis-list-bursty": ["nodes[worker].waitMs.mean", "nodes[worker].waitMs.p99"],
};

const results: CaseResult[] = [];

beforeAll(async () => {
  for (const measuredCase of measuredCases) results.push({ measuredCase, metrics: await compareCase(measuredCase) });
}, 600_000);

test.each(measuredCases.map(({ id }, index) => [id, index] as const))(
  "%s matches its measurement, except for known misses",
  (id, index) => {
    const misses = results[index]?.metrics.filter(({ isMatch }) => !isMatch);
    expect(
      misses?.map(({ path }) => path),
      JSON.stringify(misses),
    ).toEqual(knownMisses[id] ?? []);
  },
);

test("the docs show the current predictions", () => {
  const blindResults = Object.entries<Record<string, number>>(blindPredictions).flatMap(([id, predictions]) =>
    measuredCases
      .filter((measuredCase) => measuredCase.id === id)
      .map((measuredCase) => ({
        measuredCase,
        metrics: compareMetrics(measuredCase, (path) => predictions[path] ?? null),
      })),
  );
  const otherResults = results.filter(({ measuredCase }) => !(measuredCase.id in blindPredictions));
  checkGeneratedSections("docs/reference/measurements.md", (name) =>
    name === "cpu-times" ? formatCpuTimeTable() : formatComparisonTable(blindResults, otherResults),
  );
});
