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
  expect(markdownOf(buildComparison(low, lower, "").blocks)).toMatch(
    /still can't handle.*It reaches 300\sreq.*earlier version reaches 600/s,
  );
  expect(markdownOf(buildComparison(lower, low, "").blocks)).toMatch(
    /still can't handle.*It reaches 600\sreq.*earlier version reaches 300/s,
  );
  expect(isRegression(low, lower)).toBe(false);
});

test("the headline and the table round max throughput alike", () => {
  const markdown = markdownOf(buildComparison(withoutSlo(3125), withoutSlo(3165), "").blocks);
  expect(markdown).toMatch(/to 3,160\sreq.*reaches 3,120\sreq.*Max throughput \| 3,120\sreq.*\| 3,160\sreq/s);
});

test("a comparison reports only what changed, and detects a regression", () => {
  const [fast, slow] = [withCapacity(110), withCapacity(12)];
  const markdown = markdownOf(buildComparison(fast, slow, "").blocks);
  expect(markdown).toMatch(/\| 46\sms \| 2\.3\ss \(Misses SLO 100\sms\)/);
  expect(markdown).toMatch(/- \*\*New risk \(critical\):\*\* “j” misses/);
  expect(markdownOf(buildComparison(slow, fast, "").blocks)).toMatch(
    /- \*\*Resolved risk \(critical\):\*\* “j” misses/,
  );
  expect(markdownOf(buildComparison(fast, fast, "").blocks)).not.toMatch(/##|\|/);
  expect([isRegression(fast, slow), isRegression(slow, slow), isRegression(slow, fast)]).toEqual([true, false, false]);
});
