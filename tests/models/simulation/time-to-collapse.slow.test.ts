import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { readDesign } from "#src/api/api.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import { shownReportOf } from "#tests/support/io/shown-report.ts";
import { bySize } from "../../support/sample-size.ts";
import { client, type DesignText, designOf, present, reportOf, serves } from "../design-reports.ts";
import { type RetriedService, retriedService, simulateRuns } from "./collapse-designs.ts";

/** The documented error of the estimate. */
const FACTOR = 3;

const fleet = { instances: 3, concurrency: 2 };
const quick: readonly (readonly [string, RetriedService])[] = [
  ["one server", { utilization: 0.65, timeoutMs: 1000, retries: 1 }],
  ["round robin", { utilization: 0.7, timeoutMs: 533, retries: 1, ...fleet }],
  ["a backoff", { utilization: 0.65, timeoutMs: 1000, retries: 1, call: { backoffMs: 2000, jitter: false } }],
  ["a long queue", { utilization: 0.7, timeoutMs: 533, retries: 2, ...fleet, service: { queueLimit: 30 } }],
];
const slow: typeof quick = [
  ["a long timeout", { utilization: 0.8, timeoutMs: 3000, retries: 1 }],
  ["three retries", { utilization: 0.4, timeoutMs: 1000, retries: 3 }],
  ["constant service times", { utilization: 0.65, timeoutMs: 800, retries: 1, service: { variability: 0 } }],
  ["variable service times", { utilization: 0.65, timeoutMs: 1000, retries: 1, ...fleet, service: { variability: 2 } }],
  ["random routing", { utilization: 0.6, timeoutMs: 1000, retries: 1, instances: 3, balancer: { policy: "random" } }],
  ["a large retry budget", { utilization: 0.75, timeoutMs: 533, retries: 2, ...fleet, call: { retryBudget: 0.5 } }],
];

/** The client retries, and the queue builds up two calls further down. */
const twoTiers: DesignText = {
  nodes: [client, ["web", "service", serves(20, 200)], ["api", "service", serves(100)]],
  edges: [
    ["client", "web", { timeoutMs: 1000, retries: 1 }],
    ["web", "api"],
  ],
  ratePerSecond: 6.5,
};

/** Replaces the overloaded service with a database, which can't scale out. */
function withDatabase(text: DesignText): DesignText {
  const database = [
    "api",
    "relational-database",
    { capacityPerSecond: 10, concurrency: 1, latencyMs: 100, variability: 1 },
  ] as const;
  return { ...text, operation: "write", nodes: text.nodes.map((node) => (node[0] === "api" ? database : node)) };
}

function expectWithinFactor(text: DesignText): void {
  const predicted = present(reportOf(text).node("api").timeToCollapseSeconds);
  // About 20 of the runs collapse, so the simulated mean has a standard error of 22%.
  const { collapse } = simulateRuns(designOf(text), { seconds: Math.ceil(2 * predicted), runs: 24 }).report;
  expect(collapse?.node).toBe("api");
  expect(Math.abs(Math.log(predicted / present(collapse?.meanSeconds)))).toBeLessThan(Math.log(FACTOR));
}

describe("the time to collapse", () => {
  it.each(bySize({ small: quick, full: [...quick, ...slow] }))("matches the simulator with %s", (_, service) =>
    expectWithinFactor(retriedService(service)),
  );

  it("matches the simulator if the retries come from further upstream", () => expectWithinFactor(twoTiers));

  // Each run lasted 360 s, and null means that it didn't collapse. Concurrent runs shared the proxy's round-robin
  // order, which made their routing less even and their collapses earlier than this design's.
  it.each([
    ["haproxy-retry", [null, 171, 6, null, 242, 68, 28, 69, 177, 31, 205, null, null]],
    ["nginx-retry", [285, 12, 12, 44, 18, 179, 44, null, null, null, 120, null, null]],
  ])("matches the real runs of %s", (id, times) => {
    const file = new URL(`../real-software/designs/${id}.plimsoll.json`, import.meta.url);
    const predicted = present(shownReportOf(readDesign(readFileSync(file, "utf8"))).verdict.collapse?.meanSeconds);
    const measured = times.reduce<number>((sum, time) => sum + (time ?? 360), 0) / times.filter(Boolean).length;
    expect(Math.abs(Math.log(predicted / measured))).toBeLessThan(Math.log(FACTOR));
  });
});

describe("a safeguard", () => {
  const service = { utilization: 0.7, timeoutMs: 533, retries: 2, ...fleet };

  it.each([
    ["a small retry budget", { call: { retryBudget: 0.1 } }],
    ["a short queue", { service: { queueLimit: 4 } }],
    ["a circuit breaker", { call: { circuitBreaker: true } }],
  ])("such as %s prevents the collapse in both solvers", (_, safeguard) => {
    const text = retriedService({ ...service, ...safeguard });
    expect(reportOf(text).report.verdict.collapse).toBeUndefined();
    expect(simulateRuns(designOf(text), { seconds: 200, runs: 3 }).report.collapse).toBeUndefined();
  });

  it("such as cancellation doesn't, because the oldest request is served just before its timeout", () => {
    const text = retriedService({ ...service, utilization: 0.8, call: { cancelOnTimeout: true } });
    expect(reportOf(text).node("api").timeToCollapseSeconds).toBeLessThan(60);
    expect(simulateRuns(designOf(text), { seconds: 200, runs: 3 }).report.collapse?.node).toBe("api");
  });

  it.each([
    ["instances", retriedService(service), 0.01],
    // A breaker or a budget ends each storm, but requests fail until it does.
    ["a circuit breaker", withDatabase(retriedService({ utilization: 0.65, timeoutMs: 1000, retries: 1 })), 0.25],
    ["Limit retries", withDatabase(twoTiers), 0.25],
  ])("from the risk's fix (%s) removes the collapse", (title, text, maxErrorRate) => {
    const fix = present(reportOf(text).report.risks.find(({ rule }) => rule === "structure.retry-storm")?.fix);
    expect(fix.title).toContain(title);
    const fixed = applyEdit(designOf(text), { edit: fix.edit, kinds: kindDirectory });
    if (!fixed.ok) throw new Error(JSON.stringify(fixed.problem));
    const options = { seconds: 400, runs: 4 };
    expect(simulateRuns(designOf(text), options).report.collapse).toBeDefined();
    const { collapse, journeys } = simulateRuns(fixed.value, options).report;
    expect(collapse).toBeUndefined();
    expect(journeys[0]?.errorRate).toBeLessThan(maxErrorRate);
  });
});
