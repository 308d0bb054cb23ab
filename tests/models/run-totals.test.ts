import { expect, test } from "vitest";
import { describeTotals } from "#src/analysis/metrics/simulation/describe-totals.ts";
import { simulateDesign } from "#src/api/simulate-design.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import type { RunTotals } from "#src/core/results/simulation-report.ts";
import { sketchFrom } from "../support/sketches.ts";

async function totalsOf(...effects: ScenarioEffect[]): Promise<RunTotals> {
  const sketch = sketchFrom("users 200 writes/s -> api -> queue -> worker");
  const design = { ...sketch, scenarios: new Map([["test", { id: "test", effects }]]) };
  return (await simulateDesign(design, { scenario: "test", seconds: 60, replications: 1, warmup: 0 })).report.totals;
}

/** 10 s at 200 req/s is a Poisson count, so allow four standard deviations. */
const [expected, noise] = [2000, 4 * Math.sqrt(2000)];

test("counts the requests that an outage fails, although the run ends healthy", async () => {
  const totals = await totalsOf({ type: "down", target: "api", atMs: 5000, forMs: 10_000 });
  expect(Math.abs(totals.failedRequests - expected)).toBeLessThan(noise);
  expect(totals).toMatchObject({ worstPeriod: { fromSeconds: 5, toSeconds: 15 }, recoveredAtSeconds: 15 });
  // Responses in flight still arrive in the first second.
  expect(totals.journeys[0]?.downSeconds).toBeGreaterThanOrEqual(9);
});

test("recovers only after the backlog of a stopped consumer drains", async () => {
  const { peakBacklog, recoveredAtSeconds } = await totalsOf({
    type: "down",
    target: "worker",
    atMs: 5000,
    forMs: 10_000,
  });
  expect(Math.abs(Number(peakBacklog?.count) - expected)).toBeLessThan(noise);
  expect(recoveredAtSeconds).toBeGreaterThan(16);
});

test("reports no recovery from a lasting outage, and nothing for a healthy run", async () => {
  expect(await totalsOf({ type: "down", target: "api", atMs: 5000 })).toMatchObject({
    worstPeriod: { toSeconds: 60 },
    recoveredAtSeconds: null,
  });
  expect(await totalsOf()).toMatchObject({ failedRequests: 0, worstPeriod: null, peakBacklog: null });
});

test.each([
  [50, false],
  [500, true],
])("at %d req/s for a capacity of 100, reports requests as still queued: %s", async (rate, isReported) => {
  const design = sketchFrom(`users ${rate}/s -> api (100 rps each) x1`);
  const { report } = await simulateDesign(design, { seconds: 3, replications: 1, warmup: 0 });
  expect(new Map(describeTotals(design, report).run).has("Still queued")).toBe(isReported);
});

test("counts the errors until health checks detect an outage that has a duration but no start time", async () => {
  const sketch = sketchFrom("users 200/s -> lb (load balancer) -> api x2");
  const run = async (time: Partial<ScenarioEffect>) => {
    const effects = [{ type: "down", target: "api", amount: 1, ...time } as const];
    const design = { ...sketch, scenarios: new Map([["test", { id: "test", effects }]]) };
    return (await simulateDesign(design, { scenario: "test", seconds: 10, replications: 1, warmup: 0 })).report;
  };
  const [incident, permanent] = [await run({ forMs: 60_000 }), await run({})];
  expect(Math.abs(incident.totals.failedRequests - expected / 2)).toBeLessThan(noise);
  expect(incident.warmUp.inWords).not.toContain("health check");
  expect(permanent.totals.failedRequests).toBe(0);
  expect(permanent.warmUp.inWords).toContain("skips the health check delay");
});
