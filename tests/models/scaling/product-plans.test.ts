import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { fullReportAt } from "#src/core/analysis/full-report.ts";
import { loadsAt, prepareAnalysis } from "#src/core/compile/analyze.ts";
import { computeScalingPlan } from "#src/core/planning/scaling/plan-scaling.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { unwrap } from "./forum.ts";

const planOf = (sketch: string, load: number) => unwrap(computeScalingPlan(sketchFrom(sketch), catalog, { load }));
const changesOf = (sketch: string, load: number) =>
  planOf(sketch, load)
    .steps.flatMap(({ change }) => change.moves.map(({ title }) => title))
    .join("; ");

test("managed pub/sub gets a quota instead of nodes", () => {
  expect(changesOf("users writes 10k/s -> answers (pub/sub)", 10)).toMatch(/^Raise the capacity of Answers to [^;]*$/);
  for (const name of ["answers (pub-sub)", "redis (pub/sub)"])
    expect([...sketchFrom(name).nodes.values()][0]?.settings?.["billing"]).not.toBe("requests");
});

test("a serverless container's max instances limit it until the plan raises them", () => {
  // Little's law: 1,000 req/s × 0.5 s is 500 of 20 × 80 requests. At 10×, 5,000 / 80 / 70% is 90 instances.
  const sketch = "users reads 1k/s -> api (cloud run, 2-20 instances) 500 ms";
  expect(changesOf(sketch, 2)).toBe("");
  expect(changesOf(sketch, 10)).toMatch(/Scale API to 7,200 concurrent executions$/);
});

test("CockroachDB divides writes among more than three nodes, so the plan adds nodes", () => {
  const sketch = (count: number) => `users writes 1k/s -> cockroachdb x${count}`;
  const utilization = (count: number) =>
    loadsAt(unwrap(prepareAnalysis(sketchFrom(sketch(count)), catalog)), 1).parts.find(({ id }) => id === "cockroachdb")
      ?.demandUtilization ?? 0;
  expect(utilization(3) / utilization(9)).toBeCloseTo(3, 6);
  const changes = changesOf(sketch(3), 15);
  expect(changes).toMatch(/Run \d+ instances of CockroachDB/);
  expect(changes).not.toMatch(/Move|Split/);
});

test("a search index on one node grows to three instead of getting a standby", () => {
  expect(changesOf("users reads 400/s -> typesense x1", 2)).toBe("Run 3 instances of Typesense");
});

test("a recommended quota excludes the retries of rejected calls", () => {
  const design = sketchFrom("users writes 70/s -> api -> ses: 3 retries");
  const { risks } = fullReportAt(unwrap(prepareAnalysis(design, catalog)), catalog, 1);
  expect(risks.find(({ rule }) => rule === "external.rate-limited")?.prevention).toMatch(/quota to 100\sreq/);
});
