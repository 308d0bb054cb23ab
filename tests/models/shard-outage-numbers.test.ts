import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { predictedImpactChain } from "#src/analysis/risks/impact-chain.ts";
import { findById } from "#src/core/util/collections.ts";
import { sketchFrom } from "../support/sketches.ts";
import { solve } from "../support/solved-state.ts";

function ordersReadBy(field: string) {
  const design = sketchFrom(`users -> api x20 -> redis 90% hit rate
    api -> orders postgres (4 shards, 1000 rps each): on miss
    orders postgres holds Order by user_id
    journey Find order: reads Order by ${field} 5000/s`);
  return { design, report: fullReportAt(solve(design).analysis, catalog, 1) };
}

test.each([
  ["email", "20,000 queries/s", "queries/s"],
  ["user_id", "5,000 req/s", "req/s"],
])("gives the load of reads by %s as %s in the impact chain and the inspector", (field, rate, unit) => {
  const { design, report } = ordersReadBy(field);
  const risk = report.risks.find(({ title }) => title.startsWith("Redis outage")) ?? expect.unreachable();
  const steps = predictedImpactChain(design, report, risk).map(({ text }) => text.replaceAll(/\s/g, " "));
  expect(steps).toContain(`Orders Postgres gets ${rate}`);
  expect(findById(report.nodes, "orders-postgres")?.resources?.[0]).toMatchObject({ resource: "capacity", unit });
});

test.each([
  ["email", 500],
  ["user_id", 125],
])("counts the reads by %s that need a failed shard", (field, perSecond) => {
  const risk = ordersReadBy(field).report.risks.find(({ rule }) => rule === "database.primary-down");
  expect(risk?.evidence["readsPerSecond"]).toBeCloseTo(perSecond, 1);
});
