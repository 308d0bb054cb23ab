import { expect, test } from "vitest";
import { contextOf, markdownOf } from "#tests/support/io/report.ts";
import { hostileDesign } from "#tests/support/io/sample-designs.ts";
import { buildComparison, isRegression } from "./build-comparison.ts";

/**
 * A single server with random arrivals and service times (M/M/1), 10 req/s of load, and an SLO of 100 ms. Its p99
 * latency is ln(100) / (capacity − 10) seconds.
 */
function withCapacity(capacityPerSecond: number) {
  const design = hostileDesign("Shop");
  const settings = { concurrency: 1, capacityPerSecond, latencyMs: 1000 / capacityPerSecond };
  return contextOf({
    ...design,
    nodes: new Map(design.nodes).set("api", { id: "api", kind: "service", settings }),
    edges: new Map([["e", { id: "e", source: "user", target: "api", settings: { networkMs: 0 } }]]),
    journeys: new Map([
      ["j", { id: "j", source: "user", ratePerSecond: 10, latencyTargets: [{ percentile: 99, ms: 100 }] }],
    ]),
  });
}

function withoutSlo(capacityPerSecond: number) {
  const journeys = new Map([["j", { id: "j", source: "user", ratePerSecond: 1000 }]]);
  const context = contextOf({ ...withCapacity(capacityPerSecond).design, journeys });
  return { ...context, report: { ...context.report, limitDigits: 2 } };
}

test("the headline gives the direction of a change to an overloaded design", () => {
  const [low, lower] = [withoutSlo(600), withoutSlo(300)];
  expect(markdownOf(buildComparison(low, lower, "").blocks)).toMatch(/Worse: .* to 300\sreq\/s \(50% less\)/);
  expect(markdownOf(buildComparison(lower, low, "").blocks)).toMatch(/rises to 600\sreq\/s.*still below peak/);
  expect(isRegression(low, lower)).toBe(false);
});

test("the verdicts and the table round max throughput alike", () => {
  const markdown = markdownOf(buildComparison(withoutSlo(3125), withoutSlo(3165), "").blocks);
  expect(markdown).toMatch(/Before:.*about 3,120\..*After:.*about 3,160\..*3,120\/s.*3,160\/s/s);
});

test("a comparison reports only what changed, and detects a regression", () => {
  const [fast, slow] = [withCapacity(110), withCapacity(12)];
  const markdown = markdownOf(buildComparison(fast, slow, "").blocks);
  expect(markdown).toMatch(/46 ms, met.*2\.3 s, MISSED/);
  expect(markdown).toMatch(/- \*\*New \(critical\):\*\* j misses/);
  expect(markdownOf(buildComparison(slow, fast, "").blocks)).toMatch(/- \*\*Resolved \(critical\):\*\* j misses/);
  expect(markdownOf(buildComparison(fast, fast, "").blocks)).not.toMatch(/##|\|/);
  expect([isRegression(fast, slow), isRegression(slow, slow), isRegression(slow, fast)]).toEqual([true, false, false]);
});
